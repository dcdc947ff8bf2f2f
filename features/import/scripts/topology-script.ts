/** Runs a topology script on a simulated host, once for each argument, as a master does when a worker registers. */

import { posix } from 'node:path';
import { argvToShellLine } from '../sources/probe-command.ts';
import { type Obstacle, runInSandbox } from './sandbox.ts';
import { assume } from './wordings.ts';

export interface TopologyScript {
  readonly path: string;
  readonly variables: Readonly<Record<string, string>>;
  /** Absolute path -> text, for the script and what it may read. */
  readonly files: ReadonlyMap<string, string>;
}

const ANSWERS_DIRECTORY = '/answers';
const ABSOLUTE_PATH = /(?<![\w./}])\/[\w./-]+/g;
const SINGLE_RACK_PATH = /^\s*(\/\S+)\s*$/;
const SHELL_SHEBANG = /^#!.*\b(ba|da)?sh\b/;
const PROGRAM_DEVICE_OR_FILE = /\/(s?bin|dev)(\/|$)|\.[a-z]+$|\/hosts$/;

/** Returns the rack for each argument. It is undefined where the script fails, or prints anything but one path. */
export async function runTopologyScript(
  { path, variables, files }: TopologyScript,
  args: readonly string[],
): Promise<(string | undefined)[] | Obstacle> {
  const text = files.get(path);
  if (text === undefined) return { obstacle: assume('script-missing') };
  if (!isShellScript(path, text)) return { obstacle: assume('not-a-shell-script') };

  const calls = args.map(
    (arg, at) =>
      `${argvToShellLine([path, arg])} >${ANSWERS_DIRECTORY}/${at} || rm ${ANSWERS_DIRECTORY}/${at}`,
  );
  const outcome = await runInSandbox({
    hostName: 'master',
    domain: undefined,
    command: ['bash', '-c', [argvToShellLine(['cd', posix.dirname(path)]), ...calls].join('\n')],
    variables: new Map(Object.entries(variables)),
    files,
    directories: [ANSWERS_DIRECTORY],
    launchers: [],
    keep: { directories: [ANSWERS_DIRECTORY], names: [] },
  });
  if ('obstacle' in outcome) return outcome;
  if (outcome.exit === undefined) return { obstacle: assume('does-not-end') };

  return args.map(
    (_, at) => SINGLE_RACK_PATH.exec(outcome.files.get(`${ANSWERS_DIRECTORY}/${at}`) ?? '')?.[1],
  );
}

export function isShellScript(path: string, text: string): boolean {
  return text.startsWith('#!') ? SHELL_SHEBANG.test(text) : path.endsWith('.sh');
}

/** The paths at which a script may look for a file: beside itself, and in each folder that it names. */
export function likelyPaths(name: string, scriptPath: string, script: string): string[] {
  const paths = [...script.matchAll(ABSOLUTE_PATH)].map(([path]) => path);
  const directories = paths.filter((path) => !PROGRAM_DEVICE_OR_FILE.test(path));
  const pathsToFile = paths.filter((path) => path.endsWith(`/${name}`));
  const parents = [scriptPath, ...pathsToFile].map(posix.dirname);

  return [...directories, ...parents]
    .filter((directory) => posix.basename(directory) !== name && directory !== scriptPath)
    .map((directory) => posix.join(directory, name));
}
