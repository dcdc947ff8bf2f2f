/** Named terminals. Each belongs to one host and is opened by the first step that uses it. */

import { msg } from '../../base/errors/message.ts';
import { StepFailure } from '../outcome.ts';
import type { Commands, TypedCommand } from './commands.ts';

export class NamedTerminal {
  /** Output since the last step in this terminal; undefined before the first step. */
  since: TypedCommand | undefined;

  constructor(
    readonly name: string,
    readonly host: string,
    private readonly commands: Commands,
  ) {}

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

  /** Returns the named terminal, opening it on one of `hosts` if it does not exist yet. @throws StepFailure */
  at(name: string, hosts: () => readonly string[]): NamedTerminal {
    const known = this.open.get(name);
    if (known) return known;
    const [host, second] = hosts();
    if (host === undefined || second !== undefined) {
      const found = host === undefined ? msg`[no-host] no host` : hosts().join(', ');
      throw new StepFailure(
        msg`[terminal-one-host] the terminal \`${name}\` is on one host, not on ${found}`,
      );
    }
    const terminal = new NamedTerminal(name, host, this.commands);
    this.open.set(name, terminal);
    return terminal;
  }
}
