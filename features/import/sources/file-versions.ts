/**
 * Chooses one of the files with each name. The "main" directory is the one with the most keys. The ranking prefers a
 * file that has keys, then one that is not alone in a subdirectory of main, then the one whose directory shares the
 * longest prefix with main, then the longest text.
 *
 * The choice affects verdicts only if a rejected version has other simulated keys or hosts (see `effectOf`). Such
 * versions become `alternatives`, which `assess` simulates too.
 */

import { dirname, sep } from 'node:path';
import { compact, groupBy, maxBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import {
  type Alternative,
  type Assumption,
  outside,
  stated,
} from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { LOCALHOST } from '../../source-files/host-names.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { combineAlternatives } from '../assumptions.ts';
import { shortName } from '../hosts.ts';
import { type ConfFile, keySetterFor, type SourceContents } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { assume } from './wordings.ts';

/** The choice among the files of one name. */
interface VersionChoice {
  readonly chosen: ConfFile;
  /** All files of that name, best first. */
  readonly versions: readonly ConfFile[];
  /** The unused versions that would change the simulation. */
  readonly rivals: readonly ConfFile[];
}

type KeyCounts = ReadonlyMap<ConfFile, number>;

/** @param hostFiles the files in the directories of hosts, which show which cluster is meant */
export function chooseVersions(
  input: ImportInput,
  systems: PluginCatalog,
  files: readonly ConfFile[],
  hostFiles: readonly ConfFile[] = [],
): Pick<SourceContents, 'copies' | 'foreign' | 'assumptions'> {
  const keyCounts = new Map(
    files.map((copy) => [copy, systems.keysIn(copy.name, copy.text).length]),
  );
  const besideHosts = foreignDirectories(files, hostFiles, systems);
  const main = mainDirectory(
    new Map([...keyCounts].filter(([copy]) => !besideHosts.includes(directoryOf(copy)))),
  );
  const foreign = unique([
    ...besideHosts,
    ...foreignDirectories(files, filesIn(main, files), systems),
  ]);

  const candidates = files.filter((copy) => !foreign.includes(directoryOf(copy)));
  const bestFirst = versionOrder(files, main, keyCounts);
  const choices = groupBy(candidates, ({ name }) => name).map((versions) =>
    chooseFirst(versions.sort(bestFirst), systems),
  );

  const directories = foreign.map((directory) => input.nameOf(directory) || '.');
  return {
    copies: choices.map(({ chosen }) => chosen),
    foreign: [...foreign, ...projectsOf(besideHosts, [...hostFiles, ...candidates])],
    assumptions: compact([
      foreign.length > 0 && outside(assume('other-clusters', { directories })),
      describeChoices(choices, input, systems),
    ]),
  };
}

/** The parents of foreign directories, if no file that is used lies below them. Their Dockerfiles are foreign too. */
function projectsOf(foreign: readonly string[], used: readonly ConfFile[]): string[] {
  return foreign
    .map(dirname)
    .filter((parent) => !used.some(({ path }) => path!.startsWith(parent + sep)));
}

export function directoryOf({ path }: ConfFile): string {
  return dirname(path!);
}

function filesIn(directory: string, files: readonly ConfFile[]): ConfFile[] {
  return files.filter((copy) => directoryOf(copy) === directory);
}

export function hostsNamedIn(copies: readonly ConfFile[], systems: PluginCatalog): string[] {
  return systems.hostNamesInEach(groupBy(copies, directoryOf));
}

function mainDirectory(keyCounts: KeyCounts): string {
  const totals = new Map<string, number>();
  for (const [copy, count] of keyCounts) {
    const directory = directoryOf(copy);
    totals.set(directory, (totals.get(directory) ?? 0) + count);
  }
  return maxBy([...totals.keys()], (directory) => totals.get(directory)!) ?? '';
}

/** A directory belongs to another cluster if it shares file names with the main files, but no hosts. */
function foreignDirectories(
  files: readonly ConfFile[],
  mainFiles: readonly ConfFile[],
  systems: PluginCatalog,
): string[] {
  const mainNames = new Set(mainFiles.map(({ name }) => name));
  const mainHosts = new Set(hostsNamedIn(mainFiles, systems).map(shortName));
  if (mainHosts.size === 0) return [];

  const isForeign = (copies: readonly ConfFile[]) => {
    if (!copies.some(({ name }) => mainNames.has(name))) return false;

    const hosts = hostsNamedIn(copies, systems).map(shortName);
    return hosts.length > 0 && !hosts.some((host) => mainHosts.has(host));
  };
  return groupBy(files, directoryOf)
    .filter(isForeign)
    .map(([first]) => directoryOf(first!));
}

function versionOrder(
  files: readonly ConfFile[],
  main: string,
  keyCounts: KeyCounts,
): (a: ConfFile, b: ConfFile) => number {
  const hasKeys = (copy: ConfFile) => keyCounts.get(copy)! > 0;
  // Such a file may belong to an embedded HBase, for example.
  const isAloneBelowMain = (copy: ConfFile) =>
    directoryOf(copy).startsWith(main + sep) && filesIn(directoryOf(copy), files).length === 1;

  return (a, b) =>
    Number(hasKeys(b)) - Number(hasKeys(a)) ||
    Number(isAloneBelowMain(a)) - Number(isAloneBelowMain(b)) ||
    nearness(directoryOf(b), main) - nearness(directoryOf(a), main) ||
    b.text.length - a.text.length;
}

/** Counts the leading segments that a directory shares with main. Main itself ranks above its subdirectories. */
function nearness(directory: string, main: string): number {
  const mainSegments = main.split(sep);
  if (directory === main) return mainSegments.length + 1;

  const segments = directory.split(sep);
  const firstDifference = mainSegments.findIndex((segment, at) => segment !== segments[at]);
  return firstDifference < 0 ? mainSegments.length : firstDifference;
}

function chooseFirst(versions: readonly ConfFile[], systems: PluginCatalog): VersionChoice {
  const best = versions[0]!;
  const equalPaths = versions.filter(({ text }) => text === best.text).map(({ path }) => path!);
  const chosen = { ...best, edit: keySetterFor(systems, best.name, equalPaths) };

  const effects = versions.map((copy) => effectOf(copy, systems));
  if (new Set(compact(effects)).size < 2) return { chosen, versions, rivals: [] };

  const rivals = versions.filter((_, at) => effects[at] && effects[at] !== effects[0]);
  return { chosen, versions, rivals };
}

function describeChoices(
  choices: readonly VersionChoice[],
  input: ImportInput,
  systems: PluginCatalog,
): Assumption | undefined {
  const ambiguous = choices.filter(({ chosen, versions }) =>
    versions.some(({ text }) => text !== chosen.text),
  );
  if (ambiguous.length === 0) return undefined;

  const statement = assume('several-versions', {
    files: ambiguous.map(({ chosen }) => input.nameOf(chosen.path!)),
  });
  const contested = choices.filter(({ rivals }) => rivals.length > 0);
  if (contested.length === 0) return stated(statement);

  const rivalNames = contested
    .flatMap(({ rivals }) => rivals)
    .map(({ path }) => input.nameOf(path!));
  return {
    ...statement,
    supply: `the directory without ${formatList(rivalNames)}, or with a directory for each host`,
    alternatives: combineAlternatives(
      contested.map((choice) => alternativesTo(choice, input, systems)),
    ),
  };
}

/** Returns one alternative for each distinct rival, in which it takes the place of all versions. */
function alternativesTo(
  { versions, rivals }: VersionChoice,
  input: ImportInput,
  systems: PluginCatalog,
): Alternative[] {
  return uniqueBy(rivals, (rival) => effectOf(rival, systems)).map((rival) => ({
    condition: `the hosts have \`${input.nameOf(rival.path!)}\``,
    sourceTexts: Object.fromEntries(versions.map(({ path }) => [path, rival.text])),
  }));
}

/** The simulated keys of a file, or the hosts that it lists. Empty for a sample that sets nothing. */
export function effectOf(copy: ConfFile, systems: PluginCatalog): string {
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
