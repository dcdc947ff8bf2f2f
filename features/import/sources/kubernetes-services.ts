/** Models each Kubernetes Service as a DNS name for the pods that it selects. */

import type { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { ConfFile, SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { nameOf, shareNamespace } from './kubernetes-pod.ts';
import { readPod } from './kubernetes-restart.ts';
import { namesInDns, type Workload } from './kubernetes-workload.ts';

/** Completes each host with the names of its Services, and its `pod`. `groups` are the Services with several hosts. */
export function hostsWithServices(
  workloads: readonly Workload[],
  services: readonly DocumentNode[],
  copies: readonly ConfFile[],
  systems: PluginCatalog,
): { machines: SourceHost[]; groups: Map<string, string[]> } {
  const hostsByService = new Map(
    services.map((service) => [
      nameOf(service),
      hostsBehind(followExternalName(service, services), workloads),
    ]),
  );
  const confWords = new Set(copies.flatMap(({ text }) => text.match(/[\w-]+/g) ?? []));

  const machines: SourceHost[] = [];
  for (const workload of workloads) {
    for (const machine of workload.machines) {
      const podServices = services.filter((service) =>
        hostsByService.get(nameOf(service))!.includes(machine.name),
      );
      const pod = readPod(machine.name, workload, podServices, confWords, systems);
      const serviceNames = podServices.flatMap((service) => namesInDns(nameOf(service), service));
      machines.push({ ...machine, pod, aliases: [...(machine.aliases ?? []), ...serviceNames] });
    }
  }

  const groups = new Map([...hostsByService].filter(([, hosts]) => hosts.length > 1));
  return { machines, groups };
}

function followExternalName(
  service: DocumentNode,
  services: readonly DocumentNode[],
): DocumentNode {
  return services.find((target) => nameOf(target) === externalName(service)) ?? service;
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
export function checkPorts(
  input: ImportInput,
  service: DocumentNode,
  copies: readonly ConfFile[],
): void {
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
