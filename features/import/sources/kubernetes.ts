/**
 * Reads Kubernetes manifests, as from `kubectl get -o yaml` or `helm template`. Each pod is a host.
 *
 * An "owner" is the manifest that defines pods, such as a StatefulSet. A "store" is a ConfigMap or a Secret. Each
 * configuration file comes from the first of these that has its name: the pods' mounts and variables (`mounted`), any
 * other ConfigMap entry (`loose`), or the files next to the manifests (`beside`).
 */

import { basename, dirname, sep } from 'node:path';
import { compact, unique } from '../../../core/base/util/lists.ts';
import {
  type Assumption,
  outside,
  stated,
  weighedAsGuess,
} from '../../../core/plugin/declarations/assumption.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { DEFAULT_GROUP_SIZE } from '../hosts.ts';
import { type ConfFile, mayRunDaemon, type SourceReader } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import {
  computedArgumentsNote,
  containerFiles,
  createEnvironmentKeySetter,
  unreadFileNote,
} from './container.ts';
import { readDirectory } from './directory.ts';
import {
  describeOtherVersions,
  findHelmCharts,
  type Manifests,
  objectsOfKind,
  ownersOf,
  readManifests,
} from './kubernetes-manifests.ts';
import {
  type ConfigMapEntry,
  confFileOfEntry,
  nameOf,
  readStoreEntries,
  shareNamespace,
  storeEntriesToVariables,
} from './kubernetes-pod.ts';
import { checkPorts, hostsWithServices } from './kubernetes-services.ts';
import { isMissingConfiguration, type Workload, workloadOf } from './kubernetes-workload.ts';
import { assume } from './wordings.ts';

/** Matches the kustomization fields that are safe to ignore, since they change no host, file or variable. */
const PLAIN_KUSTOMIZATION =
  /^(apiVersion|kind|metadata|resources|bases|namespace|labels|common\w+)$/;
/** An empty container, for the variables of a ConfigMap that no known pod uses. */
const NO_CONTAINER = { names: [], image: '', command: [], mounted: [], setVariable: () => {} };

export const readKubernetes: SourceReader = (input, systems) => {
  const manifests = readManifests(input, systems);
  const { owners, remarks } = ownersOf(manifests);
  const readStandIns = () => filesBeside(input, systems);
  const workloads = owners.map((owner) => workloadOf(owner, manifests, systems, readStandIns));

  const configMaps = visibleConfigMaps(manifests, owners);
  const copies = filesInManifests(workloads, configMaps, systems);
  if (copies.length === 0 && !workloads.some(startsDaemon)) return undefined;

  const beside = filesBeside(input, systems, copies);
  const daemonWorkloads = workloads.filter(mayHaveDaemon);
  const services = objectsOfKind(manifests, 'Service');

  checkKustomizations(input);
  const missingStores = checkMissingStores(input, daemonWorkloads, beside);
  for (const service of services) checkPorts(input, service, copies);

  const { machines, groups } = hostsWithServices(workloads, services, copies, systems);
  const specs = workloads.flatMap((workload) => workload.specs);
  const daemonOwners = daemonWorkloads.map(({ owner }) => owner);
  const fileNames = manifests.paths.map((path) => input.nameOf(path));
  const usedObjects = [...owners, ...objectsOfKind(manifests, 'ConfigMap', 'Secret', 'Service')];

  return {
    source: `the Kubernetes manifests in ${formatList(fileNames, 'and', 4)}`,
    documents: usedObjects.map(({ file }) => file),
    copies: [...beside, ...copies],
    ...(machines.length > 0 && { machines, isManaged: true }),
    texts: new Map(configMaps.flat().map(({ key, text }) => [key, text])),
    software: specs.map(({ image }) => image),
    groups,
    addresses: workloads.flatMap(({ addresses }) => addresses),
    assumptions: compact<Assumption>([
      ...remarks,
      ...describeOtherVersions(input, manifests, daemonOwners),
      unreadFileNote(specs),
      computedArgumentsNote(specs, systems),
      machines.length > 0 && outside(assume('pods-as-hosts')),
      describeDaemonSets(daemonOwners),
      missingStores,
    ]),
    editNew: (file) => createEnvironmentKeySetter(specs, systems, file),
  };
};

function startsDaemon({ machines: [replica] }: Workload): boolean {
  return replica !== undefined && replica.roles.length > 0;
}

function mayHaveDaemon({ machines: [replica], copies }: Workload): boolean {
  return copies.length > 0 || (replica !== undefined && mayRunDaemon(replica));
}

/** The entries of each ConfigMap in the workloads' namespaces, or of every ConfigMap if there is no workload. */
function visibleConfigMaps(
  manifests: Manifests,
  owners: readonly DocumentNode[],
): ConfigMapEntry[][] {
  return objectsOfKind(manifests, 'ConfigMap')
    .filter((store) => owners.length === 0 || owners.some((owner) => shareNamespace(owner, store)))
    .map(readStoreEntries);
}

function filesInManifests(
  workloads: readonly Workload[],
  configMaps: readonly ConfigMapEntry[][],
  systems: PluginCatalog,
): ConfFile[] {
  const mounted = workloads.flatMap(({ copies }) => copies);
  const unread = workloads.flatMap(({ specs }) => specs).flatMap((spec) => spec.unread ?? []);
  const mountedNames = new Set([...mounted, ...unread].map(({ name }) => name));

  const loose = configMaps
    .flatMap((entries) => filesOfConfigMap(entries, systems))
    .filter(({ name }) => !mountedNames.has(name));
  return [...loose, ...mounted];
}

/** An entry can be a file, or a variable from which an image generates one. */
function filesOfConfigMap(entries: readonly ConfigMapEntry[], systems: PluginCatalog): ConfFile[] {
  const variables = new Map(storeEntriesToVariables(entries));
  return [
    ...entries.flatMap((entry) => confFileOfEntry(systems, entry.key, entry)),
    ...containerFiles({ ...NO_CONTAINER, variables }, [], systems),
  ];
}

/** Reads the configuration files next to the manifests, except those of Helm charts and those that are `replaced`. */
function filesBeside(
  input: ImportInput,
  systems: PluginCatalog,
  replaced: readonly ConfFile[] = [],
): readonly ConfFile[] {
  const charts = findHelmCharts(input);
  const paths = input.directoryFiles
    .filter((path) => !charts.some((chart) => path.startsWith(chart + sep)))
    .filter((path) => !replaced.some(({ name }) => name === basename(path)));
  return readDirectory(input, systems, paths).copies;
}

/** Reports a missing ConfigMap with configuration as a problem. Returns an assumption about all missing stores. */
function checkMissingStores(
  input: ImportInput,
  workloads: readonly Workload[],
  beside: readonly ConfFile[],
): Assumption | undefined {
  const missing = workloads.flatMap((workload) => workload.missing);
  if (missing.length === 0) return undefined;

  const names = unique(missing.map(({ name }) => name.text ?? ''));
  const statement = assume('missing-config-map', { names });
  // A ConfigMap is often built from the configuration files next to the manifests.
  const hasFiles = beside.length > 0 || workloads.some(({ hasStandIns }) => hasStandIns);
  if (hasFiles) return stated(statement);

  for (const { name } of missing.filter(isMissingConfiguration))
    input.report('import/missing-config-map', { name: name.text ?? '' }, name.at());

  // A Secret usually has only passwords, but a ConfigMap may have the start script.
  const lacksSettings = missing.some(({ kind }) => kind === 'ConfigMap');
  return lacksSettings ? { ...statement, supply: 'them' } : stated(statement);
}

function describeDaemonSets(owners: readonly DocumentNode[]): Assumption | undefined {
  const workloads = owners.filter((owner) => owner.get('kind').text === 'DaemonSet').map(nameOf);
  if (workloads.length === 0) return undefined;
  return weighedAsGuess(assume('daemon-set-size', { workloads, count: DEFAULT_GROUP_SIZE }));
}

function checkKustomizations(input: ImportInput): void {
  for (const path of input.file ? [] : input.candidates(/^kustomization\.ya?ml$/)) {
    const fields = DocumentNode.allIn(input, path, false).flatMap(({ entries }) => entries);
    const [field, value] = fields.find(([key]) => !PLAIN_KUSTOMIZATION.test(key)) ?? [];
    const folder = input.sources.nameOf(dirname(path));
    if (field && value) input.report('import/kustomization', { field, folder }, value.at());
  }
}

/** Returns the `kind` of the first custom resource that a Kubernetes operator would turn into a supported system. */
export function findCustomResourceKind(
  input: ImportInput,
  systems: PluginCatalog,
): string | undefined {
  const names = systems.withWorkloads.map(({ name }) => name.split('-')[0]);
  const kind = new RegExp(`^kind: *["']?((${names.join('|')})\\w*)`, 'im');
  return input
    .candidates(/\.ya?ml$/)
    .flatMap((path) => kind.exec(input.text(path) ?? '')?.[1] ?? [])[0];
}
