/** How Kubernetes replaces the pods of a workload: address, name in DNS, order and probes. */

import { compact } from '../../../core/base/util/lists.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import type { Pod, Readiness, Workload } from '../pods.ts';
import type { PluginCatalog } from '../systems.ts';
import { type ContainerSpec, mainDaemon } from './container.ts';
import { isEphemeralVolume, nameOf, namespaceOf } from './kubernetes-pod.ts';
import { adaptProbeCommand, argvToShellLine } from './probe-command.ts';

const DEFAULT_PERIOD_SECONDS = 10;
const DEFAULT_FAILURE_THRESHOLD = 3;
const DEFAULT_GRACE_SECONDS = 30;

/**
 * @param selecting the Services that select this pod
 * @param words all words in the configuration files
 */
export function readPod(
  name: string,
  { owner, specs }: { readonly owner: DocumentNode; readonly specs: readonly ContainerSpec[] },
  selecting: readonly DocumentNode[],
  words: ReadonlySet<string>,
  systems: PluginCatalog,
): Pod {
  const kind = owner.get('kind').text;
  const spec = kind === 'Pod' ? owner.get('spec') : owner.get('spec', 'template', 'spec');
  const { hasOnlyClusterIp, resolvesWhenReady } = howPodIsReached(name, owner, selecting, words);
  const readiness = readinessOf(name, spec.get('containers').items, specs, systems);
  const statefulSet = {
    name: nameOf(owner),
    ordinal: Number(name.split('-').at(-1)),
    firstOrdinal: firstOrdinalOf(owner),
    minReadyMs: millisOf(owner.get('spec', 'minReadySeconds'), 0),
  };

  const policy = spec.get('restartPolicy').text;
  const restart = {
    when: policy === 'OnFailure' ? 'on-failure' : 'always',
    roles: compact(specs.map((container) => mainDaemon(container, systems))),
  } as const;

  return {
    kind: 'pod',
    keepsAddress: spec.get('hostNetwork').text === 'true' || hasOnlyClusterIp,
    resolvesWhenReady,
    isEphemeral:
      owner.get('spec', 'volumeClaimTemplates').items.length === 0 &&
      spec.get('volumes').items.every(isEphemeralVolume),
    workload: {
      ...updateOf(owner, spec),
      probes: spec
        .get('containers')
        .items.flatMap((container, at) => killingProbes(name, container, specs[at]!, systems)),
    },
    ...(kind === 'StatefulSet' && { statefulSet }),
    ...(readiness && { readiness }),
    ...(policy !== 'Never' && { restart }),
  };
}

/** If the files reach a pod only through a Service's cluster IP, its peers see no new address when it is replaced. */
function howPodIsReached(
  name: string,
  owner: DocumentNode,
  selecting: readonly DocumentNode[],
  words: ReadonlySet<string>,
): { hasOnlyClusterIp: boolean; resolvesWhenReady: boolean } {
  // A Kubernetes Service is used if the files name it, or if they name a pod whose StatefulSet has it as `serviceName`.
  const isUsed = (service: string) =>
    words.has(service) || (words.has(name) && service === owner.get('spec', 'serviceName').text);
  const services = selecting.filter((service) => isUsed(nameOf(service)));
  const headless = services.filter((service) => service.get('spec', 'clusterIP').text === 'None');
  const isNamedItself = words.has(name) && !services.some((service) => nameOf(service) === name);

  return {
    hasOnlyClusterIp: services.length > 0 && headless.length === 0 && !isNamedItself,
    resolvesWhenReady: headless.length > 0 && !headless.some(publishesUnready),
  };
}

export function firstOrdinalOf(statefulSet: DocumentNode): number {
  return Number(statefulSet.get('spec', 'ordinals', 'start').text) || 0;
}

function updateOf(owner: DocumentNode, spec: DocumentNode): Omit<Workload, 'probes'> {
  const kind = owner.get('kind').text ?? '';
  const strategy = owner.get('spec', kind === 'Deployment' ? 'strategy' : 'updateStrategy');
  const type = strategy.get('type').text ?? 'RollingUpdate';
  const overridesDefault = (field: string, defaultValue: string) =>
    type === 'RollingUpdate' &&
    (strategy.get('rollingUpdate', field).text ?? defaultValue) !== defaultValue;
  const hasOneReplica = (owner.get('spec', 'replicas').text ?? '1') === '1';
  const hasPreStopHook = spec
    .get('containers')
    .items.some((container) => container.get('lifecycle', 'preStop').exists);
  const replacesPods = ['StatefulSet', 'DaemonSet', 'Deployment'].includes(kind);

  return {
    kind,
    name: nameOf(owner),
    namespace: namespaceOf(owner),
    isRolledOut: replacesPods && type !== 'OnDelete',
    graceMs: millisOf(spec.get('terminationGracePeriodSeconds'), DEFAULT_GRACE_SECONDS),
    unfollowed: compact([
      !replacesPods && 'does not replace its pods when the manifest changes',
      overridesDefault('partition', '0') &&
        'has a `partition`, so its lower pods keep their old version',
      overridesDefault('maxUnavailable', '1') &&
        'has a `maxUnavailable`, so several pods may stop at once',
      kind === 'DaemonSet' &&
        overridesDefault('maxSurge', '0') &&
        'starts a new pod before the old one stops',
      kind === 'DaemonSet' && type === 'OnDelete' && 'has pods whose names are not known',
      kind === 'Deployment' &&
        type !== 'Recreate' &&
        'may start a new pod before the old one stops',
      kind === 'Deployment' &&
        type === 'Recreate' &&
        !hasOneReplica &&
        'stops all its pods at once',
      hasPreStopHook && 'has a `preStop` hook, which is not run',
    ]),
  };
}

/** The probes whose failure kills a container. The liveness probe begins once the start-up probe has passed. */
function killingProbes(
  host: string,
  container: DocumentNode,
  spec: ContainerSpec,
  systems: PluginCatalog,
): Workload['probes'] {
  let limitMs = 0;
  return ['startupProbe', 'livenessProbe'].flatMap((name) => {
    const probe = container.get(name);
    if (!probe.exists) return [];

    const failures = Number(probe.get('failureThreshold').text) || DEFAULT_FAILURE_THRESHOLD;
    const periodMs = millisOf(probe.get('periodSeconds'), DEFAULT_PERIOD_SECONDS);
    // The first attempt follows the initial delay, so the fatal one is `failures - 1` periods later. The sum carries
    // over, so that the liveness limit includes the startup limit.
    limitMs += millisOf(probe.get('initialDelaySeconds'), 0) + (failures - 1) * periodMs;
    return { name, command: commandOf(host, probe, container, spec, systems).command, limitMs };
  });
}

function commandOf(
  host: string,
  probe: DocumentNode,
  container: DocumentNode,
  spec: ContainerSpec,
  systems: PluginCatalog,
) {
  const argv = probe.get('exec', 'command').texts;
  const request = argv.length > 0 ? undefined : requestOf(host, probe, container);
  const written = request ?? (argv.length > 0 ? argvToShellLine(argv) : 'readinessProbe');
  return { written, command: request ?? adaptProbeCommand(written, spec, systems) };
}

function publishesUnready(service: DocumentNode): boolean {
  const annotation = 'service.alpha.kubernetes.io/tolerate-unready-endpoints';
  return [
    service.get('spec', 'publishNotReadyAddresses'),
    service.get('metadata', 'annotations', annotation),
  ].some(({ text }) => text === 'true');
}

/** Combines the containers' readiness probes into one, since a pod is ready only when all its containers are. */
function readinessOf(
  host: string,
  containers: readonly DocumentNode[],
  specs: readonly ContainerSpec[],
  systems: PluginCatalog,
): Readiness | undefined {
  const probes = containers.flatMap((container, at) => {
    const probe = container.get('readinessProbe');
    return probe.exists ? { probe, ...commandOf(host, probe, container, specs[at]!, systems) } : [];
  });
  if (probes.length === 0) return undefined;

  const joinWithAnd = (texts: readonly string[]) =>
    texts.length === 1 ? texts[0]! : texts.map((text) => `(${text})`).join(' && ');
  const commands = probes.flatMap(({ command }) => command ?? []);
  const longestMs = (field: string, defaultSeconds: number) =>
    Math.max(...probes.map(({ probe }) => millisOf(probe.get(field), defaultSeconds)));

  return {
    written: joinWithAnd(probes.map(({ written }) => written)),
    ...(commands.length === probes.length && { command: joinWithAnd(commands) }),
    initialDelayMs: longestMs('initialDelaySeconds', 0),
    periodMs: longestMs('periodSeconds', DEFAULT_PERIOD_SECONDS) || DEFAULT_PERIOD_SECONDS * 1_000,
  };
}

/** Translates a `tcpSocket` or plain `httpGet` probe to a shell command. */
function requestOf(host: string, probe: DocumentNode, container: DocumentNode): string | undefined {
  const http = probe.get('httpGet');
  const portNameOrNumber = (http.exists ? http : probe.get('tcpSocket')).get('port').text;
  const namedPort = container
    .get('ports')
    .items.find((port) => port.get('name').text === portNameOrNumber);
  const port = Number(
    portNameOrNumber && (namedPort?.get('containerPort').text ?? portNameOrNumber),
  );
  if (!port || http.get('scheme').text === 'HTTPS') return undefined;
  if (!http.exists) return `nc -z ${host} ${port}`;
  const path = (http.get('path').text ?? '').replace(/^\/?/, '/');
  return argvToShellLine(['curl', '-fs', `http://${host}:${port}${path}`]);
}

function millisOf(seconds: DocumentNode, defaultSeconds: number): number {
  return (/^\d+$/.test(seconds.text ?? '') ? Number(seconds.text) : defaultSeconds) * 1_000;
}
