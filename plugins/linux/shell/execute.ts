/** Starts programs for the shell. Scripts run in a separate `bash`, as their `#!` line says. */

import { type Child, SystemError } from '../../../core/plugin/index.ts';
import {
  inLaunchContext,
  launchContextOf,
  recordLack,
  reportGap,
  reportSimplification,
} from '../../../core/plugin/internal.ts';
import { NotModelled, refuseAbsentProgram, reportMissingProgram } from '../lib/errors.ts';
import { baseName, resolvePath } from '../lib/paths.ts';
import { childStreams } from './child-streams.ts';
import { lookUpCommand, spawnScript } from './lookup.ts';
import { withOverwrittenNames } from './overwrites.ts';
import { noteSecurePath } from './secure-path.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

const SHELLS = /^#!\s*(?:\/usr)?\/bin\/(?:env\s+(?:-S\s*)?)?(?:ba|da)?sh\b/;

/** @returns the child, or the exit code after an error message if it cannot start */
export function launch(
  shell: Shell,
  argv: readonly string[],
  environment: ReadonlyMap<string, string>,
  search: string | undefined,
  streams: Streams,
  line: number,
): Child | number {
  const { sys } = shell;
  const [word = '', ...args] = argv;
  const found = lookUpCommand(sys, word, search);
  if (found.found !== 'file') {
    const isMissing = found.found === 'nothing';
    const refused = isMissing ? refuseAbsentProgram(sys, word, args) : undefined;
    if (isMissing && refused === undefined) reportMissingProgram(sys, word);
    if (isMissing) recordLack(sys.disk, 'program', word);
    else reportGap(sys, { kind: 'missing', name: word });

    const reason = {
      nothing: word.includes('/') ? 'No such file or directory' : 'command not found',
      directory: 'Is a directory',
      'not executable': 'Permission denied',
    }[found.found];
    shell.complain(streams, refused ?? `${word}: ${reason}`, line);
    return isMissing ? 127 : 126;
  }
  const isNohup = word === 'nohup' && lookUpCommand(sys, args[0] ?? '', search).found === 'file';
  // Launches nohup's command directly, so that `$!` is the daemon's pid, as after the real nohup's exec.
  if (isNohup) {
    const ignoredSignals = [...launchContextOf(sys).ignoredSignals, 'HUP'];
    return inLaunchContext(sys, { ignoredSignals }, () =>
      launch(shell, args, environment, search, streams, line),
    );
  }

  noteSecurePath(sys, word, search);
  rememberPath(shell, word, found.path, search);
  const options = {
    env: environment,
    cwd: sys.cwd,
    takesSignals: shell.isReplaced,
    ...childStreams(sys, streams),
  };
  const shellOptions = () => ({
    ...options,
    env: withOverwrittenNames(environment, shell.variables),
  });
  try {
    const isShell = ['bash', 'sh'].includes(baseName(found.path));
    return sys.spawn([found.path, ...args], isShell ? shellOptions() : options);
  } catch (error) {
    if (!(error instanceof SystemError) || error.code !== 'ENOEXEC') throw error;
  }
  const [head = ''] = sys.disk.readText(resolvePath(sys.cwd, found.path)).split('\n', 1);
  if (head.startsWith('#!') && !SHELLS.test(head)) {
    const interpreter = /^#!\s*(\S+)/.exec(head)?.[1] ?? '';
    if (sys.disk.exists(interpreter)) throw new NotModelled(`interpreter ${interpreter}`);
    recordLack(sys.disk, 'program', interpreter);
    reportMissingProgram(sys, interpreter);
    shell.complain(streams, `${word}: cannot execute: required file not found`, line);
    return 127;
  }
  return spawnScript(sys, [found.path, ...args], shellOptions(), shell.isSh);
}

function rememberPath(shell: Shell, word: string, path: string, search: string | undefined): void {
  const known = shell.hashedCommands.get(word);
  if (known && known.search === search && known.path !== path)
    reportSimplification(shell.sys, `the old path of ${word}, which bash keeps until \`hash -r\`,`);
  shell.hashedCommands.set(word, { path, search });
}
