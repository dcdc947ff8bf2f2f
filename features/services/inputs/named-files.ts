/**
 * Finds the user's files that the programs of a scenario need: those that a command names by a relative path, and
 * those that such a script names or imports in turn. A path that is built at run time is not found.
 */

import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { allSteps, type ScenarioModel } from '../../../core/scenario/model.ts';
import type { CommandProgram } from '../../../core/scenario/real-members.ts';
import { isScript } from '../../../report/redaction/readers/formats.ts';

const MAX_FILE_MIB = 1;
export const STRING_LITERAL = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`/g;

const SOURCE_CODE = /\.([cm]?[jt]sx?|py|rb|pl|php|lua|go|java|kt|scala|clj|exs?|rs|c|cc|cpp|h)$/;
const JAVASCRIPT = /\.[cm]?[jt]sx?$/;
/** What an import may leave out of a file's name. */
const MODULE_ENDINGS = ['.js', '.cjs', '.mjs', '.ts', '.json', '.rb', '/index.js', '/index.ts'];
const PYTHON_IMPORT = /^[ \t]*(?:from[ \t]+\.*([\w.]*)[ \t]+)?import[ \t]+\(?([\w., \t]+)/gm;
const PYTHON_MAIN_MODULE = /\s-m\s+([\w.]+)/g;
const SHELL_COMMENT = /^[ \t]*#.*/gm;
/** A path under `${{ dir }}` or `${{ data }}`, which is no file of the user's. */
const PLACEHOLDER_PATH = /\$\{\{[^}]*\}\}\S*/g;
/** The end of a directory that the shell computes, as in `$(dirname "$0")/lib.sh`. */
const COMPUTED_DIRECTORY = /(\$\w+|[)}])"?\//g;
const QUOTED_WORD = /"[^"\n]*"|'[^'\n]*'/g;
const WORD_SEPARATOR = /[\s"'`=;|&()<>,:@]+/;
/** Installed packages and hidden directories. */
const FOREIGN_DIRECTORY = /(^|\/)(node_modules|venv|\.[^./][^/]*)\//;

export interface NamedFile {
  /** Absolute. */
  readonly path: string;
  readonly modifiedEpochMs: number;
  /** Its permissions. */
  readonly mode: number;
  /** Undefined if it is too large, unreadable or not text. */
  readonly text?: string;
  /** Why it must not be copied. Always set if there is no `text`. */
  readonly obstacle?: string | undefined;
}

export function isSourceCode(path: string): boolean {
  return SOURCE_CODE.test(path);
}

export function isCode({ path, text = '' }: NamedFile): boolean {
  return isSourceCode(path) || isScript(basename(path), text) || text.startsWith('#!');
}

/** The paths that the words of a program's commands would have, if they were files. */
export function filesNamedBy(program: CommandProgram, scenario: ScenarioModel): string[] {
  const words = commandTexts(program, scenario).flatMap(shellWords);
  return resolveAll(words, [program.command.cwd]);
}

/** The program's own settings, and the steps and operations that start it. */
export function commandTexts(
  { name, command, args, env, hosts = {} }: CommandProgram,
  { cluster, setup, timeline, eventually }: ScenarioModel,
): string[] {
  const steps = allSteps([...setup, ...timeline, ...eventually.flatMap((goal) => goal.steps)]);
  const changes = steps.flatMap((step) => (step.verb === 'configure' && step.start) || []);
  const starts = [{ args, env }, ...Object.values(hosts), ...changes];

  const operations = (cluster.programs ?? []).flatMap(({ workload }) => workload?.operations ?? []);
  const lines = [
    ...steps.flatMap((step) => (step.verb === 'run' ? step.text : [])),
    ...operations.flatMap(({ run }) => run ?? []),
  ];

  return compact([
    command.line,
    command.poll?.command,
    command.version?.command,
    ...Object.values(command.files),
    ...starts.flatMap((start) => [
      start.args?.join(' '),
      ...Object.entries(start.env ?? {}).map((pair) => pair.join('=')),
    ]),
    ...lines.filter((line) => line.includes(name)),
  ]);
}

/** The paths that a script may refer to. Other files, such as a configuration, refer to none. */
export function pathsIn(path: string, text: string, cwd: string): string[] {
  const directories = [dirname(path), cwd];
  if (isScript(basename(path), text)) return resolveAll(shellWords(text), directories);
  if (!isSourceCode(path) && !text.startsWith('#!')) return [];

  const literals = (text.match(STRING_LITERAL) ?? []).map((literal) => literal.slice(1, -1));
  const modules = literals
    .filter((literal) => literal.startsWith('.') || path.endsWith('.rb'))
    .flatMap((id) => [id.replace(/\.js$/, '.ts'), ...MODULE_ENDINGS.map((ending) => id + ending)]);
  const names = [...literals, ...modules, ...importedPythonModules(text).flatMap(pythonFiles)];

  // Its `type` decides how Node loads a script.
  const manifests = JAVASCRIPT.test(path) ? ['package.json'] : [];
  return resolveAll([...names, ...manifests], directories);
}

/** `from a import b, c as d` gives `a`, `a.b` and `a.c`, since each name may be a module. */
function importedPythonModules(text: string): string[] {
  return [...text.matchAll(PYTHON_IMPORT)].flatMap(([, parent = '', list = '']) => {
    const names = list.split(',').map((item) => item.trim().split(/\s/)[0]);
    return compact([parent, ...names.map((name) => compact([parent, name]).join('.'))]);
  });
}

/** The files of a module and of the packages above it. */
function pythonFiles(module: string): string[] {
  const parts = module.split('.');
  const packages = parts.map((_, at) => join(...parts.slice(0, at + 1)));
  return [...packages.map((path) => join(path, '__init__.py')), `${packages.at(-1)}.py`];
}

/** Errs on the side of too many words, since only those that are the name of a file count. */
function shellWords(script: string): string[] {
  const text = script.replace(SHELL_COMMENT, '').replace(PLACEHOLDER_PATH, ' ');
  const mainModules = [...text.matchAll(PYTHON_MAIN_MODULE)].map(([, module]) => module!);
  return [
    ...(text.match(QUOTED_WORD) ?? []).map((quoted) => quoted.slice(1, -1)),
    ...text.replace(COMPUTED_DIRECTORY, ' ').split(WORD_SEPARATOR),
    ...mainModules.flatMap((module) => [
      ...pythonFiles(module),
      ...pythonFiles(`${module}.__main__`),
    ]),
  ];
}

function resolveAll(names: readonly string[], directories: readonly string[]): string[] {
  const relativeNames = unique(names).filter((name) => name !== '' && !isAbsolute(name));
  return unique(directories).flatMap((directory) =>
    relativeNames
      .map((name) => resolve(directory, name))
      .filter((path) => !FOREIGN_DIRECTORY.test(relative(directory, path))),
  );
}

/** Undefined if there is no such file. */
export function readNamedFile(path: string, cwd = dirname(path)): NamedFile | undefined {
  const status = statOf(path);
  if (!status?.isFile()) return undefined;

  const facts = { path, modifiedEpochMs: status.mtimeMs, mode: status.mode & 0o777 };
  if (status.size > MAX_FILE_MIB * 1_024 * 1_024)
    return { ...facts, obstacle: `it is larger than ${MAX_FILE_MIB} MiB` };

  try {
    const bytes = readFileSync(path);
    // Only text can be masked.
    if (!isUtf8(bytes) || bytes.includes(0)) return { ...facts, obstacle: 'it is not UTF-8 text' };
    const obstacle = isLinkOutOf(cwd, path) ? 'it is a link to a file elsewhere' : undefined;
    return { ...facts, text: bytes.toString(), obstacle };
  } catch (error) {
    return { ...facts, obstacle: describeFileError(error) };
  }
}

/** Such a link may lead to a private file, whose path the summary would not show. */
function isLinkOutOf(directory: string, path: string): boolean {
  const realDirectory = realpathSync(directory);
  const realPath = relative(realDirectory, realpathSync(path));
  return realPath.startsWith('../') && realPath !== relative(directory, path);
}

/** Most words are no file's name, and some, such as a very long one, are not even a valid path. */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}
