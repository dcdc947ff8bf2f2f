/**
 * The commands of a step that failed, and the operations that a tool rejected. The step may pass all the same: the command
 * ran in the background or in the middle of a script, or the tool exits with 0 in any case, as `hbase shell` does.
 */

import type { Lane } from '../../kernel/lane.ts';
import type { Process } from '../process/process.ts';

export type CommandFailure = {
  readonly time: number;
  readonly pid: number;
  /** As it is written, without expansions. */
  readonly command: string;
  /** Null if no process has exited, as for a rejected operation. */
  readonly exitCode: number | null;
  /** The end of what it has printed about the failure. */
  readonly output: string;
  readonly isInBackground: boolean;
  /** Whether the script has tested its status. */
  readonly isHandled: boolean;
};

/** A bound for runs that go on for days. The first failures explain the later ones, so they are kept. */
const MAX_FAILURES = 200;

/** A shell reports the end by signal N as status 128 + N, and so do programs that catch the signal. */
const SIGNAL_STATUS = { min: 129, max: 159 };

export class FailedCommands {
  /** `argv` identifies a command, so that a successful retry can withdraw its failures. */
  private entries: { failure: CommandFailure; readonly argv?: string | undefined }[] = [];

  constructor(private readonly lane: Lane) {}

  /** Records the exit of a command. A silent one only answers a question, as `grep -q` does, unless nobody waits for it. */
  watch(process: Process, command: string): void {
    if (!isOfStep(process)) return;

    const { output, isInBackground } = process.launchContext;
    const argv = process.argv.join(' ');
    process.onExit.push(({ code }) => {
      if (code === 0) this.entries = this.entries.filter((entry) => entry.argv !== argv);
      if (code === 0 || (code >= SIGNAL_STATUS.min && code <= SIGNAL_STATUS.max)) return;

      const text = output?.text ?? '';
      if (text.trim() !== '' || isInBackground) this.add(process, command, code, text, argv);
    });
  }

  reject(process: Process, command: string, error: string): void {
    if (isOfStep(process)) this.add(process, command, null, error);
  }

  /** A script has read this exit status, of the command that has just ended or of a job that it has waited for. */
  markHandled(exitCode: number): void {
    const entry = this.entries.findLast(
      ({ failure }) =>
        failure.time === this.lane.now || (failure.isInBackground && failure.exitCode === exitCode),
    );
    if (entry) entry.failure = { ...entry.failure, isHandled: true };
  }

  get records(): CommandFailure[] {
    return this.entries.map(({ failure }) => failure);
  }

  private add(
    { pid, launchContext }: Process,
    command: string,
    exitCode: number | null,
    output: string,
    argv?: string,
  ): void {
    if (this.entries.length === MAX_FAILURES) {
      const handledAt = this.entries.findIndex(({ failure }) => failure.isHandled);
      if (handledAt < 0) return;
      this.entries.splice(handledAt, 1);
    }

    const { isInBackground = false, isFailureHandled: isHandled = false } = launchContext;
    const time = this.lane.now;
    this.entries.push({
      failure: { time, pid, command, exitCode, output, isInBackground, isHandled },
      argv,
    });
  }
}

/** Whether a step can have started the process: in a terminal, or through ssh. */
function isOfStep({ launchContext: { gapOwner, isGenerated } }: Process): boolean {
  return gapOwner !== undefined && !('program' in gapOwner) && !isGenerated;
}
