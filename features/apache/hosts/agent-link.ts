/** The sandbox of a running real host, and the connection to its agent. */

import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import {
  type IsolatedNetwork,
  SANDBOX_INFO_FD,
} from '../../machine/namespaces/isolated-network.ts';
import type { Mounts } from '../../machine/namespaces/sandbox.ts';
import { waitForExitError } from '../../machine/tools/exit-error.ts';
import {
  type AgentReport,
  type AgentRequest,
  parseReport,
  SANDBOX_PATHS,
} from '../agent/protocol.ts';

export class AgentConnection {
  /** The pid of the sandbox's first process, as seen from outside its PID namespace. Undefined if it did not start. */
  readonly pid: Promise<number | undefined>;
  /** Resolves with the reason when the sandbox has exited. Pending requests then fail with that reason. */
  readonly ended: Promise<string>;
  private readonly child: ChildProcess;
  private readonly pending = new Map<number, (error: string | undefined) => void>();
  private requestCount = 0;

  constructor(
    isolation: IsolatedNetwork,
    name: string,
    readable: Mounts,
    onReport: (report: Exclude<AgentReport, { done: number }>) => void,
  ) {
    const command = [SANDBOX_PATHS.node, SANDBOX_PATHS.agent];
    this.child = isolation.start({ name, readable, command });
    this.child.stdin!.on('error', () => {});
    this.ended = waitForExitError(this.child).then((why) => why ?? 'its agent ended');

    this.pid = text(this.child.stdio[SANDBOX_INFO_FD] as Readable).then((info) => {
      const [, pid] = /"child-pid": (\d+)/.exec(info) ?? [];
      return pid === undefined ? undefined : Number(pid);
    });
    onWholeLines(this.child.stdout!, (line) => {
      const report = parseReport(line);
      if (!('done' in report)) return onReport(report);
      this.pending.get(report.done)?.(report.error);
      this.pending.delete(report.done);
    });
  }

  /** Resolves when the agent has executed the request. @throws Error if that failed */
  async execute(request: AgentRequest): Promise<void> {
    const number = ++this.requestCount;
    const done = new Promise<string | undefined>((resolve) => this.pending.set(number, resolve));
    this.child.stdin!.write(`${JSON.stringify([number, request])}\n`);
    const error = await Promise.race([done, this.ended]);
    if (error !== undefined) throw new Error(error);
  }

  /** Kills bubblewrap, which terminates every process in the sandbox. */
  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended;
  }
}

/** Unlike `readline`, drops a last line without an end: an agent can be killed in the middle of a report. */
export function onWholeLines(input: Readable, onLine: (line: string) => void): void {
  let partialLine = '';
  input.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (partialLine + chunk).split('\n');
    partialLine = lines.pop()!;
    for (const line of lines) onLine(line);
  });
}
