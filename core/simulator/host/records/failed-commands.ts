/**
 * The commands of a step that failed, and the operations that a tool rejected. The step may pass all the same: the command
 * ran in the background or in the middle of a script, or the tool exits with 0 in any case, as `hbase shell` does.
 *
 * A script handles a failure by testing a status that is not 0. So `main || exit 1` handles what has failed in `main`
 * only if `main` itself fails. To tell which failures lie behind a status, they are numbered, and the shell notes the
 * count before each command.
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
  readonly isHandled: boolean;
};

interface Entry {
  failure: CommandFailure;
  number: number;
  /** Identifies the command line and the job, since others may fail at the same time. */
  flow: string;
  /** Set once the process has failed, so that a successful retry can withdraw the entry. */
  argv?: string;
}

/** A bound for runs that go on for days. The first half and the last are kept. */
const MAX_FAILURES = 200;

/** A shell reports the end by signal N as status 128 + N, and so do programs that catch the signal. */
const SIGNAL_STATUS = { min: 129, max: 159 };

export class FailedCommands {
  count = 0;
  private entries: Entry[] = [];

  constructor(private readonly lane: Lane) {}

  /** Records the exit of a command. A silent one only answers a question, as `grep -q` does, unless nobody waits for it. */
  watch(process: Process, command: string): void {
    if (!isOfStep(process)) return;

    const { output, isInBackground } = process.launchContext;
    const [argv, flow, countAtStart] = [process.argv.join(' '), flowOf(process), this.count];
    process.onExit.push(({ code }) => {
      if (code === 0)
        this.entries = this.entries.filter((entry) => entry.argv !== argv || entry.flow !== flow);
      if (code === 0 || (code >= SIGNAL_STATUS.min && code <= SIGNAL_STATUS.max)) return;

      const text = output?.text ?? '';
      // A tool that declares its rejections has chosen what of them may be quoted.
      const hasDeclared = this.since(countAtStart, flow).some(
        ({ failure }) => failure.exitCode === null,
      );
      if (!hasDeclared && (text.trim() !== '' || isInBackground))
        this.add(process, command, code, text);
      for (const entry of this.since(countAtStart, flow)) entry.argv ??= argv;
    });
  }

  reject(process: Process, command: string, error: string): void {
    if (isOfStep(process)) this.add(process, command, null, error);
  }

  markHandled(shell: Process, countBefore: number): void {
    for (const entry of this.since(countBefore, flowOf(shell)))
      entry.failure = { ...entry.failure, isHandled: true };
  }

  /** `wait` has returned this status, so the failure of a job now counts as that of the shell's current command. */
  collectJob(shell: Process, exitCode: number): void {
    const entry = this.entries.findLast(
      ({ failure }) => failure.isInBackground && failure.exitCode === exitCode,
    );
    if (entry) Object.assign(entry, { number: this.count++, flow: flowOf(shell) });
  }

  get records(): CommandFailure[] {
    return this.entries.map(({ failure }) => failure);
  }

  private since(count: number, flow: string): Entry[] {
    return this.entries.filter((entry) => entry.number >= count && entry.flow === flow);
  }

  private add(process: Process, command: string, exitCode: number | null, output: string): void {
    const { pid, launchContext } = process;
    const { isInBackground = false, areErrorsSilenced: isHandled = false } = launchContext;
    const failure = {
      time: this.lane.now,
      pid,
      command,
      exitCode,
      output,
      isInBackground,
      isHandled,
    };

    if (this.entries.length === MAX_FAILURES) this.entries.splice(MAX_FAILURES / 2, 1);
    this.entries.push({ failure, number: this.count++, flow: flowOf(process) });
  }
}

function flowOf({ launchContext: { gapOwner, command, isInBackground = false } }: Process): string {
  return `${gapOwner && 'terminal' in gapOwner ? gapOwner.terminal : ''} ${command} ${isInBackground}`;
}

/** Whether a step can have started the process: in a terminal, or through ssh. */
function isOfStep({ launchContext: { gapOwner, isGenerated } }: Process): boolean {
  return gapOwner !== undefined && !('program' in gapOwner) && !isGenerated;
}
