/** `hbase shell`: at a terminal, from a pipe or a here-document, or with a script file. */

import type { CommandDefinition, System } from '../../../core/plugin/index.ts';
import { parseProgramHeader, refuse } from '../../../core/plugin/internal.ts';
import { COMMAND_STARTUP, Configuration, noteKeysWithoutEffect } from '../../hadoop-common/api.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { HBASE_FILES } from '../conf/places.ts';
import { readTextIfExists } from '../scripts/environment.ts';
import { treatsExitAsError } from '../scripts/script-bugs.ts';
import { versionText } from './commands/general.ts';
import { allCommands } from './commands/index.ts';
import { Interpreter } from './interpreter.ts';
import { type LineSource, Repl } from './repl.ts';
import { RubyError } from './ruby/errors.ts';
import { ShellSession } from './session.ts';

const USAGE = `Usage: shell [OPTIONS] [SCRIPTFILE [ARGUMENTS]]

 -d | --debug            without effect
 -h | --help             show this text
 -n | --noninteractive   read commands from stdin, and fail at the first error
 -Dkey=value             set a key for this session`;

const BANNER = `HBase Shell
Use "help" to get list of supported commands.
Use "exit" to quit this interactive shell.
For Reference, please visit: http://hbase.apache.org/2.0/book.html#shell
Version`;

/** The shell retries fewer times than other clients, because a user is waiting. */
const RETRIES = '7';

interface Options {
  readonly isInteractive: boolean;
  readonly settings: readonly (readonly [key: string, value: string])[];
  readonly script?: string;
}

export const hbaseShell: CommandDefinition = {
  summary: 'The HBase shell',
  usage: 'hbase shell [-n] [-Dkey=value] [SCRIPTFILE]',
  jvm: true,
  jpsNames: ['JarBootstrapMain'],
  startup: COMMAND_STARTUP,
  async main(sys, args) {
    const options = readOptions(args);
    if (options === 'help') {
      sys.print(USAGE);
      return 0;
    }
    if (typeof options === 'string') return sys.fail(1, options);
    const conf = Configuration.load(sys, ...HBASE_FILES);
    if (options.settings.length === 0) conf.set('hbase.client.retries.number', RETRIES);
    for (const [key, value] of options.settings) conf.set(key, value);
    noteKeysWithoutEffect({ conf, sys });
    return run(sys, conf, options);
  },
};

async function run(sys: System, conf: Configuration, options: Options): Promise<number> {
  const { isInteractive, script } = options;
  const session = new ShellSession(sys, conf, allCommands, !isInteractive);
  const interpreter = new Interpreter(session);
  try {
    if (script !== undefined) {
      const shipped = parseProgramHeader(readTextIfExists(sys, resolvePath(sys.cwd, script)) ?? '');
      if (shipped !== undefined) return refuse(sys, shipped, 'this script');
      const lines = linesOf(sys, script);
      if (!lines) return sys.fail(1, `LoadError: no such file to load -- ${script}`);
      const code = await new Repl(sys, interpreter, !isInteractive).run(lines);
      if (code !== undefined || !isInteractive) return code ?? 0;
    }
    if (isInteractive) sys.print(`${BANNER} ${versionText()}\nTook 0.0010 seconds`);

    const code = await new Repl(sys, interpreter, !isInteractive).run({
      next: () => sys.stdin.readLine(),
      isEchoed: sys.stdin.interactive,
    });
    if (isInteractive || code === undefined) return 0;
    if (!treatsExitAsError(sys)) return code;

    sys.print('ERROR SystemExit: exit');
    return 1;
  } catch (error) {
    if (error instanceof RubyError) return sys.fail(1, error.fatalText);
    throw error;
  } finally {
    await session.connection.close();
  }
}

function readOptions(args: readonly string[]): Options | string {
  const settings: [string, string][] = [];
  let isInteractive = true;
  for (let at = 0; at < args.length; at++) {
    const argument = args[at] as string;
    if (argument === '-h' || argument === '--help') return 'help';

    if (argument === '-n' || argument === '--noninteractive') isInteractive = false;
    else if (argument.startsWith('-D')) {
      const setting = argument === '-D' ? (args[++at] ?? '') : argument.slice(2);
      const [key = '', ...value] = setting.split('=');
      if (value.length !== 1) return `Expected parameter ${setting} in key=value format`;
      settings.push([key, value.join('=')]);
    } else if (!/^(?:-d|--debug|-r|--return-values|--top-level-defs)$/.test(argument)) {
      return { isInteractive, settings, script: argument };
    }
  }

  return { isInteractive, settings };
}

/** Undefined if the file is missing. */
function linesOf(sys: System, script: string): LineSource | undefined {
  const path = resolvePath(sys.cwd, script);
  if (!sys.disk.exists(path)) return undefined;
  const lines = sys.disk.readText(path).split(/\r?\n/);
  if (lines.at(-1) === '') lines.pop();
  return { next: () => lines.shift(), isEchoed: false };
}
