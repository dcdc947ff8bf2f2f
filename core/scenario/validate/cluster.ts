/** Builds a cluster after `extends` is resolved. */

import { msg, type Text } from '../../base/errors/message.ts';
import { mapValues, omit } from '../../base/util/records.ts';
import { releaseDifferencesFor } from '../../plugin/declarations/releases.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { readOptions } from '../../plugin/values/options.ts';
import { report } from '../../plugin/values/problem.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { type Options, plainContext } from '../../plugin/values/type.ts';
import { type ReadContext, t, type Values } from '../../plugin/values/types.ts';
import { DEFAULT_TIMING } from '../default-timing.ts';
import { CLUSTER_KEYWORDS } from '../grammar/cluster-words.ts';
import { otherLevelHint } from '../grammar/file-levels.ts';
import { CLUSTER_KEYS } from '../grammar/index.ts';
import { belongsUnder } from '../grammar/step-levels.ts';
import type { ClusterModel } from '../model.ts';
import { diskModelOf, rejectServiceDiskOptions } from './disk.ts';
import { readHosts } from './hosts.ts';
import { rejectSimulatedLinkOptions } from './isolated-network.ts';
import { readSiteLatencies } from './locations.ts';
import { type ClusterSource, planHosts } from './plan-hosts.ts';
import { readSecrets } from './secrets.ts';
import { DISK_OPTIONS, LIMITS_OPTIONS, NETWORK_OPTIONS } from './sections.ts';
import { checkKeys, entryOf, mapAt } from './shape.ts';
import { readAcceptedReleases, readProductVersions } from './software.ts';
import { readRestartPolicies, readSystemd } from './systemd.ts';
import { readUnknowns } from './unknowns.ts';

/** Returns the model, or undefined if there are no hosts. */
export function readCluster(source: ClusterSource): ClusterModel | undefined {
  const { root, registry, reporter } = source;
  checkKeys(
    root,
    CLUSTER_KEYS,
    msg`[cluster] a cluster`,
    reporter,
    (key) =>
      otherLevelHint(key, 'cluster') ??
      (registry.configurationFiles.has(key) ? belongsUnder('conf', key) : sectionHint(key)),
  );

  const readContext = plainContext(reporter);
  const network = readSection('network', NETWORK_OPTIONS, root, readContext);
  const disk = readSection('disk', DISK_OPTIONS, root, readContext);
  const limits = readSection('limits', LIMITS_OPTIONS, root, readContext);
  const startup = readStartup('startup', root, readContext);
  const restartTimes = readStartup('restart-times', root, readContext);

  const uptimeNode = entryOf(root, 'uptime')?.value;
  const uptime = uptimeNode && CLUSTER_KEYWORDS.uptime.takes.read(uptimeNode, readContext);
  const inheritedNode = entryOf(root, 'inherit-env')?.value;
  const inheritedVariables =
    inheritedNode && CLUSTER_KEYWORDS['inherit-env'].takes.read(inheritedNode, readContext);
  const secrets = readSecrets(root, source.sources, readContext);
  const assumed = readUnknowns(root, readContext);
  const epochMs = readClock(root, readContext);
  const hosts = readHosts(root, registry, reporter);
  const software = readProductVersions(root, registry, reporter);
  const acceptedReleases = readAcceptedReleases(root, registry, reporter);
  const distributionNode = entryOf(root, 'distribution')?.value;
  const distribution = distributionNode && t.text().read(distributionNode, readContext);
  const isDistribution = Boolean(distribution);
  const release = software && {
    release: releaseDifferencesFor(registry.plugins, software, undefined, isDistribution),
  };
  const { plans, essentialKeys, wiredKeys } = planHosts(hosts, { ...source, ...release });

  checkOnlyStarted(root, readContext);
  checkNeedsCompose(root, readContext);
  const accounts = readServiceAccounts(root, readContext);
  const absent = readAbsentPrograms(root, readContext);
  const planned = plans.map((host) => ({ ...host, ...release, ...accounts, ...absent }));
  const systemd = readSystemd(root, planned, readContext);
  const restartPolicies = readRestartPolicies(root, planned, readContext);
  const nameEntry = entryOf(root, 'name');
  const name = nameEntry?.value.kind === 'scalar' ? nameEntry.value.text : source.fallbackName;
  if (hosts.length === 0 || !network || !disk || !limits) return undefined;

  const hasRealProgram = source.programs.some(({ command }) => command !== undefined);
  const isNetworkIsolated = network.isolated ?? hasRealProgram;
  if (isNetworkIsolated) rejectSimulatedLinkOptions(root, reporter);
  if (disk.isolated === false || !hasRealProgram) rejectServiceDiskOptions(root, reporter);
  const siteLatencies = readSiteLatencies(root, network, planned, reporter);

  return {
    name,
    file: source.file,
    hosts: planned,
    ...(essentialKeys.length > 0 && { essentialKeys }),
    ...(wiredKeys.length > 0 && { wiredKeys }),
    plugins: source.plugins,
    ...(source.programs.length > 0 && { programs: source.programs }),
    ...(inheritedVariables && { inheritedVariables }),
    ...(secrets.length > 0 && { secrets }),
    ...(software && { software }),
    ...(distribution && { distribution }),
    ...(acceptedReleases.length > 0 && { acceptedReleases }),
    network: {
      latency: network.latency,
      ...(siteLatencies && { siteLatencies }),
      jitter: network.jitter,
      bytesPerSecond: network.bandwidth,
      unreachable: network.unreachable,
      ...(isNetworkIsolated && { isolated: true }),
    },
    disk: diskModelOf(disk, root, { hasRealProgram }),
    ...systemd,
    ...restartPolicies,
    epochMs,
    startup,
    ...completeRestartTimes({ hosts: planned, startup, restartTimes }, registry),
    ...(uptime && { uptime }),
    ...(assumed.length > 0 && { assumed }),
    limits,
  };
}

/** Adds the defaults. A role under `startup` gets none, since that time applies to its restarts too. */
function completeRestartTimes(
  {
    hosts,
    startup,
    restartTimes: stated,
  }: Pick<ClusterModel, 'hosts' | 'startup' | 'restartTimes'>,
  registry: Registry,
): Pick<ClusterModel, 'restartTimes' | 'defaultRestartTimes'> {
  const statedRoles = Object.keys({ ...startup, ...stated });
  const defaults = omit(DEFAULT_TIMING.restartTimes(hosts, registry), statedRoles);
  const restartTimes = { ...stated, ...defaults };

  return {
    ...(Object.keys(restartTimes).length > 0 && { restartTimes }),
    ...(Object.keys(defaults).length > 0 && { defaultRestartTimes: defaults }),
  };
}

/** The import has used the value already, but reports no mistake in it. */
function checkOnlyStarted(root: MapNode, context: ReadContext): void {
  const node = entryOf(root, 'only-started')?.value;
  if (node) CLUSTER_KEYWORDS['only-started'].takes.read(node, context);
}

function checkNeedsCompose(root: MapNode, context: ReadContext): void {
  if (entryOf(root, 'compose')) return;

  for (const { key, keyAt } of root.entries) {
    if (key === 'services' || key === 'ready-within')
      report(context, 'language/needs', { key, other: '`compose`' }, keyAt);
  }
}

function readServiceAccounts(root: MapNode, context: ReadContext): { hasServiceAccounts?: true } {
  const node = entryOf(root, 'service-accounts')?.value;
  const isOn = node && CLUSTER_KEYWORDS['service-accounts'].takes.read(node, context);
  return isOn ? { hasServiceAccounts: true } : {};
}

function readAbsentPrograms(
  root: MapNode,
  context: ReadContext,
): { absentPrograms?: readonly string[] } {
  const node = entryOf(root, 'absent-programs')?.value;
  const paths = node && CLUSTER_KEYWORDS['absent-programs'].takes.read(node, context);
  const absentPrograms = paths?.map((path) => path.slice(path.lastIndexOf('/') + 1));
  return absentPrograms?.length ? { absentPrograms } : {};
}

function readSection<O extends Options>(
  key: string,
  options: O,
  root: MapNode,
  readContext: ReadContext,
): Values<O> | undefined {
  const entry = entryOf(root, key);
  const map = mapAt(root, key, readContext);
  if (entry && !map) return undefined;
  const source = { owner: `\`${key}\``, entries: map?.entries ?? [], at: entry?.keyAt ?? root.at };
  return readOptions(options, source, readContext);
}

function readStartup(key: string, root: MapNode, context: ReadContext): ClusterModel['startup'] {
  const entry = entryOf(root, key);
  const ranges = entry && t.map(t.durationRange()).read(entry.value, context);
  return mapValues(ranges ?? {}, ({ min, max }) => ({ minMs: min / 1000, maxMs: max / 1000 }));
}

const DATE_TIME_ZONE =
  /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)(Z|[+-]\d\d:\d\d)?)?$/;
const DEFAULT_EPOCH_MS = Date.UTC(2025, 0, 1);

/** Parses `clock: 2025-01-01T00:00:00Z` to epoch milliseconds. A time without a zone is UTC. */
function readClock(root: MapNode, readContext: ReadContext): number {
  const entry = entryOf(root, 'clock');
  const text = entry && t.text().read(entry.value, readContext);
  if (!entry || text === undefined) return DEFAULT_EPOCH_MS;

  const [, date = '', time = '00:00:00', zone = 'Z'] = DATE_TIME_ZONE.exec(text) ?? [];
  const ms = date === '' ? Number.NaN : Date.parse(`${date}T${time}${zone}`);
  if (!Number.isNaN(ms)) return ms;
  report(readContext, 'language/bad-date', { text }, entry.value.at);
  return DEFAULT_EPOCH_MS;
}

function sectionHint(key: string): Text | undefined {
  if (Object.hasOwn(NETWORK_OPTIONS, key)) return belongsUnder('network', key);
  return Object.hasOwn(DISK_OPTIONS, key) ? belongsUnder('disk', key) : undefined;
}
