/**
 * Reads the user's cluster from a cluster file, or from any source that import supports.
 *
 * There are three cases:
 * - A source alone, such as a directory of configuration files, is imported (`readPlainSource`).
 * - A project is a cluster file that names a `source:` and corrects what is imported from it (`withCorrections`).
 * - Any other cluster file is loaded as it is (`describeClusterFile`).
 */

import { existsSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { listFilesBelow } from '../../core/base/input/directory.ts';
import { unique } from '../../core/base/util/lists.ts';
import { displayPath, toPosixPath } from '../../core/base/util/paths.ts';
import { findNamed } from '../../core/plugin/cluster-plan.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import { releaseAssumptions, type Versions } from '../../core/plugin/declarations/releases.ts';
import { idOf } from '../../core/plugin/declarations/statement.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { findPackagedCluster } from '../../core/scenario/load/packaged-clusters.ts';
import { type LoadedFiles, loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import { rejectCommands } from '../../core/scenario/real-members.ts';
import type { SourceImporter } from '../../core/scenario/source.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import {
  CLUSTER_FILE,
  describeAssumption,
  describeAssumptions,
  findTopology,
  type Guess,
  type ImportedCluster,
  type ImportedHost,
  type ImportOptions,
  type ImportProblems,
  importCluster,
  NO_CORRECTIONS,
  type Patch,
  type Pod,
  racksOfScript,
  type ScriptRacks,
  type SourceFile,
  sourceForLoader,
  unrackedDaemons,
  volumeAssumptions,
} from '../import/index.ts';
import { patchCluster } from './patch.ts';
import { isOurs } from './project.ts';
import { isPluginDeployed } from './services.ts';
import { placeOfKey } from './user-keys.ts';

/** The cluster that was detected in the user's files. */
export interface DetectedCluster {
  readonly path: string;
  /** Describes the kind of source, such as "a directory of configuration files". */
  readonly source: string;
  readonly isClusterFile?: true;
  readonly hosts: readonly ImportedHost[];
  readonly assumptions: readonly string[];
}

export interface UserCluster extends DetectedCluster {
  readonly cluster: LoadedCluster;
  /** {@link assumptions}, each with the verdicts that it can affect. */
  readonly assumed: readonly Assumption[];
  /** The values that the import had to guess. */
  readonly guesses: readonly Guess[];
  /** Commands that save the pages of a running cluster. Empty unless one could not be read. */
  readonly saveCommands: readonly string[];
  /** True if the directory that was named has no configuration files, so that its `cluster.yaml` was read. */
  readonly isFallback?: boolean;
  /** The cluster file whose corrections are applied to the source at `path`. */
  readonly project?: string | undefined;
  /** The imported cluster before the project's corrections to keys, daemons and releases. */
  readonly uncorrected?: LoadedCluster['model'];
  /** The diff that was applied to the files at `path`, in memory. */
  readonly patchFile?: string;
  /** By host name. Empty unless the source is Kubernetes or Compose. */
  readonly pods: ReadonlyMap<string, Pod>;
  readonly sourceFiles: readonly SourceFile[];
  /** The texts of the user's files, by their paths from the source's directory. They may contain secrets. */
  sourceTexts(): ReadonlyMap<string, string>;
  patch(edits: readonly ConfEdit[]): Patch;
  /** Reloads the source with edited file contents, keyed by absolute path. Undefined if the result is invalid. */
  reread(edited: ReadonlyMap<string, string>): Promise<LoadedCluster | undefined>;
}

interface ReadOptions extends Pick<ImportOptions, 'edited' | 'connectTo' | 'onProgress'> {
  /** A cluster file with corrections. They are applied to the given path, even if the file names a different source. */
  readonly project?: string | undefined;
  /** For a source without a project: false keeps the daemons that its files name, but no container starts. */
  readonly onlyStarted?: boolean | undefined;
}

/** @throws QuorateError for invalid input that has no source location */
export async function readUserCluster(
  path: string,
  software?: Versions,
  options: ReadOptions = {},
): Promise<UserCluster | ImportProblems> {
  const packaged = findPackagedCluster(path, '.', DISK_FILES);
  const source = packaged ? toPosixPath(relative('.', packaged)) : path;
  const userCluster = await readSource(source, software, options).catch(async (error: unknown) => {
    // Imports skip the files of a copied cluster, so such a project looks empty. Fall back to its cluster file.
    const clusterFile = join(path, CLUSTER_FILE);
    const isEmpty = error instanceof QuorateError && error.code === 'command-line/no-conf-files';
    if (!isEmpty || !existsSync(clusterFile)) throw error;
    return { ...(await readSource(clusterFile, software, options)), isFallback: true };
  });
  if ('problems' in userCluster) return userCluster;

  const { registry, model } = userCluster.cluster;
  const deployed = registry.plugins.filter((plugin) => isPluginDeployed(plugin, model));
  const extraAssumptions = [
    ...unrackedDaemons(userCluster.hosts),
    ...releaseAssumptions(deployed, model.software),
  ];

  return {
    ...userCluster,
    assumed: [...userCluster.assumed, ...extraAssumptions],
    assumptions: [...userCluster.assumptions, ...extraAssumptions.map(({ why }) => why)],
  };
}

async function readSource(
  path: string,
  software: Versions | undefined,
  options: ReadOptions,
): Promise<UserCluster | ImportProblems> {
  const reread: UserCluster['reread'] = async (edited) => {
    try {
      const target = await readUserCluster(path, software, {
        ...options,
        edited,
        onProgress: undefined,
      });
      return 'problems' in target ? undefined : target.cluster;
    } catch (error) {
      if (error instanceof QuorateError) return undefined;
      throw error;
    }
  };

  const read = options.project || isOurs(path) ? readClusterFile : readPlainSource;
  const result = await read(path, software, options);
  return 'problems' in result ? result : { ...result, reread };
}

type ReadResult = Promise<Omit<UserCluster, 'reread'> | ImportProblems>;

async function readPlainSource(
  path: string,
  software: Versions = {},
  options: ReadOptions,
): ReadResult {
  const corrections = { ...NO_CORRECTIONS, software, onlyStarted: options.onlyStarted };
  const imported = await importCluster(path, { ...options, corrections });
  if ('problems' in imported) return imported;

  const texts = new Map([...(options.edited ?? []), ...imported.files]);
  const loaded = await loadScenarios([CLUSTER_FILE], { cwd: imported.into, texts, software });
  const validCluster = firstValidCluster(loaded);
  if (!validCluster) return loaded;

  const warnings = validCluster.warnings.filter(({ at }) => !imported.isAtStandIn(at));
  return { ...imported, cluster: { ...validCluster, warnings, imported } };
}

/**
 * Loads the cluster file at `path`. With `options.project`, loads that file instead, and `path` replaces its `source:`.
 * `imported` stays undefined if the loader finds no source to import.
 */
async function readClusterFile(
  path: string,
  software: Versions | undefined,
  options: ReadOptions,
): ReadResult {
  const { project, edited } = options;
  let imported: ImportedCluster | undefined;
  const importSource: SourceImporter = async ({ path: named, into, corrections }) => {
    const source = project ? path : displayPath('.', named);
    const importResult = await importCluster(source, { ...options, into, corrections });
    if ('problems' in importResult) return importResult;
    imported = importResult;
    return {
      ...sourceForLoader(importResult, resolve()),
      isOtherVersion: resolve(source) !== named,
    };
  };

  const loaded = await loadScenarios([project ?? path], { software, texts: edited, importSource });
  const cluster = firstValidCluster(loaded);
  if (!cluster) return loaded;

  return imported
    ? withCorrections(imported, cluster, project ?? path)
    : describeClusterFile(path, cluster, loaded.sources);
}

/** Applies a project's corrections, but keeps the source's path and description, since the user edits the source. */
function withCorrections(
  imported: ImportedCluster,
  cluster: LoadedCluster,
  project: string,
): Omit<UserCluster, 'reread'> {
  const asImported = new Map(imported.hosts.map((host) => [host.name, host]));
  const hosts = hostsOf(cluster, new Map()).map((host) => {
    const { isGuessed = false, daemons = [] } = asImported.get(host.name) ?? {};
    const hostDaemons = host.daemons.map(
      (daemon) => daemons.find(({ role }) => role === daemon.role) ?? daemon,
    );
    return { ...host, isGuessed, daemons: hostDaemons };
  });

  const importedIds = new Set(imported.assumed.map(idOf));
  const added = (cluster.model.assumed ?? []).filter(
    (assumption) => !importedIds.has(idOf(assumption)),
  );
  // A guess is settled once the user's files set all of its keys.
  const isUnsettled = ({ keys }: Guess) =>
    keys.length === 0 || keys.some(({ file, key }) => !placeOfKey(file, key, cluster));

  // The corrections may show where a folder is.
  const pods = imported.correctedPods(cluster.model.hosts);
  const openVolumes = volumeAssumptions(pods).map(idOf);
  const answered = imported.assumed.filter(
    (assumption) =>
      assumption.affects?.verdicts === 'kept-data' && !openVolumes.includes(idOf(assumption)),
  );
  const answeredTexts = answered.map(describeAssumption);

  return {
    ...imported,
    project,
    uncorrected: imported.plan,
    // Exclude the cluster file, which may be inside the source directory. Its corrections are compared separately.
    sourceTexts: () =>
      new Map(
        [...imported.sourceTexts()].filter(
          ([name]) => resolve(imported.path, name) !== resolve(project),
        ),
      ),
    cluster,
    hosts,
    assumed: [...imported.assumed.filter((assumption) => !answered.includes(assumption)), ...added],
    assumptions: [
      `The corrections in \`${project}\` are applied.`,
      ...imported.assumptions.filter((text) => !answeredTexts.includes(text)),
      ...added.map(describeAssumption),
    ],
    guesses: imported.guesses.filter(isUnsettled),
    pods,
  };
}

async function describeClusterFile(
  path: string,
  cluster: LoadedCluster,
  sources: LoadedFiles['sources'],
): ReadResult {
  const { racks, assumptions: rackAssumptions } = await racksOf(cluster);
  const assumed = [...(cluster.model.assumed ?? []), ...rackAssumptions];

  const sourceTexts = () =>
    new Map(
      [...sources].map(([name, text]) => [
        isClusterName(name) && name !== path ? name : toPosixPath(relative(dirname(path), name)),
        text,
      ]),
    );

  return {
    path,
    source: 'a cluster file',
    isClusterFile: true,
    sourceTexts,
    sourceFiles: filesOfCluster(path, [...sources.keys()]),
    hosts: hostsOf(cluster, racks),
    assumptions: describeAssumptions(assumed),
    assumed,
    guesses: [],
    pods: new Map(),
    saveCommands: [],
    cluster,
    patch: (edits) => patchCluster(cluster, sources, edits),
  };
}

/** @throws QuorateError assess/no-daemons, services/unsupported */
export function requireDaemons({ path, cluster }: UserCluster): void {
  rejectCommands(cluster.model, '`quorate assess` or `quorate rehearse`');
  if (!cluster.model.hosts.some(({ roles }) => roles.length > 0))
    throw new QuorateError('assess/no-daemons', { path });
}

/** Lists the daemons whose hosts are guessed, as `NameNode on m1`. */
export function guessedDaemons(hosts: readonly ImportedHost[]): string[] {
  return hosts.flatMap(({ name, daemons }) =>
    daemons.flatMap(({ role, isGuessed }) => (isGuessed ? `${role} on ${name}` : [])),
  );
}

/** The cluster of a cluster file or a scenario. Undefined if the files have problems. */
export function firstValidCluster({ loaded, problems }: LoadedFiles): LoadedCluster | undefined {
  const [first] = loaded;
  if (!first || problems.length > 0) return undefined;
  return 'cluster' in first ? first.cluster : first;
}

/** Lists the files that a cluster file loaded, plus the unread files in the same configuration directories. */
function filesOfCluster(path: string, loadedNames: readonly string[]): SourceFile[] {
  const used = loadedNames.filter((name) => existsSync(name)).map((name) => resolve(name));
  const clusterDirectory = resolve(dirname(path));
  const directories = unique(used.filter((file) => !/\.ya?ml$/.test(file)).map(dirname));
  const siblingFiles = directories
    .filter((directory) => directory !== clusterDirectory)
    .flatMap(
      (directory) => listFilesBelow(directory, { skips: (_, kind) => kind === 'directory' }).files,
    );

  return unique([...used, ...siblingFiles])
    .sort()
    .map((file) => ({
      path: toPosixPath(relative(clusterDirectory, file)),
      use: used.includes(file) ? 'used' : 'unread',
    }));
}

/** Reads each host's rack from the cluster's rack tables, falling back to its topology script. */
async function racksOf({ model, registry }: LoadedCluster): Promise<ScriptRacks> {
  const files = model.hosts.flatMap(({ conf }) => Object.values(conf));
  const texts = new Map(files.map(({ name, text }) => [posix.basename(name), text]));
  const rackEntries = registry.plugins.flatMap(
    ({ importing }) => importing?.racks?.(model.hosts[0]!, { texts }) ?? [],
  );
  const topology = findTopology(registry.plugins, model.hosts);
  if (topology?.script && rackEntries.length === 0 && !model.hosts.some(({ rack }) => rack)) {
    const servers = model.hosts.filter(({ roles }) => roles.length > 0);
    return racksOfScript(topology, new Map(files.map(({ path, text }) => [path, text])), servers);
  }

  // Reversed, so that the first entry for a host wins.
  const racks = new Map(
    rackEntries
      .toReversed()
      .map(({ name, rack }) => [findNamed(model.hosts, name)?.name ?? name, rack]),
  );
  return { racks, assumptions: [] };
}

function hostsOf({ model }: LoadedCluster, racks: ScriptRacks['racks']): ImportedHost[] {
  return model.hosts.map((host) => {
    const { rack = racks.get(host.name), site } = host;
    const daemons = host.roles.map((role) => ({ role, isGuessed: false }));
    return {
      name: host.name,
      ...(rack && { rack }),
      ...(site && { site }),
      isGuessed: false,
      daemons,
    };
  });
}
