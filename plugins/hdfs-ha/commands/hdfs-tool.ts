/** Declares the commands of HDFS that take Hadoop's generic options, such as `-D` and `-fs`. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  applyGenericOptions,
  COMMAND_STARTUP,
  GENERIC_USAGE,
  HadoopProcess,
} from '../../hadoop-common/api.ts';
import { HDFS_SITE } from '../keys/index.ts';

interface ToolSpec extends Pick<CommandDefinition, 'summary' | 'usage'> {
  /** Printed for `-help`, before the configuration is read. */
  readonly help?: string;
  /** @param args the arguments after the generic options */
  run(process: HadoopProcess, args: readonly string[]): Promise<number>;
}

export function hdfsTool({ help, run, ...command }: ToolSpec): CommandDefinition {
  return {
    ...command,
    jvm: true,
    startup: COMMAND_STARTUP,
    async main(sys, words) {
      if (help !== undefined && /^(-h|-?-help)$/.test(words.join(' '))) {
        sys.stdout.write(`${help}\n\n${GENERIC_USAGE}`);
        return 0;
      }
      const process = new HadoopProcess(sys, HDFS_SITE);
      return run(process, applyGenericOptions(sys, process.conf, words));
    },
  };
}

/** Removes an option and its value from `args`, and returns the value. @throws JavaException */
export function takeOption(name: string, args: string[]): string | undefined {
  const at = args.indexOf(name);
  if (at < 0) return undefined;
  const [, value] = args.splice(at, 2);
  if (value !== undefined) return value;
  throw illegalArgument(`option ${name} requires 1 argument.`);
}
