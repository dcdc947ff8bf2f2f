/**
 * Reads the JSON of Cloudera Manager's API: a deployment or a cluster template.
 *
 * Settings have three levels, each overriding the one before: the service, a role config group, and a role instance. A
 * "gateway" group holds the clients' settings. A "safety valve" is a setting whose value is a raw snippet of a file.
 */

import { compact, groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import { outside } from '../../../core/plugin/declarations/assumption.ts';
import { DocumentNode } from '../document.ts';
import { hostsOfGroup } from '../hosts.ts';
import {
  type ConfFile,
  confFileFromKeys,
  type LocatedValue,
  type SourceHost,
  type SourceReader,
  withoutSharedFiles,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { CANNOT_PATCH_CLOUDERA } from './cloudera.ts';
import { assume } from './wordings.ts';

/** The settings that roles of one type share. */
interface Group {
  readonly service: DocumentNode;
  readonly value: DocumentNode;
  readonly name: string | undefined;
  readonly type: string;
  /** The group's roles. Empty for a gateway group, which holds client settings. */
  readonly roles: readonly string[];
}

/** Hosts with the same settings. */
interface HostGroup {
  readonly machines: readonly SourceHost[];
  readonly groups: readonly Group[];
  /** Role instances that override their group's settings. */
  readonly overrides: readonly DocumentNode[];
}

const OTHER_DEFAULTS = { affects: { verdicts: 'defaults' } } as const;
const EXPORT = /^\s*\{.*"(roleConfigGroups|roleTypeConfigs|hostRef)"/s;

export const readClouderaExport: SourceReader = (input, systems) => {
  const paths = input.candidates(/\.json$/i).filter((path) => EXPORT.test(input.text(path) ?? ''));
  const [root] = paths.slice(0, 1).flatMap((path) => DocumentNode.allIn(input, path, true));
  if (!root) return undefined;
  const clusters = root.get('clusters').exists ? root.get('clusters').items : [root];

  const servicesOf = (cluster: DocumentNode) =>
    cluster
      .get('services')
      .items.filter((service) => groupsOf(service, systems).some(({ roles }) => roles.length > 0));

  const cluster = clusters.find((other) => servicesOf(other).length > 0) ?? root;
  // Keep only the first service of each type, since two would give each key two values.
  const services = uniqueBy(servicesOf(cluster), typeOf);
  const groups = services.flatMap((service) => groupsOf(service, systems));
  const placed = root.get('hostTemplates').exists
    ? ofTemplates(root, groups)
    : ofDeployment(root, services, groups);
  const settings = new Settings(root, systems);
  const used = [...placed.flatMap((hosts) => hosts.groups), ...groups];
  // The default group of each service and role type: the first that a host uses, or else the first in the export.
  const usual = uniqueBy(used, kindOf);

  // Groups do not inherit from each other, so a host's group replaces the default group of the same type.
  const filesOf = (own: readonly Group[], overrides: readonly DocumentNode[]) => {
    const others = usual.filter((group) => !own.map(kindOf).includes(kindOf(group)));
    const groupNodes = [...others, ...own].map(({ value }) => value);
    return settings.files([...services, ...groupNodes, ...overrides]);
  };

  const gateways = usual.filter(({ roles }) => roles.length === 0);
  const shared = filesOf(gateways, []);

  /** Returns an empty file for each file name that only `all` has. */
  const emptyFiles = (all: readonly ConfFile[], some: readonly ConfFile[]) =>
    [...new Set(all.map(({ name }) => name))]
      .filter((name) => !some.some((copy) => copy.name === name))
      .map((name) => confFileFromKeys(systems, name, new Map(), () => CANNOT_PATCH_CLOUDERA));

  const own = placed.flatMap(({ machines, groups, overrides }) => {
    const files = filesOf(groups, overrides);
    const hosts = machines.map(({ name }) => name);
    const differing = withoutSharedFiles([...files, ...emptyFiles(shared, files)], shared);
    return differing.map((copy) => ({ ...copy, hosts }));
  });

  // Add an empty shared version of each host-specific file, which would otherwise apply to all hosts.
  const unshared = emptyFiles(own, shared);
  const foreign = cluster
    .get('services')
    .items.filter((service) => !services.some((other) => other.is(service)))
    .map((service) =>
      services.some((other) => typeOf(other) === typeOf(service))
        ? nameOf(service)
        : typeOf(service),
    );
  const version = ['cdhVersion', 'fullVersion'].flatMap((key) => cluster.get(key).text ?? []);

  return {
    source: `the export \`${input.nameOf(root.file)}\` of Cloudera Manager`,
    documents: [root.file],
    copies: [...shared, ...unshared, ...own],
    machines: placed.flatMap(({ machines }) => machines),
    software: compact([`CDH-${version[0] ?? ''}`, cluster.get('version').text]),
    isManaged: true,
    assumptions: compact([
      clusters.length > 1 && outside(assume('several-clusters', { cluster: nameOf(cluster) })),
      foreign.length > 0 && outside(assume('other-services', { services: foreign })),
      settings.unread.size > 0 && {
        ...assume('unread-cloudera-settings', { settings: [...settings.unread] }),
        ...OTHER_DEFAULTS,
      },
      settings.mismatched.size > 0 && {
        ...assume('mismatched-cloudera-settings', { settings: [...settings.mismatched] }),
        ...OTHER_DEFAULTS,
      },
      {
        ...assume('cloudera-defaults'),
        ...OTHER_DEFAULTS,
      },
    ]),
    editNew: () => () => CANNOT_PATCH_CLOUDERA,
  };
};

function typeOf(service: DocumentNode): string {
  return service.get('serviceType').text ?? service.get('type').text ?? '';
}

function nameOf(value: DocumentNode): string {
  return value.get('refName').text ?? value.get('name').text ?? '';
}

function kindOf({ service, type }: Group): string {
  return `${typeOf(service)} ${type}`;
}

/** Returns a service's role config groups, including gateways. Before API v3, each role type had exactly one group. */
function groupsOf(service: DocumentNode, systems: PluginCatalog): Group[] {
  const written = [
    ...service.get('roleConfigGroups').items,
    ...service.get('config', 'roleTypeConfigs').items,
  ];
  const types = written.map((value) => ({ value, type: value.get('roleType').text ?? '' }));

  const instanceTypes = new Set(
    service.get('roles').items.map((role) => role.get('type').text ?? ''),
  );
  const bare = [...instanceTypes]
    .filter((type) => !types.some((other) => other.type === type))
    .map((type) => ({ value: service.get('roleConfigGroups', type), type }));

  return [...types, ...bare].flatMap(({ value, type }) => {
    const roles = [type, `${typeOf(service)}_${type}`]
      .flatMap((name) => systems.roleNamed(name))
      .slice(0, 1);
    return roles.length > 0 || type === 'GATEWAY'
      ? { service, value, name: nameOf(value), type, roles }
      : [];
  });
}

function ofDeployment(
  root: DocumentNode,
  services: readonly DocumentNode[],
  groups: readonly Group[],
): HostGroup[] {
  const byHost = new Map<string | undefined, { role: DocumentNode; group: Group }[]>();
  for (const service of services) {
    for (const role of service.get('roles').items) {
      const fitting = groups.filter(
        (group) => group.service === service && group.type === role.get('type').text,
      );
      const name = role.get('roleConfigGroupRef', 'roleConfigGroupName').text;
      const group = fitting.find((other) => other.name === name) ?? fitting[0];
      const id = role.get('hostRef', 'hostId').text;
      if (group && role.get('commissionState').text !== 'DECOMMISSIONED')
        byHost.set(id, [...(byHost.get(id) ?? []), { role, group }]);
    }
  }

  return root.get('hosts').items.map((host) => {
    const [id, name = id ?? '', address, rack] = ['hostId', 'hostname', 'ipAddress', 'rackId'].map(
      (key) => host.get(key).text,
    );
    const instances = (byHost.get(id) ?? []).filter(({ group }) => group.roles.length > 0);
    const roles = instances.flatMap(({ group }) => group.roles);

    return {
      machines: [{ name, address, rack, roles, isExact: true }],
      groups: instances.map(({ group }) => group),
      overrides: instances.map(({ role }) => role),
    };
  });
}

function ofTemplates(root: DocumentNode, roleGroups: readonly Group[]): HostGroup[] {
  return root.get('hostTemplates').items.map((template) => {
    const names = template.get('roleConfigGroupsRefNames').texts;
    const groups = roleGroups.filter(
      ({ name = '', roles }) => names.includes(name) && roles.length > 0,
    );
    const roles = groups.flatMap((group) => group.roles);
    const named = root
      .get('instantiator', 'hosts')
      .items.filter((host) => host.get('hostTemplateRefName').text === nameOf(template))
      .flatMap((host) => {
        const range = host.get('hostName').text ?? host.get('hostNameRange').text ?? '';
        const rack = host.get('rackId').text;
        return hostsInRange(range).map((name) => ({ name, rack, roles, isExact: true }));
      });

    // A freshly exported template has the placeholder `<HOST_NAME>` instead of host names.
    const isFilled = named.length > 0 && named.every(({ name }) => /^[\w.-]+$/.test(name));
    const machines = isFilled
      ? named
      : hostsOfGroup(nameOf(template), template.get('cardinality').text, roles);
    return { machines, groups, overrides: [] };
  });
}

/** Expands a range such as `w[01-03].example.com` to host names. */
function hostsInRange(range: string): string[] {
  const [, before, first = '', last, after] = /^(.*)\[(\d{1,4})-(\d{1,4})\](.*)$/.exec(range) ?? [];
  if (last === undefined) return [range];
  return Array.from(
    { length: Number(last) - Number(first) + 1 },
    (_, at) => before + `${Number(first) + at}`.padStart(first.length, '0') + after,
  );
}

interface Key extends LocatedValue {
  readonly file: string;
  readonly key: string;
}

/** Converts Cloudera settings to keys. A setting is a key with `_` for `.` and `-`, or a multi-key "safety valve". */
class Settings {
  readonly unread = new Set<string>();
  /** The settings whose value does not fit the property of the same name. */
  readonly mismatched = new Set<string>();
  readonly #declared: ReadonlyMap<string, { file: string; key: string }>;
  readonly #variables: ReadonlyMap<string | undefined, string | undefined>;
  /** Caches the parsed keys of each service and group, since many hosts share them. */
  readonly #read = new Map<DocumentNode, { plain: Key[]; valves: Key[] }>();

  constructor(
    root: DocumentNode,
    private readonly systems: PluginCatalog,
  ) {
    this.#declared = new Map(
      [...systems.files].flatMap(([file, { keys }]) =>
        Object.keys(keys).map((key) => [normalize(key), { file, key }]),
      ),
    );
    const variables = root.get('instantiator', 'variables').items;
    this.#variables = new Map(
      variables.map((variable) => [variable.get('name').text, variable.get('value').text]),
    );
  }

  /** Builds files from the settings of `owners`. Later owners override earlier ones, and safety valves override all. */
  files(owners: readonly DocumentNode[]): ConfFile[] {
    const read = owners.map((owner) => this.#keysOf(owner));
    const keys = [...read.flatMap(({ plain }) => plain), ...read.flatMap(({ valves }) => valves)];
    return groupBy(keys, ({ file }) => file).map((fileKeys) => {
      const values = new Map(fileKeys.map((entry) => [entry.key, entry]));
      const sorted = new Map([...values].sort(([a], [b]) => (a < b ? -1 : 1)));
      return confFileFromKeys(this.systems, fileKeys[0]!.file, sorted, () => CANNOT_PATCH_CLOUDERA);
    });
  }

  /** Converts a setting to the property of the same name. Drops it as `mismatched` if the value has another type. */
  #asProperty(name: string, setting: Required<Key>): Key[] {
    const { file, key, value, at } = setting;
    // Such a setting is only a port. The plugins fill in the host of each master.
    if (key.endsWith('address') && /^\d+$/.test(value))
      return [{ ...setting, value: `0.0.0.0:${value}` }];
    if (this.systems.accepts(file, key, value, at())) return [setting];
    this.mismatched.add(name);
    return [];
  }

  #keysOf(owner: DocumentNode): { plain: Key[]; valves: Key[] } {
    const cached = this.#read.get(owner);
    if (cached) return cached;

    const keys = { plain: [] as Key[], valves: [] as Key[] };
    const lists = [['serviceConfigs'], ['configs'], ['config', 'items'], ['items']];
    for (const setting of lists.flatMap((path) => owner.get(...path).items)) {
      const name = setting.get('name').text ?? '';
      const value = this.#valueOf(setting);
      const at = () => setting.at();
      const key =
        this.#declared.get(normalize(name)) ??
        this.#declared.get(normalize(name.replace(/_list$/, '')));
      const inValve =
        value !== undefined && name.endsWith('safety_valve') ? this.#inValve(name, value) : [];
      keys.valves.push(...inValve.map((valveKey) => ({ ...valveKey, at })));

      if (key && value !== undefined)
        keys.plain.push(...this.#asProperty(name, { ...key, value, at }));
      else if (inValve.length === 0 && !setting.has('ref')) this.unread.add(name);
    }

    this.#read.set(owner, keys);
    return keys;
  }

  /** Returns the value of a setting, or undefined if it is an unfilled template variable. */
  #valueOf(setting: DocumentNode): string | undefined {
    const variable = setting.get('variable').text;
    const written =
      variable === undefined ? setting.get('value').text : this.#variables.get(variable);
    const value = written?.replace(
      /\{\{([\w-]+)\}\}/g,
      (reference, name) => this.#variables.get(name) ?? reference,
    );
    return value !== undefined && /\{\{|^<[\w ]+>$/.test(value) ? undefined : value;
  }

  /** Parses a safety valve's keys. Each goes to the file that declares it, or else to the file the valve names. */
  #inValve(valve: string, text: string): Key[] {
    const { systems } = this;
    const files = [...systems.files];
    const isXml = text.includes('<property');
    const format = isXml ? 'hadoop-xml' : 'properties';
    const [reader] =
      files.find(
        ([name, file]) =>
          file.format === format && (isXml || valve.startsWith(name.split('.')[0]!)),
      ) ?? [];
    if (reader === undefined || valve.includes('_env_')) return [];

    const named = files.find(([name]) =>
      normalize(valve).includes(normalize(name.replace(/\.\w+$/, ''))),
    )?.[0];

    return systems
      .keysIn(reader, isXml ? `<configuration>${text}</configuration>` : text)
      .flatMap(({ key, value }) => {
        const file = isXml ? (systems.fileOf(key) ?? named) : reader;
        if (file === undefined) this.unread.add(key);
        return file === undefined ? [] : { file, key, value };
      });
  }
}

function normalize(name: string): string {
  return name.toLowerCase().replace(/[._-]/g, '');
}
