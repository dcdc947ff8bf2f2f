/** Shared by all tools of YARN: configuration, parsing of options, usage texts and tables. */

import type { CommandDefinition, System } from '../../../../core/plugin/index.ts';
import { assumeBackport, msg, refuse, reportUsageError } from '../../../../core/plugin/internal.ts';
import {
  type CommandLine,
  isJava,
  MISSING_ARGUMENT,
  type OptionTable,
  optionHelp,
  parseCommandLine,
} from '../../../../core/stdlib/java/index.ts';
import {
  COMMAND_STARTUP,
  configureTool,
  FAILED,
  type HAContext,
  type HadoopSite,
  isHadoop2,
  JavaException,
  loggerOf,
  RpcClient,
} from '../../../hadoop-common/api.ts';
import { YARN_FILES } from '../../keys/index.ts';

export type ToolContext = HAContext;

interface ToolSpec {
  readonly summary: string;
  readonly usage: string;
  /** Files to read after `yarn-site.xml`. */
  readonly sites?: readonly HadoopSite[];
  /** Where it takes options such as `-D`: first, which is the default, after the subcommand's name, or nowhere. */
  readonly genericOptions?: 'first' | 'after-name' | 'none';
  run(context: ToolContext, args: readonly string[]): Promise<number> | number;
}

export function defineYarnTool({
  summary,
  usage,
  sites = [],
  genericOptions = 'first',
  run,
}: ToolSpec): CommandDefinition {
  return {
    summary,
    usage,
    jvm: true,
    startup: COMMAND_STARTUP,
    async main(sys, args) {
      try {
        // Hadoop 2 leaves the name in the arguments, where it ends the generic options.
        const afterName = isHadoop2(sys) && !sys.release.isVendorBuild ? args.length : 1;
        const optionsAt = { first: 0, 'after-name': afterName, none: args.length }[genericOptions];
        const { conf, args: left } = configureTool(
          sys,
          args.slice(optionsAt),
          ...YARN_FILES,
          ...sites,
        );
        const hasLateOptions =
          genericOptions === 'after-name' && optionsAt + left.length < args.length;
        if (hasLateOptions && isHadoop2(sys))
          assumeBackport(sys, msg`[late-generic-options] generic options after the subcommand`);

        const context = { sys, conf, log: loggerOf(sys), rpc: new RpcClient(sys, conf) };
        return await run(context, [...args.slice(0, optionsAt), ...left]);
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        return sys.fail(1, `Exception in thread "main" ${error.text}`);
      }
    },
  };
}

export function notModelled(sys: System, what: string): number {
  return refuse(sys, 'yarn', what);
}

/** Undefined if an option lacks its value. @throws JavaException for an unknown option */
function parseLine(options: OptionTable, args: readonly string[]): CommandLine | undefined {
  try {
    return parseCommandLine({ parser: 'gnu', options }, args);
  } catch (error) {
    if (!isJava(error, MISSING_ARGUMENT)) throw error;
    return undefined;
  }
}

/** The usage text of a tool. Its methods print it, and return the exit code. */
export class Usage {
  constructor(
    private readonly sys: System,
    private readonly title: string,
    private readonly options: OptionTable,
  ) {}

  /** Parses a command line. Prints the usage instead if an option lacks its value. */
  parse(args: readonly string[]): CommandLine | number {
    const line = parseLine(this.options, args);
    if (line) return line;
    this.sys.print('Missing argument for options');
    return this.print(FAILED);
  }

  print(code: number): number {
    if (code !== 0) reportUsageError(this.sys);
    this.sys.stdout.write(`usage: ${this.title}\n${optionHelp(this.options)}`);
    return code;
  }

  /** Handles a command line without an action: prints the usage, and fails unless `-help` was given. */
  noAction(line: CommandLine, errorCode: number): number {
    if (line.has('help')) return this.print(0);
    this.sys.stderr.write('Invalid Command Usage : \n');
    return this.print(errorCode);
  }
}

/** Cells aligned to the right, separated by tabs: `String.format("%30s\t%20s")`. */
export function printRow(
  sys: System,
  widths: readonly number[],
  cells: readonly (string | number)[],
): void {
  sys.print(cells.map((cell, at) => String(cell).padStart(widths[at] ?? 0)).join('\t'));
}

/** Prints a title, and an indented line for each value. */
export function printReport(
  sys: System,
  title: string,
  values: Readonly<Record<string, string | number | boolean>>,
): void {
  const lines = Object.entries(values).map(([name, value]) => `\t${name} : ${value}\n`);
  sys.stdout.write(`${title}\n${lines.join('')}`);
}

/** Logs what Java logs when it first uses `Resource` and finds no `resource-types.xml`. */
export function logResourceTypesLookup({ log }: ToolContext): void {
  log.info('conf.Configuration', 'resource-types.xml not found');
  log.info('resource.ResourceUtils', "Unable to find 'resource-types.xml'.");
}

/** `DecimalFormat("###.##%")` */
export function percent(part: number): string {
  return `${Number((part * 100).toFixed(2))}%`;
}
