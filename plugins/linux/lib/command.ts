/** The declaration of a command. Its wrapper prints the common error messages and exit codes. */

import type { Program, System } from '../../../core/plugin/index.ts';
import {
  disruptionOfRefused,
  faultsInstead,
  recordLack,
  recordRefusal,
  refuse,
  reportSimplification,
  reportUsageError,
} from '../../../core/plugin/internal.ts';
import { BareError, CommandError, NotModelled, UsageError } from './errors.ts';
import { type OptionSpec, type Options, parseOptions } from './options.ts';

export interface Command extends Program {
  readonly summary: string;
  readonly usage: string;
}

interface Definition<Arguments>
  extends Partial<Pick<Program, 'kind' | 'jvm' | 'startup' | 'setuid'>> {
  readonly name: string;
  readonly summary: string;
  readonly usage: string;
  /**
   * The command only decorates or sends messages, and scripts call it if the host has it. A form that is not modelled
   * does nothing and gets a note, since a refusal would fail a script that works without the command.
   */
  readonly isDispensable?: boolean;
  /** No return value means exit code 0. */
  main(sys: System, args: Arguments): Promise<number | void> | number | void;
}

/** Start-up time of a small native program in the page cache. */
const NATIVE_STARTUP = { minMs: 1, maxMs: 3 };

/** Declares a command whose `options` are parsed before `main` runs. */
export function command(definition: Definition<Options> & { options?: OptionSpec }): Command {
  const { options = {}, main, ...rest } = definition;
  return rawCommand({ ...rest, main: (sys, args) => main(sys, parseOptions(args, options)) });
}

/** Declares a command that parses its own arguments. `main` receives the arguments without `argv[0]`. */
export function rawCommand({
  isDispensable,
  ...definition
}: Definition<readonly string[]>): Command {
  const { name } = definition;
  return {
    kind: 'command',
    jvm: false,
    startup: NATIVE_STARTUP,
    ...definition,
    async main(sys) {
      try {
        return ended(sys, name, (await definition.main(sys, sys.argv.slice(1))) ?? 0);
      } catch (error) {
        if (error instanceof NotModelled && isDispensable) {
          reportSimplification(sys, `${name} (${error.construct})`);
          return 0;
        }
        if (error instanceof NotModelled) return refuseForm(sys, name, error.construct);
        if (error instanceof BareError) return sys.fail(error.code, error.message);
        if (!(error instanceof CommandError)) throw error;

        if (error instanceof UsageError) {
          recordLack(sys.disk, 'usage', name);
          reportUsageError(sys);
        }

        const hint =
          error instanceof UsageError ? `\nTry '${name} --help' for more information.` : '';
        return sys.fail(ended(sys, name, error.code), `${name}: ${error.message}${hint}`);
      }
    },
  };
}

/** A form that would cause a disruption names the fault to use. @returns the exit code */
function refuseForm(sys: System, name: string, construct: string): number {
  const disruption = disruptionOfRefused(name, sys.argv.slice(1));
  if (!disruption) return refuse(sys, name, construct);
  const hint =
    disruption.command === name ? `use ${faultsInstead(disruption.declared)}` : undefined;
  return sys.fail(2, recordRefusal(sys, name, construct, hint, disruption.command));
}

/** Commands that fail only if they cannot do their work. For `grep`, exit code 1 is an answer. */
const WORKS_ON_FILES = /^(awk|cat|cp|cut|head|ln|ls|mv|paste|rsync|sed|sort|tail|tar|tee|uniq|wc)$/;

/** Records a command that could not work on its files. @returns the exit code */
function ended({ disk, argv }: System, name: string, code: number): number {
  if (code === 0 || !(/^[ef]?grep$/.test(name) ? code > 1 : WORKS_ON_FILES.test(name))) return code;
  const missing = argv.slice(1).find((word) => /^\/[\w./-]*\w$/.test(word) && !disk.exists(word));
  recordLack(disk, missing ? 'file' : 'failure', missing ?? name);
  return code;
}
