/** The command line that `haadmin` and `rmadmin` share. `admin-commands.ts` has the commands. */

import { reportUsageError } from '../../../core/plugin/internal.ts';
import { JAVA, JavaException, tryCommandLine } from '../../../core/stdlib/java/index.ts';
import { confirmPrompt } from '../tool/confirm-prompt.ts';
import { FAILED } from '../tool/generic-options.ts';
import { ADMIN_COMMANDS, Refusal } from './admin-commands.ts';
import { fullUsage, HA_ADMIN_USAGE, synopsisOf } from './ha-admin-usage.ts';
import type { HAContext } from './ha-context.ts';
import type { HAServiceTarget } from './ha-service-target.ts';

const FLAGS: Readonly<Record<string, readonly string[]>> = {
  '-failover': ['-forcefence', '-forceactive', '-forcemanual'],
  '-transitionToActive': ['-forceactive', '-forcemanual'],
  '-transitionToObserver': ['-forcemanual'],
  '-transitionToStandby': ['-forcemanual'],
};

const FORCE_MANUAL_QUESTION = `You have specified the --forcemanual flag. This flag is dangerous, as it can induce a split-brain scenario that WILL CORRUPT your HDFS namespace, possibly irrecoverably.

It is recommended not to use this flag, but instead to shut down the cluster and disable automatic failover if you prefer to manually manage your HA state.

You may abort safely by answering 'n' or hitting ^C now.

Are you sure you want to continue?`;

export abstract class HAAdmin {
  constructor(protected readonly context: HAContext) {}

  /** `Usage: haadmin [-ns <nameserviceId>]` */
  protected abstract readonly usageTitle: string;
  protected abstract readonly targetIds: readonly string[];
  /** @throws JavaException IllegalArgumentException */
  protected abstract resolveTarget(id: string): HAServiceTarget;

  /** Returns the exit code. */
  async run(args: readonly string[]): Promise<number> {
    try {
      return await this.runCommand(args);
    } catch (error) {
      if (!(error instanceof JavaException) || error.javaClass === JAVA.illegalState) throw error;
      const isArgument = error.javaClass.endsWith('IllegalArgumentException');
      const kind = isArgument ? 'Illegal argument' : 'Operation failed';
      return this.refuse(`${kind}: ${error.message}`);
    }
  }

  protected refuse(text: string): number {
    return this.context.sys.fail(FAILED, text);
  }

  protected refuseWithUsage(text?: string): number {
    reportUsageError(this.context.sys);
    if (text !== undefined) this.context.sys.stderr.write(`${text}\n`);
    this.context.sys.stderr.write(fullUsage(this.usageTitle));
    return FAILED;
  }

  protected async runCommand(args: readonly string[]): Promise<number> {
    const [command] = args;
    if (command === undefined) return this.refuseWithUsage();
    if (!command.startsWith('-')) {
      return this.refuseWithUsage(`Bad command '${command}': expected command starting with '-'`);
    }
    if (!Object.hasOwn(HA_ADMIN_USAGE, command)) {
      return this.refuseWithUsage(`${command.slice(1)}: Unknown command`);
    }
    if (command === '-help') return this.help(args);

    const line = tryCommandLine({ parser: 'gnu', options: FLAGS[command] ?? [] }, args.slice(1));
    if (!line) return this.refuseCommand(command, 'incorrect arguments');

    const { context } = this;
    const { args: operands } = line;

    if (line.has('forcemanual') && !(await confirmPrompt(context.sys, FORCE_MANUAL_QUESTION))) {
      context.log.error('ha.HAAdmin', 'Aborted');
      return FAILED;
    }

    const { ids = operands.length, run } = ADMIN_COMMANDS[command]!;
    if (ids !== operands.length) {
      return this.refuseCommand(command, `incorrect ${ids === 1 ? 'number of ' : ''}arguments`);
    }

    const resolve = (id: string) => this.resolveTarget(id);
    try {
      await run({ context, flags: line, allIds: () => this.targetIds, resolve }, ...operands);
      return 0;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      this.refuse(error.message);
      return error.showsUsage ? this.refuseCommand(command) : FAILED;
    }
  }

  private help(args: readonly string[]): number {
    const { sys } = this.context;
    const [, asked] = args;
    if (asked === undefined) {
      sys.stdout.write(fullUsage(this.usageTitle));
      return 0;
    }
    if (args.length > 2) return this.refuseCommand('-help');
    const name = asked.startsWith('-') ? asked : `-${asked}`;
    const info = Object.hasOwn(HA_ADMIN_USAGE, name) ? HA_ADMIN_USAGE[name] : undefined;
    if (!info) return this.refuseWithUsage(`${name}: Unknown command`);
    sys.print(`${name}${info.args === undefined ? '' : ` [${info.args}]`}: ${info.help}`);
    return 0;
  }

  private refuseCommand(command: string, why?: string): number {
    reportUsageError(this.context.sys);
    if (why !== undefined) this.refuse(`${command.slice(1)}: ${why}`);
    return this.refuse(`${this.usageTitle} ${synopsisOf(command, HA_ADMIN_USAGE[command]!)}`);
  }
}
