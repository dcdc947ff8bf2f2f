/** What `hdfs oev` and `hdfs oiv` have in common: their options, their errors and their output. */

import type { CommandDefinition, Disk, System } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import {
  type CommandLine,
  type OptionTable,
  optionHelp,
  tryCommandLine,
} from '../../../../core/stdlib/java/index.ts';
import { COMMAND_STARTUP, FAILED, JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';

export interface ViewerOptions {
  /** Absolute path of the file to show. */
  readonly input: string;
  readonly processor: string;
  /** The whole parsed command line, from which a processor reads its specific options. */
  readonly more: CommandLine;
}

export interface Viewer {
  readonly summary: string;
  readonly usage: string;
  readonly needsOutput: boolean;
  readonly usualProcessor: string;
  /** Printed before the message of an exception. */
  readonly exiting: string;
  /** The first line of the help. */
  readonly synopsis: string;
  readonly options: OptionTable;
  /** A message for a file that does not exist. */
  missing(file: string): string;
  /** Returns the output, or undefined for an unknown processor. @throws JavaException */
  view(disk: Disk, options: ViewerOptions): string | undefined;
}

const SHARED = {
  '-i,--inputFile <arg>': 'the file to show',
  '-o,--outputFile <arg>': 'the file to write',
  '-h,--help': 'show this text',
};

export function viewerCommand(viewer: Viewer): CommandDefinition {
  const { summary, usage } = viewer;
  return { summary, usage, jvm: true, startup: COMMAND_STARTUP, main: run };

  function run(sys: System, args: readonly string[]): number {
    const options = { ...SHARED, ...viewer.options };
    const help = () => sys.stdout.write(`Usage: ${viewer.synopsis}\n${optionHelp(options)}`);

    if (args.length === 0 || args.some((word) => /^--?h(elp)?$/.test(word))) {
      help();
      return 0;
    }

    const given = tryCommandLine({ parser: 'gnu', options }, args);
    const [input, output] = [given?.get('i'), given?.get('o')];
    if (!given || input === undefined || (viewer.needsOutput && output === undefined)) {
      sys.print('Error parsing command-line options: ');
      help();
      return FAILED;
    }

    for (const [spec, about] of Object.entries(options)) {
      const name = /^-(\w+)/.exec(spec)![1]!;
      if (about !== 'without effect' || !given.has(name)) continue;
      sys.caveat({
        notModelled: `${usage.split(' ', 2).join(' ')} -${name}`,
        what: msg`[output-without] it is ignored, so the output is unchanged`,
      });
    }

    const processor = given.get('p') ?? viewer.usualProcessor;
    try {
      const path = resolvePath(sys.cwd, input);
      if (!sys.disk.exists(path)) throw new JavaException(JAVA.fileNotFound, viewer.missing(input));
      const text = viewer.view(sys.disk, { input: path, processor, more: given });
      if (text === undefined) {
        help();
        return sys.fail(FAILED, `Invalid processor specified : ${processor}`);
      }
      if (output === undefined) sys.stdout.write(text);
      else sys.disk.write(resolvePath(sys.cwd, output), text);
      return 0;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(FAILED, `${viewer.exiting}${error.message}`);
    }
  }
}
