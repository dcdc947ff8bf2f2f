/** Compares the user's files of OLD and NEW value by value, before anything is imported or left out. */

import { dirname, posix, relative, resolve } from 'node:path';
import { uniqueBy } from '../../core/base/util/lists.ts';
import { toPosixPath } from '../../core/base/util/paths.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { findPackagedCluster } from '../../core/scenario/load/packaged-clusters.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import type { TrialRunner } from '../trials/runner.ts';
import type { UserCluster } from '../trials/target.ts';
import { compareEffects, compareLaunches, type LaunchChange } from './launch-changes.ts';
import { proceduresOf, readLaunches } from './launches.ts';
import { runScripts } from './scripts.ts';
import {
  DOT_ENV,
  isInPodTemplate,
  isManifestPath,
  ownerOf,
  SourceSplitter,
  type SourceValue,
} from './source-values.ts';

export interface ValueChange extends Omit<SourceValue, 'value'> {
  readonly before: string | undefined;
  readonly after: string | undefined;
  /** The Compose service or the Kubernetes object that has the value. */
  readonly owner: string | undefined;
  /** The words of the container's command that has the value, if both sides have that command. */
  readonly commands?: Readonly<Record<'before' | 'after', readonly string[]>> | undefined;
}

interface IdentifiedChange extends ValueChange {
  /** The value's id, which is the same in OLD and NEW. */
  readonly id: string;
}

interface ChangedFile {
  readonly oldName: string | undefined;
  readonly newName: string | undefined;
  readonly isManifest: boolean;
}

export interface SourceChanges {
  readonly values: readonly ValueChange[];
  /** What differs after the scripts have run. */
  readonly launches: readonly LaunchChange[];
  /** The scripts for which `launches` lists every affected daemon. */
  readonly launchScripts: ReadonlySet<string>;
  /** The files that have these changes, by their paths in OLD and NEW. */
  readonly files: readonly ChangedFile[];
  /** The workloads whose pod template changes, which makes Kubernetes replace their pods. */
  readonly templates: ReadonlySet<string>;
  /** All values of each side. */
  readonly old: readonly SourceValue[];
  readonly next: readonly SourceValue[];
}

/** Documentation, logs, backups and the scripts for Windows. */
const NOT_CONFIGURATION =
  /(^|\/)(README|LICENSE|NOTICE|CHANGELOG|\.git|\.DS_Store)[^/]*$|(\.(md|rst|log|out|bak|orig|rej|swp|example|cmd)|~|\.before-\w+-\d+)$/i;
/** The files that `quorate init` creates. They end up inside the source if that is the repository root. */
const PROJECT_FILE =
  /^(\.github\/|\.yamllint$|package(-lock)?\.json$|quorate\.config\.|ignored-keys\.txt$|(any-host|reboot-masters(-all-clients)?)\.yaml$)/;
/** Matches server-managed Kubernetes fields, and Compose `x-` extensions, which matter only where they are used. */
const BOOKKEEPING =
  /^(\w+\/\S* (status|metadata (uid|resourceVersion|generation|creationTimestamp|managedFields))\b|x-)/;

export async function compareSources(
  old: UserCluster,
  next: UserCluster,
  runner: TrialRunner,
): Promise<SourceChanges> {
  if (old === next)
    return {
      values: [],
      launches: [],
      launchScripts: new Set(),
      files: [],
      templates: new Set(),
      old: [],
      next: [],
    };

  const oldSide = readSide(old);
  const newSide = readSide(next);
  const values = listValueChanges(oldSide, newSide);
  const templateChanges = values.filter(({ path }) => isInPodTemplate(path));

  return {
    values,
    ...(await compareScripts(oldSide, newSide, values, runner)),
    files: listChangedFiles(values, oldSide, newSide),
    templates: new Set(templateChanges.map(({ owner }) => owner!)),
    old: [...oldSide.values.values()],
    next: [...newSide.values.values()],
  };
}

function listValueChanges(old: Side, next: Side): IdentifiedChange[] {
  const changes: IdentifiedChange[] = [];
  for (const [id, source] of uniqueBy([...next.values, ...old.values], ([id]) => id)) {
    const before = old.values.get(id)?.value;
    const after = next.values.get(id)?.value;
    if (before === after) continue;

    const [side, otherSide] = before === undefined ? [next, old] : [old, next];
    if (isOnlyMoved(source, side, otherSide)) continue;

    const { value: _, ...place } = source;
    const commands = commandsAt(source.path, old, next);
    changes.push({ ...place, before, after, owner: ownerOf(source.path), commands, id });
  }

  return changes;
}

function listChangedFiles(
  changes: readonly IdentifiedChange[],
  old: Side,
  next: Side,
): ChangedFile[] {
  const files = changes.map(({ id, file, path }) => {
    const fileId = next.fileIds.get(file) ?? old.fileIds.get(file);
    return {
      oldName: old.values.get(id)?.file ?? pathOfFile(fileId, old),
      newName: next.values.get(id)?.file ?? pathOfFile(fileId, next),
      isManifest: isManifestPath(path),
    };
  });

  // A variable that Compose fills in counts where it is used, but `.env` is the file that has changed.
  const oldEnv = old.user.sourceTexts().get(DOT_ENV);
  const newEnv = next.user.sourceTexts().get(DOT_ENV);
  if (oldEnv !== newEnv && changes.some(({ path }) => path[0] === 'services')) {
    files.push({
      oldName: oldEnv === undefined ? undefined : DOT_ENV,
      newName: newEnv === undefined ? undefined : DOT_ENV,
      isManifest: false,
    });
  }

  return uniqueBy(files, (file) => JSON.stringify(file));
}

function pathOfFile(fileId: string | undefined, { fileIds }: Side): string | undefined {
  return [...fileIds.keys()].find((path) => fileIds.get(path) === fileId);
}

function commandsAt(
  path: readonly string[],
  oldSide: Side,
  newSide: Side,
): ValueChange['commands'] {
  const [before, after] = [oldSide, newSide].map(({ values }) => {
    const commands = [...values.values()].filter(
      (value) => value.argv && value.path.join() === path.join(),
    );
    return commands.length === 1 ? commands[0]!.argv : undefined;
  });
  return before && after && { before, after };
}

/** Compares the launches of all daemons. A changed script that no daemon is known to run is compared by itself. */
async function compareScripts(
  oldSide: Side,
  newSide: Side,
  changes: readonly IdentifiedChange[],
  runner: TrialRunner,
) {
  const old = await readLaunches(oldSide.user, [...oldSide.values.values()], runner);
  const next = await readLaunches(newSide.user, [...newSide.values.values()], runner);
  const launches = compareLaunches(old.daemons, next.daemons, newSide.user.cluster);

  const launchScripts = new Set(next.daemons.flatMap(({ commands }) => Object.keys(commands)));
  for (const { id, name, script, before, after } of changes) {
    const isLaunched = (!before || old.scripts.has(before)) && (!after || next.scripts.has(after));
    if (script === undefined || isLaunched) continue;
    const run = ({ values }: Side) =>
      runScripts({ scripts: { [name]: values.get(id)?.script ?? '' } }, runner);
    launches.push(...compareEffects(await run(oldSide), await run(newSide)));
    launchScripts.delete(name);
  }

  return { launches, launchScripts };
}

export function readSourceValues(user: UserCluster): SourceValue[] {
  return [...readSide(user).values.values()];
}

interface Side {
  readonly user: UserCluster;
  /** By an id that is the same in OLD and NEW. */
  readonly values: ReadonlyMap<string, SourceValue>;
  /** Maps each file's path to an id that its counterpart on the other side shares. See {@link readSide}. */
  readonly fileIds: ReadonlyMap<string, string>;
}

/**
 * Splits the files of OLD or NEW into values, with ids by which the two sides can be matched.
 *
 * A file's id is normally its path. If the source is a file, that file has the id '', and the others have their base
 * names where those are unique. Cluster files that extend each other have '', '+', '++' and so on, from the base up. A
 * value's id omits the file for Kubernetes objects and embedded configuration files, which may move between files.
 */
function readSide(user: UserCluster): Side {
  const { path: source, cluster, sourceTexts, isClusterFile } = user;
  const texts = new Map(
    [...sourceTexts()].filter(
      ([name]) => !NOT_CONFIGURATION.test(name) && !PROJECT_FILE.test(name),
    ),
  );
  const sourceName = posix.basename(toPosixPath(source));

  const fileIds = identifyFiles([...texts.keys()], sourceName);
  const allValues = new SourceSplitter(texts, cluster.registry).values();
  const layers = isClusterFile ? layersOf(sourceName, dirname(source), allValues) : [];
  for (const [at, name] of layers.entries()) fileIds.set(name, '+'.repeat(at));

  const values = allValues
    .filter(
      (value) => !BOOKKEEPING.test(value.path.join(' ')) && !isReplaced(value, layers, allValues),
    )
    .map((value) => {
      const { file, path, kind, name, conf } = value;
      const isInAnyFile = isManifestPath(path) || (conf !== undefined && layers.includes(file));
      const id = JSON.stringify([isInAnyFile ? '' : fileIds.get(file), path, kind, name]);
      return [id, value] as const;
    });
  return { user, values: new Map(values), fileIds };
}

/** The ids match across sides even if their top-level files or configuration directories are named differently. */
function identifyFiles(paths: readonly string[], sourceName: string): Map<string, string> {
  const isSourceFile = paths.includes(sourceName);
  const baseNames = paths.map((path) => posix.basename(path));

  const idOf = (path: string) => {
    if (path === sourceName) return '';

    const baseName = posix.basename(path);
    const isUnique = baseNames.indexOf(baseName) === baseNames.lastIndexOf(baseName);
    return isSourceFile && isUnique ? baseName : path;
  };
  return new Map(paths.map((path) => [path, idOf(path)]));
}

/** A cluster file and those that it extends, the base first. NEW often extends OLD. */
function layersOf(name: string, directory: string, values: readonly SourceValue[]): string[] {
  const base = values.find(({ file, path }) => file === name && path.join() === 'extends');
  if (!base) return [name];
  if (isClusterName(base.value)) return [base.value, name];
  const layerDirectory = resolve(directory, dirname(name));
  const packaged = findPackagedCluster(base.value, layerDirectory, DISK_FILES);
  const path = relative(directory, packaged ?? resolve(layerDirectory, base.value));
  return [...layersOf(toPosixPath(path), directory, values), name];
}

/** Whether the value is in an embedded configuration file that a later layer replaces. */
function isReplaced(
  { file, path, conf }: SourceValue,
  layers: readonly string[],
  values: readonly SourceValue[],
): boolean {
  if (conf === undefined || !layers.includes(file)) return false;
  const laterLayers = layers.slice(layers.indexOf(file) + 1);
  return values.some(
    (other) => laterLayers.includes(other.file) && other.path.join() === path.join(),
  );
}

/**
 * Whether the value is in a file that only one side has (a new host's, say), but also occurs elsewhere on the other
 * side.
 */
function isOnlyMoved(
  { file, name, value, conf }: SourceValue,
  side: Side,
  otherSide: Side,
): boolean {
  if (conf === undefined) return false;

  const isFileOnBothSides = pathOfFile(side.fileIds.get(file), otherSide) !== undefined;
  if (isFileOnBothSides) return false;

  const procedures = [...proceduresOf(side.user.cluster.registry).values()];
  if (procedures.some(({ idFile }) => idFile === conf)) return true;

  return [...otherSide.values.values()].some(
    (candidate) =>
      candidate.file !== file &&
      candidate.conf === conf &&
      candidate.name === name &&
      candidate.value === value,
  );
}
