/** Reads folders of configuration files that were copied from the hosts. A folder can belong to one host. */

import { basename, dirname, join, sep } from 'node:path';
import { compact, groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import { type Alternative, outside, stated } from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { combineAlternatives } from '../assumptions.ts';
import { LOCALHOST, shortName } from '../hosts.ts';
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
import { assume } from './wordings.ts';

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
  const [found] = systems.hints
    .flatMap(({ numberedFiles = {} }) => Object.entries(numberedFiles))
    .map(([name, pattern]) =>
      paths
        .filter((path) => pattern.test(basename(path)))
        .flatMap((path) => readConfFile(input, systems, path, name)),
    )
    .filter((copies) => copies.length > 0);
  if (!found) return undefined;

  const { copies, ...notes } = chooseVersions(input, systems, found);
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
  const known = systems.confFilesAmong(paths);
  // Skip empty files, which are only placeholders for files that a script writes.
  const filled = known
    .flatMap((path) => readConfFile(input, systems, path))
    .filter(
      ({ name, text }) =>
        (name.endsWith('.cfg') ? text.replace(/^\s*#.*/gm, '') : text).trim() !== '',
    );

  const found = filled.filter(
    (copy) =>
      !isOfOtherProduct(copy, filled, systems) && !isForeignHostList(input, systems, copy, filled),
  );
  const owners = ownersOf(input, found, [...hosts, ...namedIn(found, systems)]);
  const own = found.flatMap((copy) =>
    owners.has(copy) ? [{ ...copy, hosts: owners.get(copy)! }] : [],
  );

  const unowned = withoutCopiesOfClients(
    input,
    systems,
    found.filter((copy) => !owners.has(copy)),
  );
  const { copies, assumptions, foreign } = chooseVersions(input, systems, unowned);
  const first =
    found.find(({ name }) => systems.files.get(name)?.format === 'hadoop-xml') ?? found[0];

  return {
    source: `a directory of configuration files${own.length > 0 ? ' for each host' : ''}`,
    copies: [...copies, ...own],
    directories: [...new Set([...owners.values()].flat())],
    assumptions,
    foreign,
    editNew: (name) =>
      keySetterFor(systems, name, [join(dirname(first?.path ?? input.directory), name)]),
  };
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

function namedIn(copies: readonly ConfFile[], systems: PluginCatalog): string[] {
  const directories = groupBy(copies, ({ path }) => dirname(path!));
  return [...new Set(directories.flatMap((files) => systems.hostNamesIn(files)))];
}

/** Assigns files to hosts by folder name: `m1/` to `m1`, and `worker/` to `worker1`, `worker2` and so on. */
function ownersOf(
  input: ImportInput,
  copies: readonly ConfFile[],
  hosts: readonly string[],
): Map<ConfFile, readonly string[]> {
  const hostsNamed = (name: string) =>
    hosts.filter((host) => shortName(host) === shortName(name)).slice(0, 1);
  const numbered = (name: string) =>
    hosts.filter((host) => shortName(host).replace(/[-_]?\d+$/, '') === name.toLowerCase());
  const segmentsOfCopies = copies.map(({ path }) => input.nameOf(path!).split('/').slice(0, -1));

  const hostsAt = (segments: readonly string[], depth: number): readonly string[] => {
    const name = segments[depth]!;
    if (hostsNamed(name).length > 0) return hostsNamed(name);

    const parent = segments.slice(0, depth).join('/');
    const beside = segmentsOfCopies.filter(
      (other) => other.length > depth && other.slice(0, depth).join('/') === parent,
    );
    const named = new Set(
      beside.map((other) => other[depth]!).filter((directory) => hostsNamed(directory).length > 0),
    );
    if (named.size === 0) return [];
    // Treat a folder with a digit in its name as a host too, since it is next to the folders of known hosts.
    return numbered(name).length > 0 ? numbered(name) : /^[a-z][\w.-]*\d/i.test(name) ? [name] : [];
  };

  const owners = copies.flatMap((copy, at) => {
    const segments = segmentsOfCopies[at]!;
    const found = segments
      .map((_, depth) => hostsAt(segments, depth))
      .find((names) => names.length > 0);
    return found ? [[copy, found] as const] : [];
  });
  return new Map(owners);
}

/**
 * Chooses one of the files with each name. The "main" directory is the one with the most keys. The ranking prefers a
 * file that has keys, then one that is not alone in a subdirectory of main, then the one whose directory shares the
 * longest prefix with main, then the longest text.
 *
 * The choice affects verdicts only if a rejected version has other simulated keys or hosts (see `effectOf`). Such
 * versions become `alternatives`, which `assess` simulates too.
 */
function chooseVersions(input: ImportInput, systems: PluginCatalog, found: readonly ConfFile[]) {
  const weights = new Map<string, number>();
  const keyCounts = new Map(
    found.map((copy) => [copy, systems.keysIn(copy.name, copy.text).length]),
  );
  for (const [{ path }, count] of keyCounts)
    weights.set(dirname(path!), (weights.get(dirname(path!)) ?? 0) + count);

  const [main = ''] = [...weights].sort(([, a], [, b]) => b - a)[0] ?? [];
  const inDirectory = (directory: string) =>
    found.filter(({ path }) => dirname(path!) === directory);
  const hostsOf = (directory: string) => namedIn(inDirectory(directory), systems).map(shortName);
  const ours = hostsOf(main);

  // A folder belongs to another cluster if it shares file names with the main folder, but no hosts.
  const foreign = [...weights.keys()].filter((key) => {
    const isRival = inDirectory(key).some(({ name }) =>
      inDirectory(main).some((copy) => copy.name === name),
    );
    const theirs = isRival && ours.length > 0 ? hostsOf(key) : [];
    return theirs.length > 0 && !theirs.some((host) => ours.includes(host));
  });
  const all = found.filter(({ path }) => !foreign.includes(dirname(path!)));

  const nearness = ({ path }: ConfFile) => {
    // The final `.` is an extra segment that only main itself matches, so main ranks above its subdirectories.
    const segments = `${dirname(path!)}${sep}.`.split(sep);
    return `${main}${sep}.`
      .split(sep)
      .filter((_, at, parts) => parts.slice(0, at + 1).every((part, i) => part === segments[i]))
      .length;
  };

  const hasKeys = (copy: ConfFile) => Math.sign(keyCounts.get(copy)!);
  // A lone file in a subfolder of the main folder ranks lower, since it may belong to an embedded HBase, for example.
  const isAside = ({ path }: ConfFile) =>
    Number(dirname(path!).startsWith(main + sep) && inDirectory(dirname(path!)).length === 1);
  const ranked = all.toSorted(
    (a, b) =>
      hasKeys(b) - hasKeys(a) ||
      isAside(a) - isAside(b) ||
      nearness(b) - nearness(a) ||
      b.text.length - a.text.length,
  );

  const chosen: string[] = [];
  /** The unused file versions that would change the simulation. */
  const rivals: string[] = [];
  /** For each file with entries in `rivals`, one alternative per distinct version. */
  const choices: Alternative[][] = [];
  const copies = [...new Set(all.map(({ name }) => name))].map((name) => {
    const versions = ranked.filter((copy) => copy.name === name);
    const best = versions[0]!;
    const paths = versions.filter(({ text }) => text === best.text).map(({ path }) => path!);
    if (paths.length < versions.length) chosen.push(input.nameOf(best.path!));

    const effects = versions.map((copy) => effectOf(copy, systems));
    if (new Set(compact(effects)).size > 1) {
      const others = versions.filter((_, at) => effects[at] && effects[at] !== effects[0]);
      rivals.push(...others.map(({ path }) => input.nameOf(path!)));
      choices.push(
        uniqueBy(others, (other) => effectOf(other, systems)).map((other) =>
          inPlaceOf(versions, other, input),
        ),
      );
    }

    return { ...best, edit: keySetterFor(systems, name, paths) };
  });

  const several = assume('several-versions', { files: chosen });
  const others = assume('other-clusters', {
    directories: foreign.map((directory) => input.nameOf(directory) || '.'),
  });
  const supply = `the directory without ${formatList(rivals)}, or with a directory for each host`;
  const assumptions = compact([
    foreign.length > 0 && outside(others),
    chosen.length > 0 &&
      (rivals.length > 0
        ? { ...several, supply, alternatives: combineAlternatives(choices) }
        : stated(several)),
  ]);
  return { copies, foreign, assumptions };
}

function inPlaceOf(
  versions: readonly ConfFile[],
  other: ConfFile,
  input: ImportInput,
): Alternative {
  return {
    condition: `the hosts have \`${input.nameOf(other.path!)}\``,
    sourceTexts: Object.fromEntries(versions.map(({ path }) => [path, other.text])),
  };
}

/** The simulated keys of a file, or the hosts that it lists. Empty for a sample that sets nothing. */
function effectOf(copy: ConfFile, systems: PluginCatalog): string {
  const { name, text } = copy;
  const lines = systems.hasKeys(name)
    ? systems
        .keysIn(name, text)
        .flatMap(({ key, value }) =>
          systems.isSimulated(name, key) ? `${key}=${value.trim()}` : [],
        )
    : systems.hostNamesIn([copy]).filter((host) => host !== LOCALHOST);
  return lines.sort().join('\n');
}
