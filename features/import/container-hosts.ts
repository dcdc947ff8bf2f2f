/** Builds the pods of an import, each with the data folders of its daemons. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { FileKey, HostPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { DraftHostFiles } from './draft.ts';
import type { ImportContext } from './layout.ts';
import { findLinks } from './links.ts';
import type { RolePlacer } from './placement.ts';
import { type Pod, withFolders } from './pods.ts';
import type { ConfFile, Mount, SourceHost, StartedContainer } from './reading.ts';
import { startCommands } from './scripts/project-scripts.ts';
import { type ContainerHost, podFolders } from './volumes.ts';

/** @param plans the simulated hosts. Those that are not in `imported` have a project's corrections. */
export function podsOf(
  context: ImportContext,
  { written, placement }: { readonly written: DraftHostFiles; readonly placement: RolePlacer },
  plans: readonly HostPlan[],
  imported: readonly HostPlan[] = plans,
): Map<string, Pod> {
  const { input, hosts, reading, systems } = context;
  if (!reading.machines?.some(({ pod }) => pod)) return new Map();

  const importedByName = new Map(imported.map((plan) => [plan.name, plan]));
  // Compose services that share a network namespace are one host.
  const containersByHost = new Map(
    groupBy(reading.machines, ({ name }) => name).map((machines) => [
      machines[0]!.name,
      machines.flatMap(mainContainers),
    ]),
  );
  const sharedVolumes = findSharedVolumes([...containersByHost.values()]);
  const substitutes = findSubstituteRoles(context, placement);
  const links = startCommands(input, reading).flatMap(findLinks);

  const pods = new Map<string, Pod>();
  for (const plan of plans) {
    const host = hosts.find(plan.name);
    const { pod, name = '' } = host?.machine ?? {};
    if (!host || !pod || plan.roles.length === 0) continue;

    const corrected = correctedKeys(plan, importedByName.get(plan.name) ?? plan);
    const roles = plan.roles.filter((role) => !substitutes.includes(role));
    const isOverridden = ({ file, key }: FileKey) =>
      key in (corrected.get(file) ?? {}) || isSetByContainer(copyOn(name, file, context), key);
    const containerHost: ContainerHost = {
      plan: withKeys({ ...written.of(host), roles }, corrected, plan),
      kind: pod.kind,
      containers: containersByHost.get(name)!,
      links,
      placeOf: (property) =>
        isOverridden(property)
          ? undefined
          : (written.placeOf(host, property) ?? placeInBaseFile(name, property, context)),
      isOverridden,
      isShared: ({ source, isPerPod }) => !isPerPod && sharedVolumes.has(source),
    };
    const hasVolume = containerHost.containers.some(({ mounts }) =>
      mounts.some(({ isPersistent }) => isPersistent),
    );
    pods.set(plan.name, withFolders(pod, podFolders(containerHost, systems), hasVolume));
  }
  return pods;
}

/** The roles of systems that the source has no sign of, such as the HDFS that stands in for a local disk. */
function findSubstituteRoles({ systems, copies }: ImportContext, placement: RolePlacer): string[] {
  const certainRoles = placement.hosts.flatMap((host) => [
    ...(host.machine?.likely ?? []),
    ...[...placement.rolesOf(host)].flatMap(([role, isGuessed]) => (isGuessed ? [] : role)),
  ]);
  const isSubstitute = (plugin: PluginDefinition) =>
    !systems.rolesOf(plugin).some((role) => certainRoles.includes(role)) &&
    !copies.some(({ name }) => systems.fileNamesOf(plugin).includes(name));
  return systems.withWorkloads.filter(isSubstitute).flatMap((plugin) => systems.rolesOf(plugin));
}

function copyOn(host: string, file: string, { copies }: ImportContext): ConfFile | undefined {
  return copies.findLast(({ name, hosts }) => name === file && hosts?.includes(host));
}

function isSetByContainer(copy: ConfFile | undefined, key: string): boolean {
  return [copy?.argumentKeys, copy?.explicitKeys].some((keys) => keys?.includes(key));
}

/** A file that an image generates from variables keeps no places for the properties of the file that it adds them to. */
function placeInBaseFile(
  host: string,
  { file, key }: FileKey,
  context: ImportContext,
): Span | undefined {
  const { input, systems } = context;
  const origin = copyOn(host, file, context)?.origin;
  if (origin === undefined) return undefined;

  const entry = systems
    .keysIn(file, input.text(origin) ?? '')
    .findLast((other) => other.key === key);
  return entry && { ...input.at(origin), line: entry.line };
}

function mainContainers({ start }: SourceHost): StartedContainer[] {
  return start?.containers.filter(({ isInit }) => !isInit) ?? [];
}

function findSharedVolumes(hosts: readonly StartedContainer[][]): Set<Mount['source']> {
  const sources = hosts.flatMap((containers) => [
    ...new Set(containers.flatMap(({ mounts }) => mounts.map(({ source }) => source))),
  ]);
  const repeated = groupBy(sources, String).filter((uses) => uses.length > 1);
  return new Set(repeated.flat());
}

/** File name -> the properties that a project has changed. */
type Corrections = ReadonlyMap<string, Readonly<Record<string, string>>>;

function correctedKeys({ conf }: HostPlan, imported: HostPlan): Corrections {
  const corrected = new Map<string, Record<string, string>>();
  for (const [file, { keys }] of Object.entries(conf)) {
    const importedKeys = imported.conf[file]?.keys ?? {};
    const changed = Object.entries(keys).filter(([key, value]) => value !== importedKeys[key]);
    if (changed.length > 0) corrected.set(file, Object.fromEntries(changed));
  }
  return corrected;
}

function withKeys(host: HostPlan, corrected: Corrections, simulated: HostPlan): HostPlan {
  const conf = { ...host.conf };
  for (const [file, keys] of corrected)
    conf[file] = { ...simulated.conf[file]!, keys: { ...conf[file]?.keys, ...keys } };
  return { ...host, conf };
}
