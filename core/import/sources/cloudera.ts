/**
 * What Cloudera Manager writes: the folders of processes on a host, and the JSON of its API, which
 * is a deployment or a template of a cluster. Its files for clients are a plain folder.
 */

import { basename, dirname } from 'node:path';
import { listOf } from '../../plugin/problem.ts';
import { Value } from '../document.ts';
import { hostsOfGroup } from '../hosts.ts';
import {
  type Copy,
  fileCopy,
  keysCopy,
  type Machine,
  type Setting,
  type Source,
} from '../reading.ts';
import type { Systems } from '../systems.ts';
import { readFolder } from './folder.ts';

/** `1546-hdfs-NAMENODE`. The number grows with each start. */
const PROCESS = /^(\d+)-([\w-]+?-[A-Z][A-Za-z_]+)$/;
const CANNOT_PATCH =
  'Cloudera Manager writes these files. Change the key there, if need be in a safety valve.';

/** Each daemon gets only the keys that it needs, so the files of all are joined. */
export const clouderaProcesses: Source = (input, systems) => {
  const known = input.file ? [] : input.paths.filter((path) => systems.files.has(basename(path)));
  const all = known.flatMap((path) => {
    const [, number, daemon] = PROCESS.exec(basename(dirname(path))) ?? [];
    return daemon ? [{ path, daemon, number: Number(number) }] : [];
  });
  if (all.length === 0) return undefined;
  const latest = all.filter(
    (one) => !all.some(({ daemon, number }) => daemon === one.daemon && number > one.number),
  );
  const found = latest
    .flatMap(({ path }) => fileCopy(input, systems, path))
    .sort((a, b) => b.text.length - a.text.length);
  const joined = [...new Set(found.map(({ name }) => name))].map((name): Copy => {
    const [first, ...others] = found.filter((copy) => copy.name === name) as [Copy, ...Copy[]];
    const own = new Set(systems.keysIn(name, first.text).map(({ key }) => key));
    const more = others
      .toReversed()
      .flatMap(({ text }) => systems.keysIn(name, text))
      .filter(({ key }) => !own.has(key));
    if (more.length === 0) return { ...first, edit: () => CANNOT_PATCH };
    const copy = keysCopy(
      systems,
      name,
      new Map(more.map((one) => [one.key, one])),
      () => CANNOT_PATCH,
      first.text,
    );
    const lines = first.text.trimEnd().split('\n').length;
    return {
      ...copy,
      locate: (at) => (at.line < lines ? { ...at, file: input.at(first.path!).file } : undefined),
    };
  });
  const beside = readFolder(
    input,
    systems,
    known.filter(
      (path) =>
        !PROCESS.test(basename(dirname(path))) &&
        !joined.some(({ name }) => name === basename(path)),
    ),
  );
  return {
    source: 'the process folders of Cloudera Manager',
    copies: [...joined, ...beside.copies],
    software: ['Cloudera Manager'],
    assumptions: ['All hosts have the keys of all daemons, each from its latest start.'],
    editNew: () => () => CANNOT_PATCH,
  };
};

export const clouderaExport: Source = (input, systems) => {
  const paths = input
    .candidates(/\.json$/i)
    .filter((path) => /^\s*\{.*"roleConfigGroups"/s.test(input.text(path) ?? ''));
  const [root] = paths.slice(0, 1).flatMap((path) => Value.allIn(input, path, true));
  if (!root) return undefined;
  const [cluster = root, ...others] = root.get('clusters').items;
  const typeOf = (service: Value) =>
    service.get('serviceType').text ?? service.get('type').text ?? '';
  const rolesOf = (service: Value, type = '') =>
    [type, `${typeOf(service)}_${type}`].flatMap((name) => systems.roleCalled(name)).slice(0, 1);
  const all = cluster.get('services').items;
  const services = all.filter((one) =>
    one
      .get('roleConfigGroups')
      .items.some((group) => rolesOf(one, group.get('roleType').text).length > 0),
  );
  const { copies, unknown } = filesOf(
    services,
    systems,
    (service, group) => rolesOf(service, group.get('roleType').text).length > 0,
  );
  const foreign = all.filter((one) => !services.includes(one)).map(typeOf);
  const version = cluster.get('cdhVersion').text ?? cluster.get('fullVersion').text ?? '';
  return {
    source: `the export \`${input.nameOf(root.file)}\` of Cloudera Manager`,
    copies,
    machines: root.get('hostTemplates').exists
      ? ofTemplates(root, services, rolesOf)
      : ofDeployment(root, services, rolesOf),
    software: [`CDH-${version}`],
    isManaged: true,
    assumptions: [
      ...(others.length > 0 ? ['The export has several clusters. This is the first.'] : []),
      ...(foreign.length > 0 ? [`These services are not simulated: ${listOf(foreign)}.`] : []),
      ...(unknown.length > 0
        ? [`Settings of Cloudera Manager that are no keys are not read: ${listOf(unknown)}.`]
        : []),
      "An export has only what was changed. Other keys have Apache's defaults, not Cloudera's; the folders of the processes have all.",
    ],
    editNew: () => () => CANNOT_PATCH,
  };
};

type RolesOf = (service: Value, type: string | undefined) => string[];

function ofDeployment(root: Value, services: readonly Value[], rolesOf: RolesOf): Machine[] {
  const placed = services.flatMap((service) =>
    service.get('roles').items.map((role) => ({
      id: role.get('hostRef', 'hostId').text,
      roles: rolesOf(service, role.get('type').text),
    })),
  );
  return root.get('hosts').items.map((host) => {
    const [id, name = id ?? '', address, rack] = ['hostId', 'hostname', 'ipAddress', 'rackId'].map(
      (key) => host.get(key).text,
    );
    return {
      name,
      address,
      rack,
      roles: placed.filter((one) => one.id === id).flatMap(({ roles }) => roles),
      isExact: true,
    };
  });
}

function ofTemplates(root: Value, services: readonly Value[], rolesOf: RolesOf): Machine[] {
  const groups = new Map(
    services.flatMap((service) =>
      service
        .get('roleConfigGroups')
        .items.map(
          (group) =>
            [group.get('refName').text, rolesOf(service, group.get('roleType').text)] as const,
        ),
    ),
  );
  return root.get('hostTemplates').items.flatMap((template) => {
    const name = template.get('refName').text ?? '';
    const roles = template
      .get('roleConfigGroupsRefNames')
      .texts.flatMap((group) => groups.get(group) ?? []);
    const hosts = root
      .get('instantiator', 'hosts')
      .items.filter((host) => host.get('hostTemplateRefName').text === name);
    const named = hosts.map((host) => ({
      name: host.get('hostName').text ?? '',
      rack: host.get('rackId').text,
      roles,
      isExact: true,
    }));
    // A new template has `<HOST_NAME>` there.
    const isFilled = named.length > 0 && named.every((one) => /^[\w.-]+$/.test(one.name));
    return isFilled ? named : hostsOfGroup(name, template.get('cardinality').text, roles);
  });
}

/** A setting is a key with `_` for its dots and dashes, or a safety valve with properties as XML. */
function filesOf(
  services: readonly Value[],
  systems: Systems,
  isOurs: (service: Value, group: Value) => boolean,
) {
  const bare = (name: string) => name.toLowerCase().replace(/[._-]/g, '');
  const declared = new Map(
    [...systems.files].flatMap(([file, { keys }]) =>
      Object.keys(keys).map((key) => [bare(key), { file, key }] as const),
    ),
  );
  const xmlFile = [...systems.files].find(([, { format }]) => format === 'hadoop-xml')![0];
  const owners = services.flatMap((service) => [
    service,
    ...service.get('roleConfigGroups').items.filter((group) => isOurs(service, group)),
  ]);
  const settings = owners
    .flatMap((owner) => [
      owner.get('serviceConfigs'),
      owner.get('configs'),
      owner.get('config', 'items'),
    ])
    .flatMap(({ items }) => items);
  const files = new Map<string, Map<string, Setting>>();
  const unknown = new Set<string>();
  for (const setting of settings) {
    const [name = '', value] = [setting.get('name').text, setting.get('value').text];
    if (value === undefined || value.includes('{{')) continue;
    const one = declared.get(bare(name)) ?? declared.get(bare(name.replace(/_list$/, '')));
    const inValve = name.endsWith('safety_valve')
      ? systems.keysIn(xmlFile, `<configuration>${value}</configuration>`)
      : [];
    const keys = one
      ? [{ ...one, value }]
      : inValve.map((found) => ({ ...found, file: systems.fileOf(found.key) }));
    if (keys.length === 0) unknown.add(name);
    for (const { file, key, value } of keys) {
      if (file)
        files.set(
          file,
          (files.get(file) ?? new Map()).set(key, { value, at: () => setting.get('value').at() }),
        );
    }
  }
  return {
    copies: [...files].map(([name, keys]) => keysCopy(systems, name, keys, () => CANNOT_PATCH)),
    unknown: [...unknown],
  };
}
