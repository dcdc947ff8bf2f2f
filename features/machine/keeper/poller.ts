/** Asks a running member for its state, one poll at a time. */

import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import type { PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
import type { OutputPipes } from './output-pipes.ts';
import { ProcessTree } from './process-tree.ts';
import type { Launch, Poll } from './protocol.ts';
import { type Shell, spawnShell } from './spawn.ts';

/** Enough for a page of Prometheus metrics. */
const MAX_ANSWER_LENGTH = 1_000_000;

export class Poller {
  /** The processes of the latest poll. */
  private tree: ProcessTree | undefined;
  private isStopped = false;

  /**
   * @param launch starts one poll
   * @param marker differs from the member's, whose signals must not reach the polls
   */
  constructor(
    private readonly launch: Launch,
    private readonly poll: Poll,
    private readonly marker: string,
    private readonly pipes: OutputPipes,
  ) {}

  async run(onAnswer: (answer: PollAnswer) => void): Promise<void> {
    while (!this.isStopped) {
      const answer = await this.ask();
      if (!this.isStopped) onAnswer(answer);
      if (answer.outcome !== 'answered') await this.tree?.kill();
      await setTimeout(this.poll.everyMs);
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.tree?.kill();
  }

  private async ask(): Promise<PollAnswer> {
    const { launch, marker, pipes } = this;
    const { timeoutMs } = this.poll;
    try {
      const shell = await spawnShell(launch, marker, { pipes });
      this.tree = new ProcessTree(marker, shell.child.pid);
      const timeout = setTimeout<PollAnswer>(timeoutMs, { outcome: 'timeout', text: '' });
      return await Promise.race([answerOf(shell), timeout]);
    } catch (error) {
      return { outcome: 'failed', text: (error as Error).message };
    }
  }
}

async function answerOf(shell: Shell): Promise<PollAnswer> {
  const [[code], stdout, stderr] = await Promise.all([
    once(shell.child, 'exit'),
    readAll(shell.stdout),
    readAll(shell.stderr),
  ]);
  if (code === 0) return { outcome: 'answered', text: stdout };
  return { outcome: 'failed', text: stderr || stdout };
}

/** Rejects a text that is too long, since its beginning alone could show the wrong state. */
async function readAll(source: Readable): Promise<string> {
  let text = '';
  for await (const chunk of source.setEncoding('utf8')) {
    text += chunk;
    if (text.length > MAX_ANSWER_LENGTH)
      throw new Error(`the answer has more than ${MAX_ANSWER_LENGTH} characters`);
  }
  return text.replaceAll('\r\n', '\n').trimEnd();
}
