/** Turns one Kubernetes workload into hosts and their files. Its manifest is called the "owner" of its pods. */

import type { DocumentNode } from '../../source-files/document.ts';
import { replicaNames } from '../../source-files/host-names.ts';
import { DEFAULT_GROUP_SIZE } from '../hosts.ts';
import { type ConfFile, lastOfEachName, type SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import {
  type ContainerSpec,
  containerFiles,
  containerStartContext,
  detectContainerDaemons,
  hasExplicitCommand,
} from './container.ts';
import { type Manifests, objectsOfKind } from './kubernetes-manifests.ts';
import { type MissingConfigMapOrSecret, nameOf, namespaceOf, PodReader } from './kubernetes-pod.ts';
import { firstOrdinalOf } from './kubernetes-restart.ts';

/** A StatefulSet, Deployment or similar, with its pods. */
export interface Workload {
  readonly owner: DocumentNode;
  readonly labels: DocumentNode;
  readonly specs: readonly ContainerSpec[];
  readonly machines: readonly SourceHost[];
  readonly copies: readonly ConfFile[];
  readonly missing: readonly MissingConfigMapOrSecret[];
  /** True if its files are built on those next to the manifests, in place of a missing ConfigMap. */
  readonly hasStandIns: boolean;
  readonly addresses: readonly { name: string; address: string }[];
}

/** Replicas that have the same containers. */
interface Replicas {
  readonly hosts: readonly string[];
  readonly pod: PodReader;
}

type ContainerDaemons = ReturnType<typeof detectContainerDaemons>;

/** @param readStandIns reads the configuration files next to the manifests */
export function workloadOf(
  owner: DocumentNode,
  manifests: Manifests,
  systems: PluginCatalog,
  readStandIns: () => readonly ConfFile[],
): Workload {
  const template = podTemplateOf(owner);
  const names = podNames(owner, template.get('spec'), manifests);
  const stores = objectsOfKind(manifests, 'ConfigMap', 'Secret');
  const podNamed = (name = '') => new PodReader(systems, stores, owner, template, name);

  const firstPod = podNamed(names[0]);
  const { specs, missing } = firstPod;
  const replicas: Replicas[] = firstPod.usesOwnName
    ? names.map((name) => ({ hosts: [name], pod: podNamed(name) }))
    : [{ hosts: names, pod: firstPod }];

  // Substitute the files next to the manifests for a missing ConfigMap, or the image would seem to use its defaults.
  const standIns = missing.some(isMissingConfiguration) ? readStandIns() : [];
  const daemons = specs.map((container) => detectContainerDaemons(container, systems));

  return {
    owner,
    labels: template.get('metadata', 'labels'),
    specs,
    missing,
    hasStandIns: standIns.some(({ name }) => !isMountedIn(specs, name)),
    machines: machinesOf(owner, replicas, sharedHostFields(owner, specs, daemons), systems),
    copies: replicas.flatMap((group) => filesOfReplicas(group, daemons, standIns, systems)),
    addresses: hostAliasesOf(template.get('spec')),
  };
}

function podTemplateOf(owner: DocumentNode): DocumentNode {
  return owner.get('kind').text === 'Pod' ? owner : owner.get('spec', 'template');
}

function podNames(owner: DocumentNode, pod: DocumentNode, manifests: Manifests): string[] {
  const [kind, name] = [owner.get('kind').text, nameOf(owner)];
  const scaler = objectsOfKind(manifests, 'HorizontalPodAutoscaler').find(
    (other) => other.get('spec', 'scaleTargetRef', 'name').text === name,
  );
  const replicas = Number(owner.get('spec', 'replicas').text ?? 1);
  const minReplicas = Number(scaler?.get('spec', 'minReplicas').text ?? 0);
  const count = kind === 'DaemonSet' ? DEFAULT_GROUP_SIZE : Math.max(replicas, minReplicas);
  if (kind === 'StatefulSet') return replicaNames(name, count, firstOrdinalOf(owner));
  return count === 1 ? [pod.get('hostname').text ?? name] : replicaNames(name, count, 1);
}

export function isMissingConfiguration({
  kind,
  isConfiguration,
}: MissingConfigMapOrSecret): boolean {
  return kind === 'ConfigMap' && isConfiguration;
}

function isMountedIn(specs: readonly ContainerSpec[], fileName: string): boolean {
  return specs.some(({ mounted }) => mounted.some(({ name }) => name === fileName));
}

function sharedHostFields(
  owner: DocumentNode,
  specs: readonly ContainerSpec[],
  daemons: readonly ContainerDaemons[],
): Omit<SourceHost, 'name'> {
  const roles = daemons.flatMap((container) => container.roles);
  const isDaemonSet = owner.get('kind').text === 'DaemonSet';
  const group = nameOf(owner);

  return {
    roles,
    likely: daemons.flatMap(({ likely = [] }) => likely),
    kind: specs[0]?.image ?? '',
    isExact: specs.every(hasExplicitCommand) && roles.length > 0,
    isGuessed: isDaemonSet,
    countFrom: isDaemonSet
      ? { group, supply: `the number of nodes that run \`${group}\`` }
      : undefined,
    hasNodeName: podTemplateOf(owner).get('spec', 'hostNetwork').text === 'true',
  };
}

function machinesOf(
  owner: DocumentNode,
  replicas: readonly Replicas[],
  shared: Omit<SourceHost, 'name'>,
  systems: PluginCatalog,
): SourceHost[] {
  const spec = podTemplateOf(owner).get('spec');
  const node = spec.get('nodeName').text ?? spec.get('nodeSelector', 'kubernetes.io/hostname').text;
  const isSinglePod = replicas.flatMap(({ hosts }) => hosts).length === 1;
  const nodeNames = shared.hasNodeName && node !== undefined && isSinglePod ? [node] : [];

  const subdomain = owner.get('spec', 'serviceName').text ?? spec.get('subdomain').text;
  const domain = subdomain && `${subdomain}.${namespaceOf(owner) ?? 'default'}.svc.cluster.local`;
  const hasDnsRecord =
    subdomain && (owner.get('kind').text === 'StatefulSet' || spec.has('hostname'));

  return replicas.flatMap(({ hosts, pod }) => {
    const start = containerStartContext(pod.specs, systems, domain);
    return hosts.map((name) => {
      const dnsNames = hasDnsRecord ? namesInDns(`${name}.${subdomain}`, owner) : [];
      return { ...shared, name, aliases: [...nodeNames, ...dnsNames], start };
    });
  });
}

/** @param daemons those of each container, in the pod's order */
function filesOfReplicas(
  { hosts, pod }: Replicas,
  daemons: readonly ContainerDaemons[],
  standIns: readonly ConfFile[],
  systems: PluginCatalog,
): ConfFile[] {
  const files = pod.specs.flatMap((container, at) =>
    containerFiles(container, daemons[at]!.roles, systems, standIns),
  );
  // Give precedence to the first container's files, since it is usually the main container.
  return lastOfEachName(files.reverse()).map((copy) => ({ ...copy, hosts }));
}

function hostAliasesOf(podSpec: DocumentNode): Workload['addresses'] {
  return podSpec.get('hostAliases').items.flatMap((line) => {
    const address = line.get('ip').text ?? '';
    return line.get('hostnames').texts.map((name) => ({ name, address }));
  });
}

/** A name, and the longer ones that the search path of a pod completes it to. */
export function namesInDns(name: string, object: DocumentNode): string[] {
  const inNamespace = `${name}.${namespaceOf(object) ?? 'default'}`;
  return [name, inNamespace, `${inNamespace}.svc`, `${inNamespace}.svc.cluster.local`];
}
