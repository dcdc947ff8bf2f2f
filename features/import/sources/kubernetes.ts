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
import { DocumentNode } from '../document.ts';
import { DEFAULT_GROUP_SIZE, replicaNames } from '../hosts.ts';
import type { ImportInput } from '../input.ts';
import type { ConfFile, SourceHost, SourceReader } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import {
  type ContainerSpec,
  containerFiles,
  containerStartContext,
  createEnvironmentKeySetter,
  detectContainerDaemons,
  hasExplicitCommand,
  unreadFileNote,
} from './container.ts';
import { readDirectory } from './directory.ts';
import {
  confFileOfEntry,
  type MissingConfigMapOrSecret,
  nameOf,
  namespaceOf,
  PodReader,
  readStoreEntries,
  shareNamespace,
  storeEntriesToVariables,
} from './kubernetes-pod.ts';
import { firstOrdinalOf, readPod } from './kubernetes-restart.ts';
import { assume } from './wordings.ts';

const WORKLOADS = [
  'StatefulSet',
  'Deployment',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Pod',
];
const OTHER_KINDS = ['ConfigMap', 'Secret', 'Service', 'HorizontalPodAutoscaler'];
const MANIFEST = new RegExp(`\\bkind"?\\s*:\\s*"?(${[...WORKLOADS, ...OTHER_KINDS].join('|')})\\b`);
/** Matches the kustomization fields that are safe to ignore, since they change no host, file or variable. */
const PLAIN_KUSTOMIZATION =
  /^(apiVersion|kind|metadata|resources|bases|namespace|labels|common\w+)$/;

/** Returns the folders that contain a Helm chart. */
export function findHelmCharts(input: ImportInput): string[] {
  return input.paths.filter((path) => basename(path) === 'Chart.yaml').map((path) => dirname(path));
}

/** Whether a file is a manifest with unrendered Helm actions. */
export function isUnrenderedHelmManifest(text: string): boolean {
  return (
    MANIFEST.test(text) &&
    /\{\{-?\s*(\.Values|\.Release|include |template |if |range )/.test(text) &&
    !/^# Source: /m.test(text)
  );
}

/** A StatefulSet, Deployment or similar, with its pods. */
interface Workload {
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

export const readKubernetes: SourceReader = (input, systems) => {
  const charts = findHelmCharts(input);
  const paths = input.candidates(/\.(ya?ml|json)$/).filter((path) => {
    const text = input.text(path) ?? '';
    const isInChart = charts.some((chart) => path.startsWith(`${chart}${sep}templates${sep}`));
    return MANIFEST.test(text) && !isUnrenderedHelmManifest(text) && !isInChart;
  });

  const isOurs = (path: string) =>
    [...systems.files.keys()].some((name) => input.text(path)!.includes(name));
  const defined = paths
    .flatMap((path) => DocumentNode.allIn(input, path, isOurs(path)))
    .flatMap((value) => (value.get('items').exists ? value.get('items').items : [value]));
  const { objects, otherVersions } = withoutOtherVersions(input, defined);
  const ofKind = (...kinds: readonly string[]) =>
    objects.filter((value) => kinds.includes(value.get('kind').text ?? ''));
  const { owners, remarks } = ownersOf(ofKind);

  const nextTo = input.directoryFiles.filter(
    (path) => !charts.some((chart) => path.startsWith(chart + sep)),
  );
  const inDirectory = () => readDirectory(input, systems, nextTo).copies;
  const workloads = owners.map((owner) => workloadOf(owner, ofKind, systems, inDirectory));
  const ours = workloads.filter(
    ({ machines: [first], copies }) =>
      copies.length > 0 || first?.roles.length || first?.likely?.length,
  );

  const stores = ofKind('ConfigMap')
    .filter((store) => owners.length === 0 || owners.some((owner) => shareNamespace(owner, store)))
    .map(readStoreEntries);
  const mounted = workloads.flatMap(({ copies }) => copies);

  const specs = workloads.flatMap((workload) => workload.specs);
  const used = [...mounted, ...specs.flatMap(({ unread = [] }) => unread)];
  const loose = stores
    .flatMap((entries) => [
      ...entries.flatMap((entry) => confFileOfEntry(systems, entry.key, entry)),
      ...containerFiles(
        { ...NO_CONTAINER, variables: new Map(storeEntriesToVariables(entries)) },
        [],
        systems,
      ),
    ])
    .filter(({ name }) => !used.some((file) => file.name === name));
  const copies = [...loose, ...mounted];
  if (copies.length === 0 && !ours.some(({ machines }) => machines[0]?.roles.length))
    return undefined;

  const otherPaths = nextTo.filter((path) => !copies.some(({ name }) => name === basename(path)));
  const beside = readDirectory(input, systems, otherPaths);
  checkKustomizations(input);

  const missing = ours.flatMap((workload) => workload.missing);
  // Ignore a missing ConfigMap if configuration files are next to the manifests, since it is often built from them.
  const hasFiles = beside.copies.length > 0 || ours.some(({ hasStandIns }) => hasStandIns);
  for (const { name } of hasFiles ? [] : missing.filter(isMissingConfiguration))
    input.report('import/missing-config-map', { name: name.text ?? '' }, name.at());

  const allServices = ofKind('Service');
  for (const service of allServices) checkPorts(input, service, copies);

  const target = (service: DocumentNode) =>
    allServices.find((other) => nameOf(other) === externalName(service)) ?? service;
  const groups = new Map(
    allServices.map((value) => [nameOf(value), hostsBehind(target(value), workloads)]),
  );

  const words = new Set(copies.flatMap(({ text }) => text.match(/[\w-]+/g) ?? []));
  const machines = workloads.flatMap((workload) =>
    workload.machines.map((machine) => {
      const services = allServices.filter((service) =>
        groups.get(nameOf(service))!.includes(machine.name),
      );
      const pod = readPod(machine.name, workload, services, words, systems);
      const names = services.flatMap((service) => namesInDns(nameOf(service), service));
      return { ...machine, pod, aliases: [...(machine.aliases ?? []), ...names] };
    }),
  );

  const everywhere = ours
    .filter(({ owner }) => owner.get('kind').text === 'DaemonSet')
    .map(({ owner }) => nameOf(owner));
  const absent = [...new Set(missing.map(({ name }) => name.text ?? ''))];
  const lacking = assume('missing-config-map', { names: absent });

  // A Secret usually has only passwords, but a ConfigMap may have the start script.
  const lacksSettings = !hasFiles && missing.some(({ kind }) => kind === 'ConfigMap');
  const files = paths
    .filter((path) => !otherVersions.includes(dirname(path)))
    .map((path) => input.nameOf(path));

  return {
    source: `the Kubernetes manifests in ${formatList(files, 'and', 4)}`,
    documents: [...owners, ...ofKind('ConfigMap', 'Secret', 'Service')].map(({ file }) => file),
    copies: [...beside.copies, ...copies],
    ...(machines.length > 0 && { machines, isManaged: true }),
    texts: new Map(stores.flat().map(({ key, text }) => [key, text])),
    software: specs.map(({ image }) => image),
    groups: new Map([...groups].filter(([, hosts]) => hosts.length > 1)),
    addresses: workloads.flatMap(({ addresses }) => addresses),
    assumptions: compact<Assumption>([
      ...remarks,
      otherVersions.length > 0 &&
        outside(
          assume('other-manifests', {
            directories: otherVersions.map((directory) => input.nameOf(directory)),
          }),
        ),
      ...otherVersions.map((directory) => doubtAboutSubdirectory(input, directory, defined)),
      ...ours.map(({ owner }) => doubtAboutVersion(input, owner, ofKind)),
      unreadFileNote(specs),
      machines.length > 0 && outside(assume('pods-as-hosts')),
      everywhere.length > 0 &&
        weighedAsGuess(
          assume('daemon-set-size', { workloads: everywhere, count: DEFAULT_GROUP_SIZE }),
        ),
      absent.length > 0 && (lacksSettings ? { ...lacking, supply: 'them' } : stated(lacking)),
    ]),
    editNew: (file) => createEnvironmentKeySetter(specs, systems, file),
  };
};

type OfKind = (...kinds: readonly string[]) => DocumentNode[];

/** An empty container, for the variables of a ConfigMap that no known pod uses. */
const NO_CONTAINER = { names: [], image: '', command: [], mounted: [], setVariable: () => {} };

/** Drops a subfolder such as `old/` if it repeats a workload of the folder that the user has named. */
function withoutOtherVersions(input: ImportInput, defined: readonly DocumentNode[]) {
  const workloads = defined.filter((object) => WORKLOADS.includes(object.get('kind').text ?? ''));
  const topLevel = workloads.filter(({ file }) => dirname(file) === input.directory);
  const repeated = workloads.filter((other) =>
    topLevel.some((owner) => isOtherVersion(owner, other)),
  );
  const otherVersions = unique(repeated.map(({ file }) => dirname(file)));
  const objects = defined.filter(({ file }) => !otherVersions.includes(dirname(file)));
  return { objects, otherVersions };
}

const BACKUP_DIRECTORY =
  /(?<![a-z])(old|backups?|bak|before|previous|orig(inal)?|archived?)(?![a-z])/i;

/** Returns an assumption if a skipped subdirectory may be the deployed one: it is neither a backup nor a mere copy. */
function doubtAboutSubdirectory(
  input: ImportInput,
  directory: string,
  defined: readonly DocumentNode[],
): Assumption | undefined {
  if (BACKUP_DIRECTORY.test(input.nameOf(directory))) return undefined;

  const filesIn = (place: string) =>
    unique(defined.map(({ file }) => file)).filter((file) => dirname(file) === place);
  const texts = filesIn(input.directory).map((file) => input.text(file));
  const unread = filesIn(directory).find((file) => !texts.includes(input.text(file)));
  if (unread === undefined) return undefined;

  return {
    ...assume('unread-manifest', { file: input.nameOf(unread) }),
    supply: 'only the manifests that are deployed',
  };
}

/** Returns an assumption if a workload has differing manifests, as in `dev/` and `prod/`. Either may be deployed. */
function doubtAboutVersion(
  input: ImportInput,
  owner: DocumentNode,
  ofKind: OfKind,
): Assumption | undefined {
  const rival = ofKind(...WORKLOADS).find(
    (other) => isOtherVersion(owner, other) && input.text(other.file) !== input.text(owner.file),
  );

  return (
    rival && {
      ...assume('rival-manifest', {
        workload: nameOf(owner),
        file: input.nameOf(owner.file),
        rival: input.nameOf(rival.file),
      }),
      supply: 'only the directory that is deployed',
    }
  );
}

function isOtherVersion(a: DocumentNode, b: DocumentNode): boolean {
  return dirname(a.file) !== dirname(b.file) && nameOf(a) === nameOf(b) && shareNamespace(a, b);
}

/** Finds the Kubernetes workloads. If they repeat across namespaces, reads only the first to keep host names unique. */
function ownersOf(ofKind: OfKind): { owners: DocumentNode[]; remarks: Assumption[] } {
  const hasControllers = ofKind('StatefulSet', 'Deployment', 'DaemonSet').length > 0;
  // An export also lists the Pods and ReplicaSets that controllers created. Skip them, or their pods would count twice.
  const candidates = ofKind(...WORKLOADS).filter(
    (owner) => !hasControllers || !owner.get('metadata', 'ownerReferences').exists,
  );

  // A Map keeps the last entry for a key, so reversing the list keeps the first workload of each name.
  const firsts = new Map(candidates.toReversed().map((owner) => [nameOf(owner), owner]));
  const repeats = candidates.filter((owner) => !shareNamespace(owner, firsts.get(nameOf(owner))!));
  const left = [...new Set(repeats.map((owner) => namespaceOf(owner)!))];
  const kept = candidates.filter((owner) => !left.includes(namespaceOf(owner) ?? ''));
  const owners = [...new Map(kept.map((owner) => [nameOf(owner), owner])).values()];
  const twice = [...new Set(kept.filter((owner) => !owners.includes(owner)).map(nameOf))];
  const remarks = compact([
    left.length > 0 && outside(assume('other-namespaces', { namespaces: left })),
    twice.length > 0 && stated(assume('repeated-workloads', { workloads: twice })),
  ]);
  return { owners, remarks };
}

function podNames(owner: DocumentNode, pod: DocumentNode, ofKind: OfKind): string[] {
  const [kind, name] = [owner.get('kind').text, nameOf(owner)];
  const scaler = ofKind('HorizontalPodAutoscaler').find(
    (other) => other.get('spec', 'scaleTargetRef', 'name').text === name,
  );
  const replicas = Number(owner.get('spec', 'replicas').text ?? 1);
  const minReplicas = Number(scaler?.get('spec', 'minReplicas').text ?? 0);
  const count = kind === 'DaemonSet' ? DEFAULT_GROUP_SIZE : Math.max(replicas, minReplicas);
  if (kind === 'StatefulSet') return replicaNames(name, count, firstOrdinalOf(owner));
  return count === 1 ? [pod.get('hostname').text ?? name] : replicaNames(name, count, 1);
}

function isMissingConfiguration({ kind, isConfiguration }: MissingConfigMapOrSecret): boolean {
  return kind === 'ConfigMap' && isConfiguration;
}

/** @param inDirectory reads the configuration files next to the manifests */
function workloadOf(
  owner: DocumentNode,
  ofKind: OfKind,
  systems: PluginCatalog,
  inDirectory: () => readonly ConfFile[],
): Workload {
  const kind = owner.get('kind').text;
  const template = kind === 'Pod' ? owner : owner.get('spec', 'template');
  const spec = template.get('spec');
  const names = podNames(owner, spec, ofKind);
  const podOf = (name = '') =>
    new PodReader(systems, ofKind('ConfigMap', 'Secret'), owner, template, name);
  const first = podOf(names[0]);

  // Substitute the files next to the manifests for a missing ConfigMap, or the image would seem to use its defaults.
  const standIns = first.missing.some(isMissingConfiguration) ? inDirectory() : [];
  const pods = first.usesOwnName
    ? names.map((name) => ({ hosts: [name], pod: podOf(name) }))
    : [{ hosts: names, pod: first }];
  const daemons = first.specs.map((container) => detectContainerDaemons(container, systems));
  const common = {
    roles: daemons.flatMap(({ roles }) => roles),
    likely: daemons.flatMap(({ likely = [] }) => likely),
    kind: first.specs[0]?.image ?? '',
    isExact: first.specs.every(hasExplicitCommand) && daemons.some(({ roles }) => roles.length > 0),
    isGuessed: kind === 'DaemonSet',
    countFrom:
      kind === 'DaemonSet'
        ? { group: nameOf(owner), supply: `the number of nodes that run \`${nameOf(owner)}\`` }
        : undefined,
    hasNodeName: spec.get('hostNetwork').text === 'true',
  };

  const node = spec.get('nodeName').text ?? spec.get('nodeSelector', 'kubernetes.io/hostname').text;
  const aliases = common.hasNodeName && node !== undefined && names.length === 1 ? [node] : [];
  const subdomain = owner.get('spec', 'serviceName').text ?? spec.get('subdomain').text;

  const inDns = (name: string) =>
    subdomain && (kind === 'StatefulSet' || spec.has('hostname'))
      ? namesInDns(`${name}.${subdomain}`, owner)
      : [];

  const domain = subdomain && `${subdomain}.${namespaceOf(owner) ?? 'default'}.svc.cluster.local`;
  return {
    owner,
    labels: template.get('metadata', 'labels'),
    specs: first.specs,
    missing: first.missing,
    hasStandIns: standIns.some(
      ({ name }) => !first.specs.some(({ mounted }) => mounted.some((copy) => copy.name === name)),
    ),
    machines: pods.flatMap(({ hosts, pod }) => {
      const start = containerStartContext(pod.specs, systems, domain);
      return hosts.map((name) => ({
        ...common,
        name,
        aliases: [...aliases, ...inDns(name)],
        start,
      }));
    }),
    copies: pods.flatMap(({ hosts, pod }) => {
      // Give precedence to the first container's files, since it is usually the main container.
      const all = pod.specs.flatMap((container, at) =>
        containerFiles(container, daemons[at]!.roles, systems, standIns),
      );
      return [...new Map(all.toReversed().map((copy) => [copy.name, { ...copy, hosts }])).values()];
    }),
    addresses: spec
      .get('hostAliases')
      .items.flatMap((line) =>
        line.get('hostnames').texts.map((name) => ({ name, address: line.get('ip').text ?? '' })),
      ),
  };
}

/** A name, and the longer ones that the search path of a pod completes it to. */
function namesInDns(name: string, object: DocumentNode): string[] {
  const inNamespace = `${name}.${namespaceOf(object) ?? 'default'}`;
  return [name, inNamespace, `${inNamespace}.svc`, `${inNamespace}.svc.cluster.local`];
}

function externalName(service: DocumentNode): string | undefined {
  return service.get('spec', 'externalName').text?.split('.')[0];
}

/** The hosts behind a Service. */
function hostsBehind(service: DocumentNode, workloads: readonly Workload[]): string[] {
  const targetName =
    service.get('spec', 'selector', 'statefulset.kubernetes.io/pod-name').text ??
    externalName(service);
  if (targetName !== undefined) return [targetName];
  const selector = service.get('spec', 'selector').entries;
  return workloads
    .filter(({ owner }) => selector.length > 0 && shareNamespace(owner, service))
    .filter(({ labels }) => selector.every(([key, { text }]) => labels.get(key).text === text))
    .flatMap(({ machines }) => machines.map(({ name }) => name));
}

/** Rejects a Kubernetes Service that remaps a port in use, since Quorate models a Service only as a DNS name. */
function checkPorts(input: ImportInput, service: DocumentNode, copies: readonly ConfFile[]): void {
  if (service.get('spec', 'clusterIP').text === 'None') return;
  const name = nameOf(service).replace(/[^\w-]/g, '');
  for (const item of service.get('spec', 'ports').items) {
    const [port, target] = ['port', 'targetPort'].map((key) => Number(item.get(key).text));
    const address = new RegExp(`(?<![\\w.-])${name}(\\.[\\w.-]+)?:${port}\\b`);
    if (target && target !== port && copies.some(({ text }) => address.test(text))) {
      const why = `forwards port ${port}, which the files use, to ${target}`;
      input.reportUnsupported('targetPort', why, item.get('targetPort').at());
    }
  }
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
