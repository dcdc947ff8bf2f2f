/** Named terminals. Each belongs to one host and is opened by the first step that uses it. */

import { msg } from '../../base/errors/message.ts';
import { StepFailure } from '../failure-draft.ts';
import type { Commands, TypedCommand } from './commands.ts';

export class NamedTerminal {
  /** Output since the last step in this terminal; undefined before the first step. */
  since: TypedCommand | undefined;

  constructor(
    readonly name: string,
    readonly host: string,
    /** Where the step that has opened it is written. */
    readonly openedBy: string | undefined,
    private readonly commands: Commands,
  ) {}

  /** The name of the program that is waiting for input in this terminal, if any. */
  get waiting(): string | undefined {
    return this.since?.exit === undefined ? this.since?.waits?.program : undefined;
  }

  /** The prompt before the next line; empty before the first step. */
  get prompt(): string {
    return this.since?.waits?.prompt ?? '';
  }

  /** Called when a step finishes. Starts a new record for any output that arrives before the next step. */
  settled(command: TypedCommand): void {
    this.since = this.commands.listen(command);
  }
}

export class Terminals {
  readonly open = new Map<string, NamedTerminal>();

  constructor(private readonly commands: Commands) {}

  /**
   * Returns the named terminal, opening it on one of `hosts` if it does not exist yet. If the step that has opened it runs
   * again, as in a loop, it selects the host again, unless a program is waiting there for input.
   * @param source where the step is written, or undefined if the terminal must stay
   * @throws StepFailure
   */
  at(name: string, source: string | undefined, hosts: () => readonly string[]): NamedTerminal {
    const existing = this.open.get(name);
    const isReopened = source !== undefined && existing?.openedBy === source;
    if (existing && (!isReopened || existing.waiting !== undefined)) return existing;

    const [host, second] = hosts();
    if (host === undefined || second !== undefined) {
      const selectedHosts = host === undefined ? msg`[no-host] no host` : hosts().join(', ');
      throw new StepFailure(
        msg`[terminal-one-host] the terminal \`${name}\` is on one host, not on ${selectedHosts}`,
      );
    }
    if (existing?.host === host) return existing;

    const terminal = new NamedTerminal(name, host, source, this.commands);
    this.open.set(name, terminal);
    return terminal;
  }
}
