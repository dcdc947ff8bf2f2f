/** One run of the shell: its connection, its output, and how it runs commands. */

import type { System } from '../../../core/plugin/index.ts';
import { reportRejection } from '../../../core/plugin/internal.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import type { Admin } from '../client/admin.ts';
import { HBaseConnection } from '../client/connection.ts';
import { isShellQuery } from '../queries.ts';
import type { CommandGroup, Shell, ShellCommand } from './command.ts';
import { Console } from './console.ts';
import { toRubyError } from './failure.ts';
import { RubyError } from './ruby/errors.ts';
import { inspect, type Value } from './ruby/values.ts';

export class ShellSession implements Shell {
  readonly console: Console;
  readonly connection: HBaseConnection;
  private hasAdmin = false;

  constructor(
    readonly sys: System,
    readonly conf: Configuration,
    private readonly commands: CommandGroup,
    /** Whether the shell exits on the first error (`-n`). */
    private readonly endsOnError: boolean,
  ) {
    this.console = new Console(sys);
    this.connection = new HBaseConnection(sys, conf);
  }

  /** Returns the admin client. As in the real shell, the first call fails at once if no master is active. */
  async admin(): Promise<Admin> {
    if (!this.hasAdmin) await this.connection.registry.activeMaster();
    this.hasAdmin = true;
    return this.connection.admin;
  }

  readonly ask: Shell['ask'] = async (send) => (await this.admin()).ask(send);

  readonly change: Shell['change'] = async (submit) => (await this.admin()).run(submit);

  readonly clusterStatus: Shell['clusterStatus'] = () =>
    this.ask((master) => master.getClusterStatus({}));

  find(name: string): ShellCommand | undefined {
    return Object.hasOwn(this.commands, name) ? this.commands[name] : undefined;
  }

  /** `command_safe`: runs a command and prints its duration. @throws RubyError in non-interactive mode (`-n`) */
  async run(name: string, command: ShellCommand, args: readonly Value[]): Promise<Value> {
    const { clock } = this.sys;
    if (!isShellQuery(name)) this.sys.reportChange?.();

    const start = clock.monotonic();
    const took = () => `Took ${((clock.monotonic() - start) / 1_000).toFixed(4)} seconds`;
    try {
      requireCount(command, args.length);
      const value = (await command.run(this, ...args)) ?? null;
      this.console.line(took());
      return value;
    } catch (error) {
      const failure = toRubyError(error, args);
      if (!failure) throw error;
      if (this.endsOnError) {
        this.console.write(took());
        throw failure;
      }

      failure.record(this.sys);
      // The later arguments are data, which may be secret.
      const shown = args.slice(0, 2).map((arg, at) => (at === 0 ? inspect(arg) : '…'));
      const text = `ERROR: ${failure.message}`;
      reportRejection(this.sys, `${name} ${shown.join(', ')}`.trim(), text);
      this.console.line(`\n${text}\n\nFor usage try 'help "${name}"'\n\n${took()}`);
      return null;
    }
  }
}

function requireCount({ takes: [min, max] = [0, 0] }: ShellCommand, given: number): void {
  if (given >= min && given <= max) return;
  const upTo = max === Number.POSITIVE_INFINITY ? `${min}+` : `${min}..${max}`;
  const expected = min === max ? min : upTo;
  const message = `wrong number of arguments (given ${given}, expected ${expected})`;
  throw new RubyError('ArgumentError', message);
}
