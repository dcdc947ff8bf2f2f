/**
 * Checks whether scripts that build images or set up hosts edit the configuration. They are only scanned, not run,
 * since the source does not say where or how they run.
 */

import { basename, dirname, posix, resolve } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import type { Assumption } from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { type ImportInput, isDockerfile } from '../../source-files/input.ts';
import { isScriptName, plainScript } from '../placeholders.ts';
import { mayRunDaemon, type SourceContents, type SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { scriptOf } from './container-sandbox.ts';
import { editedFile } from './edits.ts';
import { assume } from './wordings.ts';

/** `if [ ! -f PATH ]; then`, up to the next `else` or `fi` with the same indentation. */
const IF_MISSING =
  /^([ \t]*)if \[\[? ! -[ef] "?([^\s"]+)"? \]\]?; *then *\n(?:\1[ \t].*\n|[ \t]*\n)*(?=\1(?:fi|else|elif)\b)/gm;
const PROGRAM_DIRECTORY = /(^|\/)(s?bin|libexec)\//;
const CONF_DIRECTORY = /(conf|etc\/hadoop|CONF_DIR\}?|CFGDIR\}?)\/?$/;
const WILDCARD_FILE_NAME = /(^|\/)\*(\.\w+)?$/;

/** What decides whether a script's edit reaches the daemons. */
interface ScanContext {
  readonly input: ImportInput;
  readonly systems: PluginCatalog;
  readonly daemonHosts: readonly SourceHost[];
  /** The text of each container's command, with the mounted scripts that it calls. */
  readonly containerScripts: readonly string[];
  /** Their texts. */
  readonly dockerfiles: readonly string[];
}

interface ScriptEdit {
  readonly scriptPath: string;
  /** The name of the configuration file. */
  readonly file: string;
}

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
  const daemonHosts = machines.filter(mayRunDaemon);
  // Neither a cluster manager nor a stock image runs the scripts of the folder, unless they are mounted.
  const isStock = ({ kind }: SourceHost) => kind === undefined || systems.isStockImage(kind);
  if (daemonHosts.length > 0 && daemonHosts.every(isStock)) return [];

  const containers = machines.flatMap(({ start }) => start?.containers ?? []);
  const containerScripts = unique(containers.map(scriptOf));
  const buildsImages = daemonHosts.some(({ kind }) => kind?.startsWith('./'));
  const { scriptPaths, dockerfiles } = findScripts(input, buildsImages);
  const imageScripts = buildsImages
    ? scriptsNamedIn([...dockerfiles, ...containerScripts], scriptPaths, input)
    : [];

  // Scripts beside a file that the user names are not read, except those of the images that it builds.
  const scanned = input.file ? imageScripts : scriptPaths;
  const context = { input, systems, daemonHosts, containerScripts, dockerfiles };
  const edits = scanned.flatMap((path) => findEdit(path, context) ?? []);
  if (edits.length === 0) return [];

  const canNameFile =
    containers.length > 0 && !edits.some(({ scriptPath }) => imageScripts.includes(scriptPath));
  return [describeEdits(edits, canNameFile, input)];
}

function findScripts(
  input: ImportInput,
  buildsImages: boolean,
): { scriptPaths: string[]; dockerfiles: string[] } {
  const paths = buildsImages ? input.paths : input.directoryFiles;
  const scriptPaths = paths.filter((path) => isScriptName(basename(path)));
  const dockerfiles = scriptPaths
    .filter(isDockerfile)
    .map((path) => plainScript(input.text(path) ?? ''));
  return { scriptPaths, dockerfiles };
}

function findEdit(scriptPath: string, context: ScanContext): ScriptEdit | undefined {
  const { input, systems, daemonHosts, containerScripts } = context;
  const text = input.text(scriptPath);
  if (!text) return undefined;

  const isFromRelease =
    PROGRAM_DIRECTORY.test(input.nameOf(scriptPath)) && text.includes('Apache Software Foundation');
  const isRunByContainer = containerScripts.some((script) => script.includes(text));
  if (isFromRelease || isRunByContainer) return undefined;

  const isReplaced = (file: string, laterCommands: readonly string[]) => {
    if (!isDockerfile(scriptPath)) return false;
    if (isMountedEverywhere(daemonHosts, (path) => posix.basename(path) === file)) return true;
    return laterCommands.some((command) => copiesFile(command, file, scriptPath, input));
  };

  const file = editedFile(withoutUnusedFallbacks(text, context), systems, isReplaced);
  return file ? { scriptPath, file } : undefined;
}

/** Entry points often write a file only if it is missing. Drops such a block if every daemon host mounts the file. */
function withoutUnusedFallbacks(script: string, { daemonHosts, dockerfiles }: ScanContext): string {
  return script.replace(IF_MISSING, (block, _indent, testedPath: string) => {
    const isMounted = isMountedEverywhere(
      daemonHosts,
      (path, host) => path === filledIn(testedPath, host, dockerfiles),
    );
    return isMounted ? '' : block;
  });
}

function isMountedEverywhere(
  hosts: readonly SourceHost[],
  matches: (path: string, host: SourceHost) => boolean,
): boolean {
  return (
    hosts.length > 0 &&
    hosts.every((host) => mountedPaths(host).some((path) => matches(path, host)))
  );
}

/** @param canNameFile whether naming the Compose file or manifest would exclude these scripts from the import */
function describeEdits(
  edits: readonly ScriptEdit[],
  canNameFile: boolean,
  input: ImportInput,
): Assumption {
  const scripts = edits.map(({ scriptPath }) => input.nameOf(scriptPath));
  const editedCopy = `a copy of the directory without ${formatList(scripts)} and with the script's changes already applied, or the running cluster's URL`;
  const singleFile =
    'the Compose file or manifest instead of its directory, if the script changes nothing';

  return {
    ...assume('script-not-run', { script: scripts[0]!, file: edits[0]!.file }),
    supply: canNameFile ? `${singleFile}; otherwise ${editedCopy}` : editedCopy,
  };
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
  const isConfDirectory = CONF_DIRECTORY.test(target.replace(`/${file}`, ''));
  if (!/^(COPY|ADD)$/.test(verb) || command.includes('--from') || !isConfDirectory) return false;

  // A source argument can be the file (`conf/zoo.cfg`), a wildcard such as `*.cfg`, or its directory (`conf`).
  return words.some((word) => {
    const directory =
      WILDCARD_FILE_NAME.test(word) || word.endsWith(file) ? posix.dirname(word) : word;
    const isNamed = directory === word || file.endsWith(posix.basename(word).replace('*', ''));
    const contexts = [dirname(dockerfile), input.directory];
    return isNamed && contexts.some((root) => input.paths.includes(resolve(root, directory, file)));
  });
}
