/** `AbstractHBaseTool`: parses the options of a tool, with one dash or two, and reports mistakes. */

import type { CommandDefinition, System } from '../../../core/plugin/index.ts';
import {
  type CommandLine,
  isParseException,
  type OptionTable,
  optionHelp,
  parseCommandLine,
} from '../../../core/stdlib/java/index.ts';
import {
  applyGenericOptions,
  COMMAND_STARTUP,
  Configuration,
  type HadoopProcess,
  JavaException,
  loggerOf,
} from '../../hadoop-common/api.ts';
import { HBASE_FILES } from '../conf/places.ts';

const LOG = 'util.AbstractHBaseTool';

interface ToolDefinition extends Pick<CommandDefinition, 'summary' | 'usage'> {
  /** The first line of `--help`: `hbase snapshot info [options]` */
  readonly synopsis: string;
  readonly options: OptionTable;
  readonly required?: readonly string[];
  run(tool: Tool): Promise<number>;
}

export interface Tool extends Pick<HadoopProcess, 'sys' | 'conf' | 'log'> {
  readonly options: CommandLine;
  /** The arguments that are not options. */
  readonly args: readonly string[];
  /** Reports an error and returns the exit code. */
  fail(text: string): number;
}

export function defineTool(definition: ToolDefinition): CommandDefinition {
  const { summary, usage } = definition;
  const main = (sys: System, given: readonly string[]) => runTool(sys, given, definition);
  return { summary, usage, jvm: true, startup: COMMAND_STARTUP, main };
}

async function runTool(
  sys: System,
  given: readonly string[],
  definition: ToolDefinition,
): Promise<number> {
  const conf = Configuration.load(sys, ...HBASE_FILES);
  const log = loggerOf(sys);

  const fail = (text: string): number => {
    log.error(LOG, text);
    log.error(LOG, 'Use -h or --help for usage instructions.');
    return 1;
  };

  const words = applyGenericOptions(sys, conf, given);
  if (words.some((word) => /^--?h(elp)?$/.test(word))) {
    sys.stdout.write(`usage: ${definition.synopsis}\nOptions:\n${optionHelp(definition.options)}`);
    return 0;
  }

  try {
    const options = parseCommandLine({ ...definition, parser: 'default' }, words);
    return await definition.run({ sys, conf, log, options, args: options.args, fail });
  } catch (error) {
    if (isParseException(error)) return fail(error.message);
    if (!(error instanceof JavaException)) throw error;
    log.error(LOG, 'Error running command-line tool', error);
    return 1;
  }
}
