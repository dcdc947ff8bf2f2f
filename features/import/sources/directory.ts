/** Reads folders of configuration files that were copied from the hosts. A folder can belong to one host. */

import { basename, dirname, join } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { shortName } from '../hosts.ts';
import {
  type ConfFile,
  keySetterFor,
  readConfFile,
  type SourceContents,
  type SourceReader,
  withoutPath,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { chooseVersions, directoryOf, effectOf, hostsNamedIn } from './file-versions.ts';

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

  const foreignLists = new Set(foreignHostLists(input, systems, copies));
  return copies.filter(
    (copy) => !isOfOtherProduct(copy, copies, systems) && !foreignLists.has(copy),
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

/** The files that list another product's hosts, as `spark/workers` does, or a `workers` next to `spark-env.sh`. */
function foreignHostLists(
  input: ImportInput,
  systems: PluginCatalog,
  copies: readonly ConfFile[],
): ConfFile[] {
  const siteFiles = copies.filter(({ name }) => systems.hasKeys(name));
  const siteFilesByDirectory = Map.groupBy(siteFiles, directoryOf);
  const isDaemonFile = (copy: ConfFile) => !isInClientDirectory(input, systems, copy);
  const isProductFile = (path: string) => isClientProduct(basename(path).split('-')[0]!, systems);
  const productDirectories = new Set(input.paths.filter(isProductFile).map(dirname));

  const isForeign = (list: ConfFile) => {
    const beside = siteFilesByDirectory.get(directoryOf(list)) ?? [];
    if (isDaemonFile(list)) return beside.length === 0 && productDirectories.has(directoryOf(list));

    // A directory with the only copy of a site file belongs to the cluster, whatever its name.
    return beside.every(({ name }) =>
      siteFiles.some((copy) => copy.name === name && isDaemonFile(copy)),
    );
  };

  return copies
    .filter((copy) => !systems.hasKeys(copy.name) && systems.hostsNamedIn([copy]).length > 0)
    .filter(isForeign);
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
  const hostsByShortName = Map.groupBy(hosts, shortName);
  const hostDirectories = [...ancestors.values()]
    .flat()
    .filter(({ name }) => hostsByShortName.has(shortName(name)));
  const parentsOfHosts = new Set(hostDirectories.map(({ parent }) => parent));

  const hostsByGroup = Map.groupBy(hosts, (host) => shortName(host).replace(FINAL_NUMBER, ''));
  // For the directory of a known host, or a sibling of one. There, a name with a digit is a host too.
  const hostsOfDirectory = (name: string) =>
    hostsByShortName.get(shortName(name))?.slice(0, 1) ??
    hostsByGroup.get(name.toLowerCase()) ??
    (NAME_WITH_DIGIT.test(name) ? [name] : []);

  const owners = new Map<ConfFile, readonly string[]>();
  for (const [copy, directories] of ancestors) {
    const hostNames = directories
      .filter(({ parent }) => parentsOfHosts.has(parent))
      .map(({ name }) => hostsOfDirectory(name))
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
