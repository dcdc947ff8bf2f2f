/**
 * The steps of an import: read the source, let the plugins complete its files, find the hosts, place
 * the daemons, and write a cluster file that the loader accepts.
 */

import { resolve } from 'node:path';
import { compact, unique, uniqueBy } from '../../core/base/util/lists.ts';
import { findNamed } from '../../core/plugin/cluster-plan.ts';
import { type Assumption, outside, stated } from '../../core/plugin/declarations/assumption.ts';
import { runningProducts } from '../../core/plugin/declarations/releases.ts';
import { idOf, statementOf } from '../../core/plugin/declarations/statement.ts';
import type { Files } from '../../core/scenario/load/files.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import type { ImportProblems } from '../source-files/input.ts';
import { ImportInput } from '../source-files/input.ts';
import { reportTooManyHosts } from '../source-files/size.ts';
import { isUrl } from '../source-files/url.ts';
import { withAcceptedValues } from './accepted-values.ts';
import { describeAssumptions } from './assumptions.ts';
import { podsOf } from './container-hosts.ts';
import { NO_CORRECTIONS, placedHosts, withoutCorrected } from './corrections.ts';
import { assumedDisk } from './disks.ts';
import { ImportAborted, type LoadedDraft } from './draft.ts';
import { accountForFiles } from './file-use.ts';
import {
  describeRelease,
  findDistribution,
  unknownReleases,
  versionsByProduct,
} from './find-releases.ts';
import { volumeAssumptions } from './folder-risks.ts';
import { collectGuesses } from './guesses.ts';
import type { DiscoveredHost } from './hosts.ts';
import {
  CLUSTER_FILE,
  type Guess,
  type ImportedCluster,
  type ImportedHost,
  type SourceFile,
} from './imported.ts';
import {
  beginImport,
  completeFiles,
  type ImportContext,
  type ImportedFiles,
  type Layout,
  placeDaemons,
} from './layout.ts';
import { formatAddress, parseAddresses } from './live/address.ts';
import { readRunningCluster, readSavedPages } from './live/running-cluster.ts';
import { isInTexts } from './named-hosts.ts';
import { buildSourcePatch } from './patch.ts';
import { fillInPlaceholders } from './placeholders.ts';
import { readSource } from './read-source.ts';
import type { SourceContents } from './reading.ts';
import { remarksOnEntrypoints, remarksOnReleases } from './remarks.ts';
import { restartPoliciesOf } from './restart-policies.ts';
import { startCommands } from './scripts/project-scripts.ts';
import { withStartScripts } from './scripts/start-scripts.ts';
import { assumptionsAt, isStandIn } from './stand-ins.ts';
import { PluginCatalog } from './systems.ts';
import { withUnstartedSystems } from './unstarted.ts';
import { upgradeSettled } from './upgrade-sentences.ts';
import { assume } from './wordings.ts';
import {
  loadWithExplicitDaemons,
  loadWithImpliedRoles,
  type PlacedCluster,
} from './write-cluster.ts';

export interface ImportOptions {
  /** The folder for the cluster file. Default: the current one. */
  readonly into?: string;
  /** Absolute path -> a text that is read instead of the file. */
  readonly edited?: ReadonlyMap<string, string> | undefined;
  /** A cache of the disk that the caller shares with the import. */
  readonly files?: Files;
  readonly corrections?: Corrections;
  /** The values of `--connect-to`. */
  readonly connectTo?: readonly string[] | undefined;
  /** Told each step for a cluster that is so large that it takes a while. */
  readonly onProgress?: ((step: string) => void) | undefined;
}

/**
 * Reads a folder, a file, or URLs that commas separate, as docs/import.md describes. Writes nothing.
 * @throws QuorateError if the input is invalid and the problem has no source location
 */
export async function importCluster(
  path: string,
  options: ImportOptions = {},
): Promise<ImportedCluster | ImportProblems> {
  const { corrections = NO_CORRECTIONS } = options;
  const imported = await importSource(path, options, corrections.onlyStarted ?? true);
  if ('problems' in imported || corrections.onlyStarted !== undefined) return imported;

  // A project that corrects a daemon which no container starts shows that it runs elsewhere.
  const unmatchedCount = countUnmatched(corrections, imported);
  if (unmatchedCount === 0 || imported.pods.size === 0) return imported;

  const whole = await importSource(path, options, false);
  const isMeant = !('problems' in whole) && countUnmatched(corrections, whole) < unmatchedCount;
  return isMeant ? whole : imported;
}

/** Counts the hosts and configuration files that the corrections name, and the import lacks. */
function countUnmatched({ hosts, confFiles }: Corrections, { plan }: ImportedCluster): number {
  const hasFile = (name: string) => plan.hosts.some(({ conf }) => Object.hasOwn(conf, name));
  const unmatchedHosts = hosts.filter(({ name }) => !findNamed(plan.hosts, name));
  return unmatchedHosts.length + confFiles.filter((name) => !hasFile(name)).length;
}

async function importSource(
  path: string,
  options: ImportOptions,
  onlyStarted: boolean,
): Promise<ImportedCluster | ImportProblems> {
  const addresses = isUrl(path) ? parseAddresses(path) : undefined;
  const location = addresses?.map(formatAddress).join(',') ?? path;
  const input = new ImportInput(location, options.edited, { onlyStarted, files: options.files });
  const systems = await PluginCatalog.load();
  let reading: SourceContents | undefined;
  try {
    const read = addresses
      ? await readRunningCluster(addresses, options.connectTo ?? [], systems)
      : ((await readSavedPages(input, systems)) ?? (await readFiles(input, systems)));
    reading = read && withAcceptedValues(input, systems, read);
    if (reading && input.problems.length === 0) {
      const cluster = await clusterOf(input, systems, reading, options);
      // A file with invalid bytes can be searched, but a run on it would prove nothing about the real one.
      for (const used of cluster.usedPaths) input.readRequired(used);
      if (input.problems.length === 0) return cluster;
    }
  } catch (error) {
    if (error instanceof ImportAborted) return withUnsetVariables(error.result, reading);
    reportTooManyHosts(error, input);
  }

  return { problems: input.problems, sources: input.sources.texts };
}

/** A value is often invalid only because a variable in it is empty, as in a project without its `.env`. */
function withUnsetVariables(result: ImportProblems, reading?: SourceContents): ImportProblems {
  const unset = reading?.assumptions?.find(({ code }) => code === 'unset-variables');
  if (!unset || unset.affects) return result;

  const problems = result.problems.map(({ messages: _, ...problem }) => ({
    ...problem,
    hint: compact([unset.why, problem.hint]).join(' '),
  }));
  return { ...result, problems };
}

async function readFiles(
  input: ImportInput,
  systems: PluginCatalog,
): Promise<SourceContents | undefined> {
  const contents = readSource(input, systems);
  if (!contents) return undefined;

  const started = await withStartScripts(input, systems, contents);
  return fillInPlaceholders(input, systems, withUnstartedSystems(input, systems, started));
}

async function clusterOf(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
  options: ImportOptions,
): Promise<ImportedCluster> {
  const into = resolve(options.into ?? '.');
  const { corrections = NO_CORRECTIONS, onProgress } = options;
  const context = beginImport({ input, systems, reading, into, corrections, onProgress });
  const files = await completeFiles(context);
  const layout = await placeDaemons(context, files);
  const { placed, guesses } = collectAssumptions(context, files, layout);
  const cluster = await writeCluster(context, files, placed);
  const sourceFiles = listSourceFiles(context, layout, cluster);

  return {
    plan: cluster.plan,
    files: cluster.files,
    sourceFiles,
    usedPaths: sourceFiles.flatMap(({ path, use }) =>
      use === 'used' ? resolve(input.directory, path) : [],
    ),
    path: input.path,
    source: reading.source,
    saveCommands: reading.saveCommands ?? [],
    into,
    plugins: context.draft.choice.listed,
    hosts: describeHosts(context, files, layout, cluster),
    pods: podsOf(context, { ...files, ...layout }, cluster.plan.hosts),
    correctedPods: (hosts) => podsOf(context, { ...files, ...layout }, hosts, cluster.plan.hosts),
    client: layout.client,
    assumptions: describeAssumptions(placed.assumed),
    assumed: placed.assumed,
    remarks: [
      ...remarksOnEntrypoints(context, layout.placement),
      ...remarksOnReleases(context, runningSoftware(context, layout).running),
    ],
    guesses,
    sourceTexts: () => input.allTexts(),
    ...sourceLookups(context, cluster),
    patch: (edits) => buildSourcePatch(input, systems, reading, edits),
  };
}

/** The products whose daemons are placed, and those of their releases that the source shows. */
function runningSoftware({ draft, releases }: ImportContext, { placement }: Layout) {
  const roles = placement.hosts.flatMap((host) => [...placement.rolesOf(host).keys()]);
  const running = runningProducts(draft.choice.loaded, roles);
  return { running, releases: releases.filter(({ product }) => running.includes(product)) };
}

function describeSharedArguments(
  { draft: { layers } }: ImportContext,
  { placement }: Layout,
): Assumption[] {
  const hosts = placement.cluster.hosts
    .filter(({ name, roles }) => roles.length > 0 && layers.inheritedArguments(name).length > 0)
    .map(({ name }) => name);
  if (hosts.length === 0) return [];

  const keys = unique(hosts.flatMap((host) => layers.inheritedArguments(host)));
  return [stated(assume('shared-arguments', { keys, hosts }))];
}

/** Adds the restart policies and the disk size, and lists all that is assumed after the user's corrections. */
function collectAssumptions(
  context: ImportContext,
  files: ImportedFiles,
  layout: Layout,
): { placed: PlacedCluster; guesses: Guess[] } {
  const { input, reading, texts, copies, corrections } = context;
  const { choice, layers } = context.draft;
  const { loaded } = choice;
  const { placement, client } = layout;
  const { running, releases } = runningSoftware(context, layout);
  const distribution = findDistribution(reading, texts);
  const drafted = placement.cluster.hosts;
  const pods = podsOf(context, { ...files, placement }, drafted);
  const restarts = restartPoliciesOf(drafted, pods);

  const disk = corrections.hasDiskSize ? undefined : assumedDisk(loaded, drafted);
  const importAssumptions: Assumption[] = [
    ...releases.map(describeRelease).map(stated),
    ...unknownReleases(
      running.filter((product) => !corrections.software[product.name]),
      releases,
      distribution,
    ),
    ...(reading.assumptions ?? []),
    ...copies.flatMap(({ assumption }) => assumption ?? []),
    ...describeSharedArguments(context, layout),
    ...choice.assumptions.map(outside),
    ...files.assumptions,
    ...restarts.assumptions,
    ...volumeAssumptions(pods),
    ...(disk ? [disk.assumption] : []),
    ...layout.assumptions,
  ];
  const remarks = uniqueBy(importAssumptions, idOf).map(({ why }) => why);

  const assumptions = [...importAssumptions, ...layers.assumed];
  const settled = upgradeSettled(corrections.settled, assumptions.map(statementOf));
  const unsettled = layers.assumed.filter((assumption) => !settled.includes(idOf(assumption)));
  const { assumed, guesses } = withoutCorrected(
    assumptions,
    collectGuesses(loaded, placement, unsettled, () => startCommands(input, reading)),
    { ...corrections, settled },
  );

  const placed = {
    placement,
    client,
    remarks,
    software: versionsByProduct(releases),
    distribution: distribution ?? releases.find((release) => release.distribution)?.distribution,
    assumed,
    diskGb: disk?.capacityGb,
    startTimes: reading.startTimes,
    restartPolicies: restarts.policies,
  };
  return { placed, guesses };
}

/**
 * Generates the cluster file in memory, and loads it. If the source lists no hosts, first tries a file that lets the
 * configuration imply the roles. The fallback lists each host's daemons.
 */
async function writeCluster(
  { source, draft, announce }: ImportContext,
  { completed }: ImportedFiles,
  placed: PlacedCluster,
): Promise<LoadedDraft> {
  announce('writing and validating a cluster file for');
  const withImpliedRoles = source.listsHosts
    ? undefined
    : await loadWithImpliedRoles(draft, placed, completed, draft.choice);
  return withImpliedRoles ?? loadWithExplicitDaemons(draft, placed);
}

function listSourceFiles(
  context: ImportContext,
  layout: Layout,
  cluster: LoadedDraft,
): SourceFile[] {
  const { input, systems, reading, texts, copies } = context;
  const { layers } = context.draft;
  const { releases } = runningSoftware(context, layout);
  const used = {
    paths: [
      ...(reading.documents ?? []),
      ...compact(copies.map(({ origin }) => origin)),
      ...layers.mountedPaths,
    ],
    texts: [
      ...cluster.loaded,
      ...texts.asked,
      ...layers.assumedTexts,
      ...layout.racks.usedTexts,
      ...[...texts].filter(([name]) => releases.some(({ file }) => file === name)),
    ],
  };
  return accountForFiles(input, systems, used);
}

function describeHosts(
  { reading, hosts, source, corrections }: ImportContext,
  { written }: ImportedFiles,
  { placement, standIns }: Layout,
  cluster: LoadedDraft,
): ImportedHost[] {
  const names = [
    ...written.named.map(({ name }) => name),
    ...(reading.directories ?? []),
    ...standIns,
  ];

  const named = new Set(names.map((name) => hosts.find(name)));
  const confirmed = placedHosts(corrections);
  const isGuessed = (host: DiscoveredHost) =>
    !confirmed.has(host.name) &&
    (host.machine ? host.machine.isGuessed === true : !named.has(host) && !isInTexts(host, source));

  return cluster.plan.hosts.map(({ name, roles }, at) => {
    // The cluster file keeps the order of `placement.hosts`. The host that was added for clients comes after them.
    const host = placement.hosts[at];
    if (!host) return { name, isGuessed: false, daemons: [] };

    const daemons = roles.map((role) => ({
      role,
      isGuessed: placement.rolesOf(host).get(role)! && !confirmed.has(name),
    }));
    return { name, ...(host.rack && { rack: host.rack }), isGuessed: isGuessed(host), daemons };
  });
}

/** Traces places in the written files back to the source or to an assumption. */
function sourceLookups(
  { reading, draft: { layers } }: ImportContext,
  cluster: LoadedDraft,
): Pick<ImportedCluster, 'placeInSource' | 'isAtStandIn' | 'isComposed'> {
  const clusterLines = cluster.files.get(CLUSTER_FILE)!.split('\n');
  return {
    placeInSource(at) {
      const sourceSpan = layers.locateInSource({ code: '', message: '', at }).at;
      const isDerived = layers.derived.has(sourceSpan.file) && !reading.isPublished;
      return at.file === CLUSTER_FILE || isDerived ? undefined : sourceSpan;
    },
    isAtStandIn: (at) => assumptionsAt(at, clusterLines, layers.assumed).some(isStandIn),
    isComposed: (at) =>
      assumptionsAt(at, clusterLines, layers.assumed).length > 0 ||
      (!reading.isPublished && layers.isComposed(at)),
  };
}
