/** Asks a running member for its state, one poll at a time. */

import { setTimeout } from 'node:timers/promises';
import type { PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
import type { Probe } from './probe.ts';
import type { Poll } from './protocol.ts';

export class Poller {
  private isStopped = false;

  constructor(
    private readonly probe: Probe,
    private readonly poll: Poll,
  ) {}

  async run(onAnswer: (answer: PollAnswer) => void): Promise<void> {
    while (!this.isStopped) {
      const answer = await this.probe.ask(this.poll.timeoutMs);
      if (!this.isStopped) onAnswer(answer);
      await setTimeout(this.poll.everyMs);
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.probe.kill();
  }
}
