/** Reads the hosts of one Compose project. Each service is a host, with its own variables and mounted files. */

import { basename, dirname, sep } from 'node:path';
import { compact } from '../../../core/base/util/lists.ts';
import {
  type Assumption,
  outside,
  stated,
  weighedAsGuess,
} from '../../../core/plugin/declarations/assumption.ts';
import type { Statement } from '../../../core/plugin/declarations/statement.ts';
import { replicaNames, validHostName } from '../hosts.ts';
import type { ConfFile, SourceContents, SourceHost } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { ComposeContainer, serviceNamed } from './compose-container.ts';
import { checkFields } from './compose-fields.ts';
import type { ComposeField, ComposeModel } from './compose-model.ts';
import { containerRestartBehaviour } from './compose-restart.ts';
import {
  containerFiles,
  containerStartContext,
  createEnvironmentKeySetter,
  detectContainerDaemons,
  unreadFileNote,
} from './container.ts';
import { readDirectory } from './directory.ts';
import { assume } from './wordings.ts';

/** Variables for accounts, passwords, memory and the time zone, none of which is simulated. */
const HARMLESS_VARIABLE = /(^|_)(TZ|UID|GID|USER|PASSWORD|SECRET|HEAP\w*|MEMORY|REGISTRY)$/;

interface Service {
  readonly name: string;
  readonly field: ComposeField;
  readonly container: ComposeContainer;
  readonly daemons: ReturnType<typeof detectContainerDaemons>;
  /** True if the service uses a variable without a value that may change its daemon. */
  readonly usesUnset: boolean;
}

export function readComposeProject(model: ComposeModel, systems: PluginCatalog): SourceContents {
  const { started, remarks } = startedServices(model, systems);
  const specs = started.map(({ container }) => container.spec);
  const baked = bakedFiles(model, systems, started);
  const files = new Map(
    started.map((service) => {
      const { container, daemons } = service;
      const own = baked.copies.filter(
        ({ hosts }) => hosts?.some((host) => container.spec.names.includes(host)) ?? true,
      );
      const inImage = daemons.isExact ? [] : own.toReversed();
      return [service, containerFiles(container.spec, daemons.roles, systems, inImage)];
    }),
  );

  const written = [...baked.copies, ...[...files.values()].flat()].map(({ text }) => text).join();
  const machines = new Map(
    started.map((service) => [service, machinesOf(model, service, written, systems)]),
  );
  shareHosts(model, machines);

  const copies = started.flatMap((service) => {
    const hosts = machines.get(service)!.map(({ name }) => name);
    return files.get(service)!.map((copy) => ({ ...copy, hosts }));
  });
  const ours = started.filter(hasDaemon);
  const missing = ours.flatMap((service) => checkService(model, service));
  checkNetworks(model, systems, ours, files);

  // Stock images cannot contain the user's files, so ignore an unmounted file if a mounted one has its name.
  const isAllStock = ours.every(({ daemons }) => daemons.isExact);
  const used = baked.copies.filter(
    ({ name }) => !(isAllStock && copies.some((copy) => copy.name === name)),
  );
  const listed = (names: Iterable<string>) => [...new Set(names)];
  const absent = [
    ...missing,
    ...started
      .filter((service) => !hasDaemon(service))
      .flatMap(({ container }) => container.missing.map(({ path }) => path)),
  ];

  const global = ours.filter(({ field }) => isGlobal(field));
  const groups = [...machines].map(
    ([{ name }, own]) => [name, own.map((machine) => machine.name)] as const,
  );

  return {
    source: 'Docker Compose',
    copies: [...used, ...copies],
    machines: [...machines.values()].flat(),
    software: specs.map(({ image }) => image),
    groups: new Map(groups.filter(([, hosts]) => hosts.length > 1)),
    addresses: started.flatMap(({ field }) => extraHosts(field)),
    assumptions: compact<Assumption>([
      ...remarks,
      unreadFileNote(specs),
      used.length > 0 &&
        stated(assume('files-in-images', { files: listed(used.map(({ name }) => name)) })),
      ...(used.length > 0 ? (baked.assumptions ?? []) : []),
      absent.length > 0 &&
        assumeIf(
          missing.length > 0 && used.length === 0,
          assume('missing-service-files', { paths: listed(absent) }),
          'these files',
        ),
      model.unset.size > 0 &&
        assumeIf(
          ours.some(({ usesUnset }) => usesUnset),
          assume('unset-variables', { variables: listed(model.unset) }),
          'their values in `.env`',
        ),
      global.length > 0 &&
        weighedAsGuess(
          assume('global-services', { services: listed(global.map(({ name }) => name)) }),
        ),
    ]),
    editNew: (file) => createEnvironmentKeySetter(specs, systems, file),
  };
}

/** An assumption that affects every verdict if it concerns a daemon, and otherwise none. */
function assumeIf(concernsDaemon: boolean, statement: Statement, supply: string): Assumption {
  return concernsDaemon ? { ...statement, supply } : outside(statement);
}

function hasDaemon({ daemons: { roles, likely = [] }, container }: Service): boolean {
  return roles.length + likely.length + container.spec.mounted.length > 0;
}

/** Returns the services that `COMPOSE_PROFILES` enables, or all services if those include no daemon. */
function startedServices(model: ComposeModel, systems: PluginCatalog) {
  const read = ([name, field]: [string, ComposeField]): Service => {
    // Reading a field adds to `model.unset`. Empty the set meanwhile, to see which variables this service lacks.
    const earlier = [...model.unset];
    model.unset.clear();

    const container = new ComposeContainer(model, systems, field, namesOf(model, name));
    const usesUnset = [...model.unset].some((variable) => !HARMLESS_VARIABLE.test(variable));
    for (const variable of earlier) model.unset.add(variable);

    const daemons = detectContainerDaemons(container.spec, systems);
    return { name, field, container, daemons, usesUnset };
  };

  const isActive = ([, field]: [string, ComposeField]) => {
    const { texts } = field.get('profiles');
    const isNamed = (profile: string) => profile === '*' || texts.includes(profile);
    return texts.length === 0 || model.profiles.some(isNamed);
  };

  const defined = [...model.services].filter(([, field]) => field.isMap);
  const started = defined.filter(isActive).map(read);
  const inactive = defined.filter((service) => !isActive(service));
  if (inactive.length === 0) return { started, remarks: [] };

  const services = inactive.map(([name]) => name);
  return started.some(hasDaemon)
    ? { started, remarks: [outside(assume('inactive-services', { services }))] }
    : {
        started: defined.map(read),
        remarks: [
          {
            ...assume('all-profiles'),
            supply: '`COMPOSE_PROFILES` in `.env`',
          },
        ],
      };
}

function namesOf(model: ComposeModel, name: string): string[] {
  const service = model.services.get(name)!;
  const [host, domain, container] = ['hostname', 'domainname', 'container_name'].map(
    (key) => service.get(key).text,
  );
  const aliases = service.get('networks').entries.flatMap(([, own]) => own.get('aliases').texts);
  const linked = [...model.services.values()]
    .flatMap((other) => [...other.get('links').texts, ...other.get('external_links').texts])
    .map((link) => link.split(':'))
    .flatMap(([target, alias]) => (target === name || target === container ? (alias ?? []) : []));
  const fullName = host && domain && `${host}.${domain}`;
  return [...new Set(compact([name, host, fullName, container, ...aliases, ...linked]))];
}

/** The files of the folder that no service mounts, which are assumed to be built into the images. */
function bakedFiles(
  { input, root }: ComposeModel,
  systems: PluginCatalog,
  all: readonly Service[],
) {
  const specs = all.map(({ container }) => container.spec);
  const mounted = specs.flatMap((spec) => [...spec.mounted, ...(spec.unread ?? [])]);
  const top = dirname(root.definitions.at(-1)?.value.file ?? input.directory) + sep;
  const known = systems.confFilesAmong(input.paths);
  const near = known.filter((path) => path.startsWith(top));

  // A folder with another version of a mounted file is an alternative to the mounted folder, such as `dev` to `prod`.
  const inUse = specs.flatMap((spec) =>
    spec.mounted.flatMap(({ path }) => (path ? dirname(path) : [])),
  );
  const alternatives = known
    .filter((path) => mounted.some(({ name }) => name === systems.declaredName(basename(path))))
    .map((path) => dirname(path))
    .filter((directory) => inUse.length > 0 && !inUse.includes(directory));

  const isStock = all.filter(hasDaemon).every(({ daemons }) => daemons.isExact);
  const rest = (near.length > 0 ? near : known).filter(
    (path) =>
      !mounted.some(
        (copy) => copy.path === path || copy.name === systems.declaredName(basename(path)),
      ) && !(isStock && alternatives.includes(dirname(path))),
  );
  const hosts = specs.flatMap(({ names }) => names);
  return readDirectory(input, systems, rest, hosts);
}

/** @param written the texts of all configuration files */
function machinesOf(
  model: ComposeModel,
  service: Service,
  written: string,
  systems: PluginCatalog,
): SourceHost[] {
  const { field, container, daemons } = service;
  const count = Number(field.get('deploy', 'replicas').text ?? field.get('scale').text ?? 1);
  const [name = '', ...aliases] = container.spec.names.map(validHostName);
  const [address] = field
    .get('networks')
    .entries.flatMap(([, network]) => network.get('ipv4_address').text || []);
  const hasNodeName = networkMode(field).text === 'host';
  const common = {
    ...daemons,
    kind: container.spec.image,
    hasNodeName,
    countFrom: isGlobal(field)
      ? {
          group: service.name,
          supply: `the number of nodes, as \`replicas\` of \`${service.name}\``,
        }
      : undefined,
    pod: containerRestartBehaviour(
      field,
      container.spec,
      hasNodeName || address !== undefined,
      systems,
    ),
    start: containerStartContext([container.spec], systems),
  };

  // The name that Compose generates for a container. Compose v1 joined the parts with `_` instead of `-`.
  const generated = (number: number) =>
    ['-', '_']
      .map((mark) => [model.name, service.name, number].join(mark))
      .filter((alias) => written.includes(alias));

  if (count !== 1) {
    return replicaNames(name, count, 1).map((replica, at) => ({
      ...common,
      name: replica,
      aliases: [name, ...aliases, ...generated(at + 1)],
    }));
  }

  // Prefer an alias without `_`, since Java rejects `_` in a URI's host name.
  const hostName = name.includes('_')
    ? (aliases.find((alias) => !alias.includes('_')) ?? name)
    : name;
  const hostAliases = [name, ...aliases, ...generated(1)].filter((alias) => alias !== hostName);
  return [{ ...common, name: hostName, aliases: hostAliases, address }];
}

function isGlobal(field: ComposeField): boolean {
  return field.get('deploy', 'mode').text === 'global';
}

function networkMode(field: ComposeField): ComposeField {
  return field.get(field.get('net').exists ? 'net' : 'network_mode');
}

/** Returns the service or container whose network namespace this service uses. */
function namespaceOwner(field: ComposeField): string | undefined {
  return /^(?:service|container):(.*)/.exec(networkMode(field).text ?? '')?.[1];
}

/** Merges services that share a network namespace, with another service or with the host, into one host. */
function shareHosts(model: ComposeModel, machines: Map<Service, SourceHost[]>): void {
  const services = [...machines.keys()];
  const onMachine = services.filter(
    (service) => networkMode(service.field).text === 'host' && hasDaemon(service),
  );
  const roles = onMachine.flatMap(({ daemons }) => [
    ...new Set([...daemons.roles, ...(daemons.likely ?? [])]),
  ]);

  // A host runs each role once, so host-network services stay separate hosts if any two share a role.
  const isOneHost = new Set(roles).size === roles.length;
  for (const service of services) {
    const named = namespaceOwner(service.field) ?? '';
    const owner =
      isOneHost && onMachine.includes(service)
        ? onMachine[0]
        : services.find(({ name }) => name === serviceNamed(model, named)?.[0]);
    const [host] = (owner && machines.get(owner)) ?? [];
    const [own] = machines.get(service)!;
    if (!host || !own) continue;
    const aliases = [own.name, ...(own.aliases ?? [])];
    machines.set(service, [{ ...own, name: host.name, aliases }]);
  }
}

/** The lines that `extra_hosts` adds to `/etc/hosts`. */
function extraHosts(service: ComposeField): { name: string; address: string }[] {
  const field = service.get('extra_hosts');
  const lines = [
    ...field.texts,
    ...field.entries.flatMap(([name, { texts }]) => texts.map((text) => `${name}=${text}`)),
  ];
  return lines.flatMap((line) => {
    const [, name, address] = /^([^=:]+)[=:]\s*([\d.]+)$/.exec(line.trim()) ?? [];
    return name && address ? [{ name, address }] : [];
  });
}

/** Reports unsupported fields and missing files. Returns the missing files that may have a substitute in the folder. */
function checkService(model: ComposeModel, { field, container }: Service): string[] {
  const { input } = model;
  checkFields(input, field);

  const mode = networkMode(field);
  const owner = namespaceOwner(field);
  if (mode.text === 'none' || (owner !== undefined && !serviceNamed(model, owner))) {
    const why = `takes the service out of the project's networks`;
    input.reportUnsupported(`network_mode: ${mode.text}`, why, mode.at());
  }

  return container.missing.flatMap(({ field, path, named, isExternal }) => {
    const name = basename(path);
    const hasStandIn = input.paths.some((other) => basename(other) === name) || !name.includes('.');
    if (!isExternal && field !== 'env_file' && hasStandIn) return path;
    const code = isExternal ? 'import/external-file' : 'import/missing-file';
    return input.report(code, { field, path }, named.at()) ?? [];
  });
}

/** Reports services on separate networks. Simulated hosts all reach each other, so the simulation would hide that. */
function checkNetworks(
  { input, root }: ComposeModel,
  systems: PluginCatalog,
  services: readonly Service[],
  files: ReadonlyMap<Service, readonly ConfFile[]>,
): void {
  const networksOf = ({ field }: Service) => {
    const networks = field.get('networks');
    const keys = [...networks.texts, ...networks.entries.map(([key]) => key)];
    return (keys.length > 0 ? keys : ['default']).map((key) => {
      const network = root.get('networks', key);
      return network.get('name').text ?? network.get('external', 'name').text ?? key;
    });
  };

  const attached = services.filter(({ field }) => !networkMode(field).exists);
  for (const service of attached.filter(({ daemons }) => daemons.roles.length > 0)) {
    const apart = attached.filter(
      (other) => !networksOf(other).some((network) => networksOf(service).includes(network)),
    );
    // Check only fully isolated services: shared files also name hosts that this daemon never calls.
    if (apart.length < attached.length - 1 || apart.length === 0) continue;

    const named = systems.hostNamesIn(files.get(service)!);
    const unreachable = apart.find(({ container }) =>
      container.spec.names.some((name) => named.includes(name)),
    );
    const at = service.field.at();
    if (unreachable)
      input.report('import/no-network', { name: service.name, other: unreachable.name }, at);
  }
}
