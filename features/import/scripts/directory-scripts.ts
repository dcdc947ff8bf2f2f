/**
 * Checks whether scripts that build images or set up hosts edit the configuration. They are only scanned, not run,
 * since the source does not say where or how they run.
 */

import { basename, dirname, posix, resolve } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { type ImportInput, isDockerfile } from '../input.ts';
import { isScriptName, plainScript } from '../placeholders.ts';
import type { SourceContents, SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { editedFile } from './edits.ts';
import { scriptOf } from './run-containers.ts';
import { assume } from './wordings.ts';

/** `if [ ! -f PATH ]; then`, up to the next `else` or `fi` with the same indentation. */
const IF_MISSING =
  /^([ \t]*)if \[\[? ! -[ef] "?([^\s"]+)"? \]\]?; *then *\n(?:\1[ \t].*\n|[ \t]*\n)*(?=\1(?:fi|else|elif)\b)/gm;

/**
 * Returns an assumption if a script in the source directory can change the simulated configuration.
 *
 * Ignores the scripts of an Apache release, and mounted scripts that a container calls (see `run-containers.ts`). Also
 * ignores a Dockerfile's edit if a mount or a later `COPY` replaces the edited file.
 */
export function scriptsOfDirectory(
  input: ImportInput,
  systems: PluginCatalog,
  { machines = [] }: SourceContents,
): Assumption[] {
  const containers = machines.flatMap(({ start }) => start?.containers ?? []);
  const daemons = machines.filter(({ roles, likely = [] }) => roles.length + likely.length > 0);
  // Neither a cluster manager nor a stock image runs the scripts of the folder, unless they are mounted.
  const isStock = ({ kind }: SourceHost) => kind === undefined || systems.isStockImage(kind);
  if (daemons.length > 0 && daemons.every(isStock)) return [];

  const mounted = [...new Set(containers.map(scriptOf))];
  const isEverywhere = (matches: (path: string, host: SourceHost) => boolean) =>
    daemons.length > 0 &&
    daemons.every((host) => mountedPaths(host).some((path) => matches(path, host)));
  const isMounted = (file: string) => isEverywhere((path) => posix.basename(path) === file);

  const builds = daemons.some(({ kind }) => kind?.startsWith('./'));
  const all = (builds ? input.paths : input.directoryFiles).filter((path) =>
    isScriptName(basename(path)),
  );
  const dockerfiles = all.filter(isDockerfile).map((path) => plainScript(input.text(path) ?? ''));
  const ofImages = builds ? scriptsNamedIn([...dockerfiles, ...mounted], all, input) : [];
  const paths = input.file ? ofImages : all;

  // Entry points often write a file only if it is missing. Drop such a block if every daemon host mounts the file.
  const withoutUnused = (script: string) =>
    script.replace(IF_MISSING, (block, _indent, asked: string) =>
      isEverywhere((path, host) => path === filledIn(asked, host, dockerfiles)) ? '' : block,
    );

  const writers = paths.flatMap((path) => {
    const text = input.text(path) ?? '';
    const isOfRelease =
      /(^|\/)(s?bin|libexec)\//.test(input.nameOf(path)) &&
      text.includes('Apache Software Foundation');
    if (!text || isOfRelease || mounted.some((script) => script.includes(text))) return [];

    const isReplaced = (file: string, later: readonly string[]) =>
      isDockerfile(path) &&
      (isMounted(file) || later.some((command) => copiesFile(command, file, path, input)));
    const file = editedFile(withoutUnused(text), systems, isReplaced);
    return file ? { path, script: input.nameOf(path), file } : [];
  });
  const [first] = writers;
  if (!first) return [];

  const scripts = formatList(writers.map(({ script }) => script));
  const edited = `a copy of the directory without ${scripts} and with the script's changes already applied, or the running cluster's URL`;
  // Scripts beside a file that the user names are not read, except those of the images that it builds.
  const canNameFile = containers.length > 0 && !writers.some(({ path }) => ofImages.includes(path));
  const named =
    'the Compose file or manifest instead of its directory, if the script changes nothing';
  const supply = canNameFile ? `${named}; otherwise ${edited}` : edited;

  return [
    {
      ...assume('script-not-run', { script: first.script, file: first.file }),
      supply,
    },
  ];
}

/** Returns the scripts that the texts name, and those that these name in turn. */
function scriptsNamedIn(
  texts: readonly string[],
  scripts: readonly string[],
  input: ImportInput,
): string[] {
  const words = new Set(plainScript(texts.join('\n')).match(/[\w.-]+/g));
  const named = scripts.filter((path) => words.has(basename(path)));
  if (named.length === 0) return [];
  const unnamed = scripts.filter((path) => !named.includes(path));
  const namedTexts = named.map((path) => input.text(path) ?? '');
  return [...named, ...scriptsNamedIn(namedTexts, unnamed, input)];
}

/** The paths of the configuration files that are mounted into the containers of a host. */
function mountedPaths({ start }: SourceHost): string[] {
  return (start?.containers ?? [])
    .flatMap(({ mounts, isInit }) => (isInit ? [] : mounts))
    .flatMap(({ target, files = [] }) => files.map(({ path }) => posix.join(target, path)));
}

/** Fills in the variables that the container has, or to which all Dockerfiles give one value. */
function filledIn(text: string, { start }: SourceHost, dockerfiles: readonly string[]): string {
  return text.replace(/\$\{(\w+)\}|\$(\w+)/g, (reference, braced?: string, bare?: string) => {
    const name = braced ?? bare!;
    const setting = new RegExp(`^ENV(?: .*)? ${name}[= ]"?([^\\s"]+)`, 'gm');
    const values = unique([...dockerfiles.join('\n').matchAll(setting)].map(([, value]) => value));
    return start?.variables.get(name) ?? (values.length === 1 ? values[0]! : reference);
  });
}

/** Whether a command of a Dockerfile copies one of the source's files with this name into a folder of configuration. */
function copiesFile(
  command: string,
  file: string,
  dockerfile: string,
  input: ImportInput,
): boolean {
  const [verb = '', ...words] = command.split(/\s+/).filter((word) => !word.startsWith('--'));
  const target = words.pop() ?? '';
  const isConfDirectory = /(conf|etc\/hadoop|CONF_DIR\}?|CFGDIR\}?)\/?$/.test(
    target.replace(`/${file}`, ''),
  );
  if (!/^(COPY|ADD)$/.test(verb) || command.includes('--from') || !isConfDirectory) return false;

  // A source argument can be the file (`conf/zoo.cfg`), a wildcard such as `*.cfg`, or its directory (`conf`).
  return words.some((word) => {
    const directory =
      /(^|\/)\*(\.\w+)?$/.test(word) || word.endsWith(file) ? posix.dirname(word) : word;
    const isNamed = directory === word || file.endsWith(posix.basename(word).replace('*', ''));
    const contexts = [dirname(dockerfile), input.directory];
    return isNamed && contexts.some((root) => input.paths.includes(resolve(root, directory, file)));
  });
}
