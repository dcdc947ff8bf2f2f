/** Reads folders of configuration files that were copied from the hosts. A folder can belong to one host. */

import { basename, dirname, join } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { shortName } from '../hosts.ts';
import type { ImportInput } from '../input.ts';
import {
  type ConfFile,
  keySetterFor,
  readConfFile,
  type SourceContents,
  type SourceReader,
  withoutPath,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { chooseVersions, effectOf, hostsNamedIn } from './file-versions.ts';

const NAME_WITH_DIGIT = /^[a-z][\w.-]*\d/i;
const FINAL_NUMBER = /[-_]?\d+$/;

export const readPlainDirectory: SourceReader = (input, systems) => {
  const paths = input.candidates(/./);
  // The folders of several hosts can be links to the same one.
  const linked = input.aliases.flatMap((directory) => input.below(directory));
  const reading = readDirectory(input, systems, [...paths, ...linked]);
  return reading.copies.length > 0 ? reading : readNumberedFiles(input, systems, paths);
};

/** Reads the files of daemons that share a host, such as `zoo1.cfg`. */
function readNumberedFiles(
  input: ImportInput,
  systems: PluginCatalog,
  paths: readonly string[],
): SourceContents | undefined {
  const [numbered] = systems.hints
    .flatMap(({ numberedFiles = {} }) => Object.entries(numberedFiles))
    .map(([name, pattern]) =>
      paths
        .filter((path) => pattern.test(basename(path)))
        .flatMap((path) => readConfFile(input, systems, path, name)),
    )
    .filter((copies) => copies.length > 0);
  if (!numbered) return undefined;

  const { copies, ...notes } = chooseVersions(input, systems, numbered);
  return {
    source: 'a directory of configuration files',
    ...notes,
    copies: copies.map((copy) => withoutPath(input, copy)),
  };
}

/** @param hosts host names that another source has found */
export function readDirectory(
  input: ImportInput,
  systems: PluginCatalog,
  paths: readonly string[],
  hosts: readonly string[] = [],
): SourceContents {
  const files = readClusterFiles(input, systems, paths);
  const owners = ownersOf(input, files, [...hosts, ...hostsNamedIn(files, systems)]);
  const hostFiles = [...owners].map(([copy, hostNames]) => ({ ...copy, hosts: hostNames }));

  const unowned = files.filter((copy) => !owners.has(copy));
  const shared = chooseVersions(
    input,
    systems,
    withoutCopiesOfClients(input, systems, unowned),
    hostFiles,
  );

  const siteFile = files.find(({ name }) => systems.files.get(name)?.format === 'hadoop-xml');
  const directoryForNewFiles = dirname((siteFile ?? files[0])?.path ?? input.directory);

  return {
    source: `a directory of configuration files${hostFiles.length > 0 ? ' for each host' : ''}`,
    copies: [...shared.copies, ...hostFiles],
    directories: unique([...owners.values()].flat()),
    assumptions: shared.assumptions,
    foreign: shared.foreign,
    editNew: (name) => keySetterFor(systems, name, [join(directoryForNewFiles, name)]),
  };
}

/** Skips the files of other products, and empty files, which are only placeholders for those that a script writes. */
function readClusterFiles(
  input: ImportInput,
  systems: PluginCatalog,
  paths: readonly string[],
): ConfFile[] {
  const copies = systems
    .confFilesAmong(paths)
    .flatMap((path) => readConfFile(input, systems, path))
    .filter(hasContent);

  return copies.filter(
    (copy) =>
      !isOfOtherProduct(copy, copies, systems) && !isForeignHostList(input, systems, copy, copies),
  );
}

function hasContent({ name, text }: ConfFile): boolean {
  const content = name.endsWith('.cfg') ? text.replace(/^\s*#.*/gm, '') : text;
  return content.trim() !== '';
}

/** Whether a file with a non-standard name belongs to another application or is a sample, and should be ignored. */
function isOfOtherProduct(
  copy: ConfFile,
  copies: readonly ConfFile[],
  systems: PluginCatalog,
): boolean {
  if (basename(copy.path!) === copy.name || systems.hostNamesIn([copy]).length > 0) return false;
  const hasOthers = copies.some(({ name }) => name !== copy.name && systems.hasKeys(name));
  return hasOthers || effectOf(copy, systems) === '';
}

function isClientProduct(name: string, { hints }: PluginCatalog): boolean {
  return hints.some(({ clientFolders }) => clientFolders?.test(name));
}

function isInClientDirectory(
  input: ImportInput,
  systems: PluginCatalog,
  { path }: ConfFile,
): boolean {
  const directories = input.nameOf(dirname(path!)).split('/');
  return directories.some((directory) => isClientProduct(directory, systems));
}

/** Whether a file lists another product's hosts, as `spark/workers` does, or a `workers` next to `spark-env.sh`. */
function isForeignHostList(
  input: ImportInput,
  systems: PluginCatalog,
  list: ConfFile,
  copies: readonly ConfFile[],
): boolean {
  if (systems.hasKeys(list.name) || systems.hostNamesIn([list]).length === 0) return false;

  const directory = dirname(list.path!);
  const isBeside = (path: string) => dirname(path) === directory;
  const siteFiles = copies.filter(({ name, path }) => systems.hasKeys(name) && isBeside(path!));

  if (isInClientDirectory(input, systems, list)) {
    // A directory with the only copy of a site file belongs to the cluster, whatever its name.
    const daemonCopies = copies.filter((copy) => !isInClientDirectory(input, systems, copy));
    return siteFiles.every(({ name }) => daemonCopies.some((copy) => copy.name === name));
  }

  const isProductFile = (path: string) => isClientProduct(basename(path).split('-')[0]!, systems);
  return siteFiles.length === 0 && input.paths.filter(isBeside).some(isProductFile);
}

/** Drops the copies in the folders of client products, unless there is no other file of that name. */
function withoutCopiesOfClients(
  input: ImportInput,
  systems: PluginCatalog,
  copies: readonly ConfFile[],
): ConfFile[] {
  const daemonCopies = copies.filter((copy) => !isInClientDirectory(input, systems, copy));

  // An equal copy stays, so that a patch changes it too.
  return copies.filter((copy) => {
    if (daemonCopies.includes(copy)) return true;
    const daemonVersions = daemonCopies.filter(
      (other) => other.name === copy.name && effectOf(other, systems) !== '',
    );
    return daemonVersions.length === 0 || daemonVersions.some(({ text }) => text === copy.text);
  });
}

/** Assigns files to hosts by folder name: `m1/` to `m1`, and `worker/` to `worker1`, `worker2` and so on. */
function ownersOf(
  input: ImportInput,
  copies: readonly ConfFile[],
  hosts: readonly string[],
): Map<ConfFile, readonly string[]> {
  const ancestors = new Map(copies.map((copy) => [copy, ancestorsOf(input.nameOf(copy.path!))]));
  const hostDirectories = [...ancestors.values()]
    .flat()
    .filter(({ name }) => findHost(name, hosts) !== undefined);
  const parentsOfHosts = new Set(hostDirectories.map(({ parent }) => parent));

  const owners = new Map<ConfFile, readonly string[]>();
  for (const [copy, directories] of ancestors) {
    const hostNames = directories
      .filter(({ parent }) => parentsOfHosts.has(parent))
      .map(({ name }) => hostsOfDirectory(name, hosts))
      .find((names) => names.length > 0);
    if (hostNames) owners.set(copy, hostNames);
  }

  return owners;
}

/** The directories that lead to a file, outermost first. */
function ancestorsOf(relativePath: string): { name: string; parent: string }[] {
  const names = relativePath.split('/').slice(0, -1);
  return names.map((name, depth) => ({ name, parent: names.slice(0, depth).join('/') }));
}

function findHost(name: string, hosts: readonly string[]): string | undefined {
  return hosts.find((host) => shortName(host) === shortName(name));
}

/** @param name the directory of a known host, or a sibling of one. There, a name with a digit is a host too. */
function hostsOfDirectory(name: string, hosts: readonly string[]): string[] {
  const namesake = findHost(name, hosts);
  if (namesake !== undefined) return [namesake];

  const numbered = hosts.filter(
    (host) => shortName(host).replace(FINAL_NUMBER, '') === name.toLowerCase(),
  );
  if (numbered.length > 0) return numbered;

  return NAME_WITH_DIGIT.test(name) ? [name] : [];
}
