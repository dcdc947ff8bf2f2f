/** A real host while it has power: its sandbox, and the conversation with the agent in it. */

import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { INSIDE, type Order, parseReport, type Report } from '../agent/protocol.ts';
import { type Enclosure, failureOf } from '../machine/enclosure.ts';
import type { Mounts } from '../machine/sandbox.ts';

export class AgentLink {
  /** The first process of the sandbox, as this machine knows it. Undefined if it did not start. */
  readonly pid: Promise<number | undefined>;
  /** Resolves with the reason when the sandbox has ended. */
  readonly ended: Promise<string>;
  private readonly child: ChildProcess;
  private readonly open = new Map<number, (error: string | undefined) => void>();
  private orders = 0;

  constructor(
    enclosure: Enclosure,
    name: string,
    readable: Mounts,
    hear: (report: Exclude<Report, { done: number }>) => void,
  ) {
    this.child = enclosure.start({ name, readable, command: [INSIDE.node, INSIDE.agent] });
    this.child.stdin!.on('error', () => {});
    this.ended = failureOf(this.child).then((why) => why ?? 'its agent ended');
    this.pid = text(this.child.stdio[3] as Readable).then((info) => {
      const [, pid] = /"child-pid": (\d+)/.exec(info) ?? [];
      return pid === undefined ? undefined : Number(pid);
    });
    createInterface({ input: this.child.stdout! }).on('line', (line) => {
      const report = parseReport(line);
      if (!('done' in report)) return hear(report);
      this.open.get(report.done)?.(report.error);
      this.open.delete(report.done);
    });
  }

  /** Resolves when the order is carried out. @throws Error if that failed */
  async order(order: Order): Promise<void> {
    const number = ++this.orders;
    const done = new Promise<string | undefined>((resolve) => this.open.set(number, resolve));
    this.child.stdin!.write(`${JSON.stringify([number, order])}\n`);
    const error = await Promise.race([done, this.ended]);
    if (error !== undefined) throw new Error(error);
  }

  /** The end of bubblewrap is the end of every process in the sandbox. */
  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }
}
