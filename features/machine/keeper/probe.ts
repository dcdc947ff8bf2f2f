/** Runs a command that asks a member something: a poll or a healthcheck. */

import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout } from 'node:timers/promises';
import type { PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
import type { OutputPipes } from './output-pipes.ts';
import { ProcessTree, sendSignal } from './process-tree.ts';
import type { Launch } from './protocol.ts';
import { type Shell, spawnShell } from './spawn.ts';

/** Enough for a page of Prometheus metrics. */
const MAX_ANSWER_LENGTH = 1_000_000;
/** How long to wait for the end of the output, which a daemon that the command has started may keep open. */
const DRAIN_MS = 1_000;

/** A daemon that the command starts lives as long as the member. Erlang's tools start `epmd`, which the server then uses. */
export class Probe {
  /** Only while the command runs. Later, the kernel may give its id to a stranger, which must not be killed. */
  private leader: number | undefined;

  /** @param marker differs from the member's, whose signals must not reach the probes */
  constructor(
    private readonly launch: Launch,
    private readonly marker: string,
    private readonly pipes: OutputPipes,
  ) {}

  async ask(timeoutMs: number): Promise<PollAnswer> {
    const { launch, marker, pipes } = this;
    try {
      const shell = await spawnShell(launch, marker, { pipes });
      this.leader = shell.child.pid;
      shell.child.once('exit', () => {
        if (this.leader === shell.child.pid) this.leader = undefined;
      });

      const answer = await Promise.race([answerOf(shell), setTimeout(timeoutMs)]);
      if (answer) return answer;

      sendSignal(-shell.child.pid!, 'SIGKILL');
      return { outcome: 'timeout', text: '' };
    } catch (error) {
      return { outcome: 'failed', text: (error as Error).message };
    }
  }

  async kill(): Promise<void> {
    await new ProcessTree(this.marker, this.leader).kill();
  }
}

async function answerOf({ child, stdout, stderr }: Shell): Promise<PollAnswer> {
  const [readOutput, readErrors] = [collect(stdout), collect(stderr)];
  const drained = Promise.allSettled([finished(stdout), finished(stderr)]);
  const [code] = await once(child, 'exit');
  await Promise.race([drained, setTimeout(DRAIN_MS)]);

  if (code === 0) return { outcome: 'answered', text: readOutput() };
  return { outcome: 'failed', text: readErrors() || readOutput() };
}

/** The function that it returns rejects a text that is too long, since its beginning alone could show the wrong state. */
function collect(source: Readable): () => string {
  let text = '';
  source.setEncoding('utf8').on('data', (chunk) => {
    text += chunk;
    if (text.length > MAX_ANSWER_LENGTH) source.destroy();
  });

  return () => {
    if (text.length > MAX_ANSWER_LENGTH)
      throw new Error(`the answer has more than ${MAX_ANSWER_LENGTH} characters`);
    return text.replaceAll('\r\n', '\n').trimEnd();
  };
}
