/** Builds the pods of an import, each with the data folders of its daemons. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { FileKey, HostPlan } from '../../core/plugin/declarations/define.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { DraftHostFiles } from './draft.ts';
import type { ImportContext } from './layout.ts';
import { type Pod, withFolders } from './pods.ts';
import type { Mount, SourceHost, StartedContainer } from './reading.ts';
import { podFolders } from './volumes.ts';

/** @param plans the simulated hosts. Those that are not in `imported` have a project's corrections. */
export function podsOf(
  context: ImportContext,
  written: DraftHostFiles,
  plans: readonly HostPlan[],
  imported: readonly HostPlan[] = plans,
): Map<string, Pod> {
  const { hosts, reading, systems } = context;
  const importedByName = new Map(imported.map((plan) => [plan.name, plan]));
  // Compose services that share a network namespace are one host.
  const containersByHost = new Map(
    groupBy(reading.machines ?? [], ({ name }) => name).map((machines) => [
      machines[0]!.name,
      machines.flatMap(mainContainers),
    ]),
  );
  const sharedVolumes = findSharedVolumes([...containersByHost.values()]);

  const pods = new Map<string, Pod>();
  for (const plan of plans) {
    const host = hosts.find(plan.name);
    const { pod, name = '' } = host?.machine ?? {};
    if (!host || !pod || plan.roles.length === 0) continue;

    const corrected = correctedKeys(plan, importedByName.get(plan.name) ?? plan);
    const folders = podFolders(
      {
        plan: withKeys({ ...written.of(host), roles: plan.roles }, corrected, plan),
        kind: pod.kind,
        containers: containersByHost.get(name)!,
        placeOf: (property) =>
          property.key in (corrected.get(property.file) ?? {})
            ? undefined
            : (written.placeOf(host, property) ?? placeInBaseFile(name, property, context)),
        // A claim template gives each pod a volume of its own.
        isShared: ({ source }) => pod.kind === 'container' && sharedVolumes.has(source),
      },
      systems,
    );
    pods.set(plan.name, withFolders(pod, folders));
  }
  return pods;
}

/** A file that an image generates from variables keeps no places for the properties of the file that it adds them to. */
function placeInBaseFile(
  host: string,
  { file, key }: FileKey,
  { input, systems, copies }: ImportContext,
): Span | undefined {
  const { origin } =
    copies.findLast(({ name, hosts }) => name === file && hosts?.includes(host)) ?? {};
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
