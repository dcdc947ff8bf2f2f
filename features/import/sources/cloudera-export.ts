/**
 * Reads the JSON of Cloudera Manager's API: a deployment or a cluster template.
 *
 * Settings have three levels, each overriding the one before: the service, a role config group, and a role instance. A
 * "gateway" group holds the clients' settings.
 */

import { compact, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { type Assumption, outside } from '../../../core/plugin/declarations/assumption.ts';
import { DocumentNode } from '../../source-files/document.ts';
import { hostsOfGroup } from '../hosts.ts';
import {
  type ConfFile,
  confFileFromKeys,
  type SourceHost,
  type SourceReader,
  withoutSharedFiles,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { CANNOT_PATCH_CLOUDERA } from './cloudera.ts';
import { Settings } from './cloudera-settings.ts';
import { assume } from './wordings.ts';

/** The settings that roles of one type share. */
interface RoleGroup {
  readonly service: DocumentNode;
  /** The group's entry in the export. It does not exist if only role instances mention the type. */
  readonly node: DocumentNode;
  readonly name: string | undefined;
  readonly type: string;
  /** The group's roles. Empty for a gateway group, which holds client settings. */
  readonly roles: readonly string[];
}

interface RoleInstance {
  readonly role: DocumentNode;
  readonly group: RoleGroup;
}

/** Hosts with the same settings. */
interface HostGroup {
  readonly machines: readonly SourceHost[];
  readonly groups: readonly RoleGroup[];
  /** Role instances that override their group's settings. */
  readonly overrides: readonly DocumentNode[];
}

/** The settings that apply to a host unless one of its own groups replaces them. */
interface ClusterDefaults {
  readonly services: readonly DocumentNode[];
  readonly groups: readonly RoleGroup[];
}

const EXPORT = /^\s*\{.*"(roleConfigGroups|roleTypeConfigs|hostRef)"/s;
const HOST_RANGE = /^(.*)\[(\d{1,4})-(\d{1,4})\](.*)$/;

export const readClouderaExport: SourceReader = (input, systems) => {
  const [path] = input
    .candidates(/\.json$/i)
    .filter((candidate) => EXPORT.test(input.text(candidate) ?? ''));
  const root = path && DocumentNode.allIn(input, path, true)[0];
  if (!root) return undefined;

  const clusters = root.get('clusters').exists ? root.get('clusters').items : [root];
  const cluster =
    clusters.find((candidate) => simulatedServices(candidate, systems).length > 0) ?? root;
  const services = simulatedServices(cluster, systems);
  const groups = services.flatMap((service) => groupsOf(service, systems));
  const hostGroups = root.get('hostTemplates').exists
    ? hostsOfTemplates(root, groups)
    : hostsOfDeployment(root, services, groups);

  const settings = new Settings(root, systems);
  const defaults = { services, groups: defaultGroups(hostGroups, groups) };
  const copies = clusterFiles(hostGroups, defaults, settings, systems);
  const version = cluster.get('cdhVersion').text ?? cluster.get('fullVersion').text ?? '';

  return {
    source: `the export \`${input.nameOf(root.file)}\` of Cloudera Manager`,
    documents: [root.file],
    copies,
    machines: hostGroups.flatMap(({ machines }) => machines),
    software: compact([`CDH-${version}`, cluster.get('version').text]),
    isManaged: true,
    assumptions: compact([
      clusters.length > 1 && outside(assume('several-clusters', { cluster: nameOf(cluster) })),
      leftOutServices(cluster, services),
      ...assumedDefaults(settings),
    ]),
    editNew: () => () => CANNOT_PATCH_CLOUDERA,
  };
};

/** Keeps only the first service of each type, since two would give each key two values. */
function simulatedServices(cluster: DocumentNode, systems: PluginCatalog): DocumentNode[] {
  const withDaemons = cluster
    .get('services')
    .items.filter((service) => groupsOf(service, systems).some(({ roles }) => roles.length > 0));
  return uniqueBy(withDaemons, typeOf);
}

/** For each service and role type: the first group that a host uses, or else the first in the export. */
function defaultGroups(
  hostGroups: readonly HostGroup[],
  groups: readonly RoleGroup[],
): RoleGroup[] {
  const inUse = hostGroups.flatMap((hosts) => hosts.groups);
  return uniqueBy([...inUse, ...groups], serviceAndRoleType);
}

/** The clients' files are shared by all hosts. Hosts with daemons get their own versions where those differ. */
function clusterFiles(
  hostGroups: readonly HostGroup[],
  defaults: ClusterDefaults,
  settings: Settings,
  systems: PluginCatalog,
): ConfFile[] {
  const gateways = defaults.groups.filter(({ roles }) => roles.length === 0);
  const shared = settings.files(settingOwners(gateways, defaults));

  const hostFiles = hostGroups.flatMap(({ machines, groups, overrides }) => {
    const files = settings.files([...settingOwners(groups, defaults), ...overrides]);
    const differing = withoutSharedFiles(withEmptyFiles(files, shared, systems), shared);
    const hosts = machines.map(({ name }) => name);
    return differing.map((copy) => ({ ...copy, hosts }));
  });

  // Without a shared version, a host-specific file would apply to all hosts.
  return [...withEmptyFiles(shared, hostFiles, systems), ...hostFiles];
}

/**
 * The services and groups whose settings a host gets, weakest first. Groups do not inherit from each other, so a host's
 * group replaces the default group of the same type.
 */
function settingOwners(assigned: readonly RoleGroup[], defaults: ClusterDefaults): DocumentNode[] {
  const assignedKinds = assigned.map(serviceAndRoleType);
  const unreplaced = defaults.groups.filter(
    (group) => !assignedKinds.includes(serviceAndRoleType(group)),
  );
  return [...defaults.services, ...[...unreplaced, ...assigned].map(({ node }) => node)];
}

/** Adds an empty file for each name that only `expected` has. */
function withEmptyFiles(
  files: readonly ConfFile[],
  expected: readonly ConfFile[],
  systems: PluginCatalog,
): ConfFile[] {
  const emptyFiles = unique(expected.map(({ name }) => name))
    .filter((name) => !files.some((copy) => copy.name === name))
    .map((name) => confFileFromKeys(systems, name, new Map(), () => CANNOT_PATCH_CLOUDERA));
  return [...files, ...emptyFiles];
}

function leftOutServices(
  cluster: DocumentNode,
  simulated: readonly DocumentNode[],
): Assumption | undefined {
  const leftOut = cluster
    .get('services')
    .items.filter((service) => !simulated.some((other) => other.is(service)));
  if (leftOut.length === 0) return undefined;

  const simulatedTypes = simulated.map(typeOf);
  const services = leftOut.map((service) =>
    simulatedTypes.includes(typeOf(service)) ? nameOf(service) : typeOf(service),
  );
  return outside(assume('other-services', { services }));
}

function assumedDefaults({ unread, mismatched }: Settings): Assumption[] {
  const statements = compact([
    unread.size > 0 && assume('unread-cloudera-settings', { settings: [...unread] }),
    mismatched.size > 0 && assume('mismatched-cloudera-settings', { settings: [...mismatched] }),
    assume('cloudera-defaults'),
  ]);
  return statements.map((statement) => ({ ...statement, affects: { verdicts: 'defaults' } }));
}

function typeOf(service: DocumentNode): string {
  return service.get('serviceType').text ?? service.get('type').text ?? '';
}

function nameOf(value: DocumentNode): string {
  return value.get('refName').text ?? value.get('name').text ?? '';
}

function serviceAndRoleType({ service, type }: RoleGroup): string {
  return `${typeOf(service)} ${type}`;
}

/** Returns a service's role config groups, including gateways. Before API v3, each role type had exactly one group. */
function groupsOf(service: DocumentNode, systems: PluginCatalog): RoleGroup[] {
  const groupNodes = [
    ...service.get('roleConfigGroups').items,
    ...service.get('config', 'roleTypeConfigs').items,
  ];
  const declaredGroups = groupNodes.map((node) => ({
    node,
    type: node.get('roleType').text ?? '',
  }));

  // A role type that has instances but no group gets a group without settings.
  const instanceTypes = service.get('roles').items.map((role) => role.get('type').text ?? '');
  const impliedGroups = unique(instanceTypes)
    .filter((type) => !declaredGroups.some((group) => group.type === type))
    .map((type) => ({ node: service.get('roleConfigGroups', type), type }));

  return [...declaredGroups, ...impliedGroups].flatMap(({ node, type }) => {
    const roles = simulatedRoles(service, type, systems);
    if (roles.length === 0 && type !== 'GATEWAY') return [];
    return { service, node, name: nameOf(node), type, roles };
  });
}

/** Returns at most one role. A type such as `SERVER` is also tried with its service, as `ZOOKEEPER_SERVER`. */
function simulatedRoles(service: DocumentNode, type: string, systems: PluginCatalog): string[] {
  const roles = systems.roleNamed(type);
  return roles.length > 0 ? roles : systems.roleNamed(`${typeOf(service)}_${type}`);
}

/** The group that a role instance refers to, or else the first of its type. */
function groupOfInstance(
  role: DocumentNode,
  serviceGroups: readonly RoleGroup[],
): RoleGroup | undefined {
  const candidates = serviceGroups.filter(({ type }) => type === role.get('type').text);
  const groupName = role.get('roleConfigGroupRef', 'roleConfigGroupName').text;
  return candidates.find(({ name }) => name === groupName) ?? candidates[0];
}

function instancesByHostId(
  services: readonly DocumentNode[],
  groups: readonly RoleGroup[],
): Map<string | undefined, RoleInstance[]> {
  const instances = new Map<string | undefined, RoleInstance[]>();
  for (const service of services) {
    const serviceGroups = groups.filter((group) => group.service === service);
    for (const role of service.get('roles').items) {
      const group = groupOfInstance(role, serviceGroups);
      const hostId = role.get('hostRef', 'hostId').text;
      if (!group || role.get('commissionState').text === 'DECOMMISSIONED') continue;
      instances.getOrInsertComputed(hostId, () => []).push({ role, group });
    }
  }

  return instances;
}

function hostsOfDeployment(
  root: DocumentNode,
  services: readonly DocumentNode[],
  groups: readonly RoleGroup[],
): HostGroup[] {
  const byHost = instancesByHostId(services, groups);

  return root.get('hosts').items.map((host) => {
    const id = host.get('hostId').text;
    const name = host.get('hostname').text ?? id ?? '';
    const address = host.get('ipAddress').text;
    const rack = host.get('rackId').text;

    const instances = (byHost.get(id) ?? []).filter(({ group }) => group.roles.length > 0);
    const roles = instances.flatMap(({ group }) => group.roles);

    return {
      machines: [{ name, address, rack, roles, isExact: true }],
      groups: instances.map(({ group }) => group),
      overrides: instances.map(({ role }) => role),
    };
  });
}

function hostsOfTemplates(root: DocumentNode, roleGroups: readonly RoleGroup[]): HostGroup[] {
  return root.get('hostTemplates').items.map((template) => {
    const names = template.get('roleConfigGroupsRefNames').texts;
    const groups = roleGroups.filter(
      ({ name = '', roles }) => names.includes(name) && roles.length > 0,
    );
    const roles = groups.flatMap((group) => group.roles);
    const listedHosts = root
      .get('instantiator', 'hosts')
      .items.filter((host) => host.get('hostTemplateRefName').text === nameOf(template))
      .flatMap((host) => {
        const range = host.get('hostName').text ?? host.get('hostNameRange').text ?? '';
        const rack = host.get('rackId').text;
        return hostsInRange(range).map((name) => ({ name, rack, roles, isExact: true }));
      });

    // A freshly exported template has the placeholder `<HOST_NAME>` instead of host names.
    const hasHostNames =
      listedHosts.length > 0 && listedHosts.every(({ name }) => /^[\w.-]+$/.test(name));
    const machines = hasHostNames
      ? listedHosts
      : hostsOfGroup(nameOf(template), template.get('cardinality').text, roles);
    return { machines, groups, overrides: [] };
  });
}

/** Expands a range such as `w[01-03].example.com` to host names. */
function hostsInRange(range: string): string[] {
  const [, prefix, first = '', last, suffix] = HOST_RANGE.exec(range) ?? [];
  if (last === undefined) return [range];

  const names: string[] = [];
  for (let number = Number(first); number <= Number(last); number++) {
    const digits = String(number).padStart(first.length, '0');
    names.push(`${prefix}${digits}${suffix}`);
  }
  return names;
}
