/**
 * `source:` of a cluster file. The import describes the user's files as a cluster file in memory, and the file that
 * names them extends it with corrections.
 */

import { booleanOf } from '../base/util/booleans.ts';
import type { Assumption } from '../plugin/declarations/assumption.ts';
import type { Versions } from '../plugin/declarations/releases.ts';
import { expandRanges } from '../plugin/values/host-range.ts';
import type { MapNode, Problem, SourceNode, Span } from '../plugin/values/source.ts';
import type { Unsettled } from './cluster-model.ts';
import { REMOVED } from './validate/host-layers.ts';
import { hostEntries } from './validate/merge.ts';
import { entryOf, scalarsAt } from './validate/shape.ts';

/** The user's overrides of the imported source. The import makes no assumptions about what they cover. */
export interface Corrections {
  readonly hosts: readonly HostCorrection[];
  readonly software: Versions;
  /** The assumptions that the user has checked, by identifier. */
  readonly settled: readonly string[];
  readonly hasDiskSize: boolean;
  readonly hasRestarts: boolean;
  /** The names of the configuration files under `conf`. */
  readonly confFiles: readonly string[];
  /** Whether to omit the daemons that no container starts. Undefined if the user does not say. */
  readonly onlyStarted?: boolean | undefined;
}

interface HostCorrection {
  readonly name: string;
  readonly rack: string | undefined;
  readonly address: string | undefined;
  /** True if the user lists the host's daemons, or removes the host. */
  readonly isPlaced: boolean;
}

/** Both paths are absolute. */
export interface SourceRequest {
  readonly path: string;
  /** The virtual directory of the generated files, which exist only in memory. */
  readonly into: string;
  readonly corrections: Corrections;
}

/** The result of an import. File names, including those in locations, are the loader's display names. */
export interface ImportedSource {
  /** The cluster file, and the files that were extracted from the source. */
  readonly files: ReadonlyMap<string, string>;
  /** The absolute paths of the user's files that were used. */
  readonly usedPaths: readonly string[];
  readonly assumed: readonly Assumption[];
  readonly unsettled?: Unsettled;
  /** True if the corrections were written for another version of the source, which may have other hosts. */
  readonly isOtherVersion?: boolean;
  /** Undefined for a value that the import has assumed. */
  placeInSource(at: Span): Span | undefined;
  isAtStandIn(at: Span): boolean;
  /** Whether the import assembled the value at this location, in which case an error there may not be the user's. */
  isComposed(at: Span): boolean;
}

export interface SourceProblems {
  readonly problems: readonly Problem[];
  /** The text of each file that `problems` name. */
  readonly sources: ReadonlyMap<string, string>;
}

/** @throws QuorateError if the source is invalid and the problem has no place */
export type SourceImporter = (request: SourceRequest) => Promise<ImportedSource | SourceProblems>;

const IMPORTED_SUFFIX = ' (imported)';

/** Returns the virtual directory that holds the files which the import generates for this cluster file. */
export function importedDirectoryOf(file: string): string {
  return file + IMPORTED_SUFFIX;
}

export function isImportedFile(name: string): boolean {
  return name.includes(`${IMPORTED_SUFFIX}/`);
}

/** Mistakes are reported later, when the whole cluster is checked. */
const IGNORE_PROBLEMS = { problem() {} };

/** @param maps the file with `source:`, then those that extend it */
export function readCorrections(maps: readonly MapNode[], software: Versions): Corrections {
  const fieldsOf = (key: string) =>
    maps.flatMap((map) => {
      const section = entryOf(map, key)?.value;
      return section?.kind === 'map' ? section.entries : [];
    });

  const releases = fieldsOf('software').flatMap(({ key, value }) =>
    value.kind === 'scalar' ? [[key, value.text]] : [],
  );

  const onlyStarted = maps.flatMap((map) => textOf(map, 'only-started') ?? []).at(-1);

  return {
    hosts: maps.flatMap(hostCorrections),
    software: { ...Object.fromEntries(releases), ...software },
    settled: maps
      .flatMap((map) => scalarsAt(map, 'settled', IGNORE_PROBLEMS))
      .map(({ text }) => text),
    hasDiskSize: fieldsOf('disk').some(({ key }) => key === 'capacity'),
    hasRestarts: maps.some((map) => entryOf(map, 'systemd') ?? entryOf(map, 'restart-policies')),
    confFiles: fieldsOf('conf').map(({ key }) => key),
    onlyStarted: onlyStarted === undefined ? undefined : booleanOf(onlyStarted),
  };
}

function hostCorrections(map: MapNode): HostCorrection[] {
  return hostEntries(map).flatMap(({ key, keyAt, value }) => {
    const expanded = (text: string) => expandRanges(text, keyAt, IGNORE_PROBLEMS) ?? [];
    const addresses = expanded(textOf(value, 'ip') ?? '');
    const isPlaced = listsDaemonsOrIsRemoved(value);
    return expanded(key).map((name, index) => {
      return {
        name,
        rack: textOf(value, 'rack'),
        address: addresses[index] || undefined,
        isPlaced,
      };
    });
  });
}

function listsDaemonsOrIsRemoved(host: SourceNode): boolean {
  if (host.kind === 'map')
    return host.entries.some(({ key }) => ['roles', 'daemons'].includes(key));
  return host.kind === 'scalar' && host.text === REMOVED;
}

function textOf(host: SourceNode, key: string): string | undefined {
  const value = host.kind === 'map' ? entryOf(host, key)?.value : undefined;
  return value?.kind === 'scalar' ? value.text : undefined;
}
