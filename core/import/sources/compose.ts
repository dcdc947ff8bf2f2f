/** Docker Compose. Each service is a host with its own variables and mounted files. */

import { basename, dirname, resolve, sep } from 'node:path';
import { listOf } from '../../plugin/problem.ts';
import { DISK } from '../../scenario/load/disk-files.ts';
import { Value } from '../document.ts';
import { hostName, replicasOf } from '../hosts.ts';
import type { Input } from '../input.ts';
import {
  type Copy,
  fileCopy,
  type Machine,
  type Reading,
  type Source,
  withKey,
} from '../reading.ts';
import type { Systems } from '../systems.ts';
import {
  type ContainerSpec,
  copiesOf,
  daemonsOf,
  editByVariable,
  NO_RESTARTS,
  type Variable,
} from './container.ts';
import { interpolated, type Lookup, readEnvFile } from './env-file.ts';
import { readFolder } from './folder.ts';

const USUAL = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
const OVERRIDE = /\.override\.ya?ml$/;

export const compose: Source = (input, systems) => {
  const paths = input.candidates(/\.ya?ml$/).filter((path) => hasServices(input.text(path) ?? ''));
  const projects = projectsOf(input, paths).map((files) => {
    const before = input.problems.length;
    const project = new Project(input, systems, files);
    return { files, reading: project.read(), problems: input.problems.splice(before) };
  });
  // The project with the most daemons, if none has the usual name at the top.
  const weight = ({ files, reading }: (typeof projects)[number]) => {
    const daemons =
      (reading.machines ?? []).filter(({ roles, likely = [] }) => roles.length + likely.length > 0)
        .length + new Set(reading.copies.flatMap(({ hosts = [] }) => hosts)).size;
    const isUsual = USUAL.includes(input.nameOf(files[0]!));
    return daemons > 0 && isUsual ? Number.MAX_SAFE_INTEGER : daemons;
  };
  const named = new Set(
    systems
      .namedBy(systems.sketch(projects[0]?.reading.copies ?? []))
      .map(({ name }) => name.toLowerCase()),
  );
  const isNamed = ({ machines = [] }: Reading) =>
    machines.some(({ name, aliases = [] }) =>
      [name, ...aliases].some((one) => named.has(one.toLowerCase())),
    );
  const ours = projects.filter(
    (one) =>
      weight(one) > 0 ||
      isNamed(one.reading) ||
      (one.problems.length > 0 && one.reading.machines?.length === 0),
  );
  const [best, ...others] = ours.sort((a, b) => weight(b) - weight(a));
  if (!best) return undefined;
  const parts = [best];
  for (const one of others)
    if (parts.every((part) => belongTogether(part, one, systems))) parts.push(one);
  input.problems.push(...parts.flatMap(({ problems }) => problems));
  const namesOf = (some: typeof parts) =>
    listOf(some.flatMap(({ files }) => files).map((path) => input.nameOf(path)));
  const left = others.filter((one) => !parts.includes(one));
  const readings = parts.map(({ reading }) => reading);
  return {
    ...best.reading,
    source: `the Compose ${parts.flatMap(({ files }) => files).length > 1 ? 'files' : 'file'} ${namesOf(parts)}`,
    copies: readings.flatMap(({ copies }) => copies),
    machines: readings.flatMap(({ machines = [] }) => machines),
    software: readings.flatMap(({ software = [] }) => software),
    assumptions: [
      ...(left.length > 0
        ? [`These Compose files are not read: ${namesOf(left)}. Name one to read it instead.`]
        : []),
      ...readings.flatMap(({ assumptions = [] }) => assumptions),
    ],
  };
};

/** At the top, which a file may indent as a whole. */
function hasServices(text: string): boolean {
  const [, indent = ''] = /^( *)[^\s#-]/m.exec(text) ?? [];
  return new RegExp(`^${indent}(\\{.*)?["']?services["']?\\s*:`, 'm').test(text);
}

interface Read {
  readonly files: readonly string[];
  readonly reading: Reading;
}

/** Projects in different folders are one cluster if one uses hosts of the other, or each is for one host. */
function belongTogether(a: Read, b: Read, systems: Systems): boolean {
  const hostsOf = ({ reading }: Read) =>
    (reading.machines ?? []).flatMap(({ name, aliases = [] }) => [name, ...aliases]);
  const folderOf = ({ files }: Read) => dirname(files[0]!);
  if (folderOf(a) === folderOf(b) || hostsOf(a).some((name) => hostsOf(b).includes(name)))
    return false;
  const uses = (one: Read, other: Read) =>
    systems
      .namedBy(systems.sketch(one.reading.copies))
      .some(({ name }) => hostsOf(other).includes(name));
  const stem = (one: Read) => folderOf(one).replace(/\d+$/, '');
  return uses(a, b) || uses(b, a) || stem(a) === stem(b);
}

/** A file with its override. Files of one folder with other names and different services are one project. */
function projectsOf(input: Input, paths: readonly string[]): string[][] {
  const namesIn = (path: string) =>
    Value.allIn(input, path, false).flatMap((root) =>
      root.get('services').entries.map(([name]) => name),
    );
  const projects: string[][] = [];
  for (const path of paths.filter((one) => !OVERRIDE.test(one) || input.file)) {
    const override = ['yaml', 'yml']
      .map((end) => path.replace(/ya?ml$/, `override.${end}`))
      .filter((one) => paths.includes(one));
    const names = namesIn(path);
    const isPart = (other: string) =>
      dirname(other) === dirname(path) &&
      !USUAL.includes(basename(other)) &&
      !namesIn(other).some((name) => names.includes(name));
    const project = USUAL.includes(basename(path))
      ? undefined
      : projects.find((files) => files.every(isPart));
    if (project) project.push(path);
    else projects.push([path, ...override]);
  }
  return projects;
}

/** The definitions of one service, of which later ones override earlier ones. */
type Service = readonly Value[];

class Project {
  readonly #roots: Value[] = [];
  readonly #lookup: Lookup;
  readonly #unset = new Set<string>();
  readonly #missing = new Set<string>();

  constructor(
    private readonly input: Input,
    private readonly systems: Systems,
    private readonly files: readonly string[],
  ) {
    // Not the variables of this process: the same files give the same cluster everywhere.
    const dotEnv = readEnvFile(
      input,
      resolve(dirname(files[0]!), '.env'),
      () => undefined,
      () => {},
    );
    this.#lookup = (name) => dotEnv.get(name)?.value;
    for (const file of files) this.#include(file);
  }

  #include(file: string): void {
    if (this.#roots.some((root) => root.file === file)) return;
    for (const root of Value.allIn(this.input, file, true)) {
      this.#roots.push(root);
      const included = root
        .get('include')
        .items.flatMap((one) => (one.isMap ? one.get('path').items : [one]));
      for (const one of included) this.#include(this.#path(one));
    }
  }

  read(): Reading {
    const { input, systems } = this;
    const services = this.#services();
    const specs = new Map(
      [...services].map(([name, service]) => [name, this.#container(name, service)]),
    );
    const mountedPaths = new Set(
      [...specs.values()].flatMap(({ mounted }) => mounted.map(({ path }) => path)),
    );
    const top = dirname(this.files[0]!) + sep;
    const known = input.paths.filter((path) => systems.files.has(basename(path)));
    const near = known.some((path) => path.startsWith(top))
      ? known.filter((path) => path.startsWith(top))
      : known;
    const mountedNames = new Set(
      [...specs.values()].flatMap(({ mounted }) => mounted.map(({ name }) => name)),
    );
    const rest = near.filter(
      (path) => !mountedPaths.has(path) && !mountedNames.has(basename(path)),
    );
    const baked = readFolder(
      input,
      systems,
      rest,
      [...specs.values()].flatMap(({ names }) => names),
    );
    const machines = new Map<string, Machine[]>();
    const copies: Copy[] = [];
    for (const [name, spec] of specs) machines.set(name, this.#machines(services.get(name)!, spec));
    for (const [name, spec] of specs) {
      // A service in the network of another one is on its host.
      const partner = /^service:(.*)/.exec(
        this.#last(services.get(name)!, 'network_mode') ?? '',
      )?.[1];
      const own = machines.get(name)!;
      const hosts = (machines.get(partner ?? name) ?? own).map((machine) => machine.name);
      if (partner && machines.has(partner))
        machines.set(
          name,
          own.slice(0, 1).map((one) => ({ ...one, name: hosts[0]!, aliases: [] })),
        );
      const isStock = own[0]?.isExact === true;
      const has = isStock
        ? []
        : baked.copies
            .filter((copy) => copy.hosts?.some((host) => spec.names.includes(host)) ?? true)
            .toReversed();
      copies.push(
        ...copiesOf(spec, own[0]?.roles ?? [], systems, has).map((copy) => ({ ...copy, hosts })),
      );
    }
    // A file that no image can have is left over from something else.
    const isAllStock = [...machines.values()]
      .flat()
      .filter(({ roles, likely = [] }) => roles.length + likely.length > 0)
      .every(({ isExact }) => isExact);
    const used = baked.copies.filter(
      ({ name }) => !(isAllStock && copies.some((copy) => copy.name === name)),
    );
    const restarts = [...services.values()].some(
      (service) => !['no', undefined].includes(this.#last(service, 'restart')),
    );
    return {
      source: 'Docker Compose',
      copies: [...used, ...copies],
      machines: [...machines.values()].flat(),
      software: [...specs.values()].map(({ image }) => image),
      assumptions: [
        ...(used.length > 0
          ? [
              `No service mounts ${listOf([...new Set(used.map(({ name }) => name))])}. The images are taken to have the files of the folder.`,
              ...(baked.assumptions ?? []),
            ]
          : []),
        ...(this.#missing.size > 0
          ? [`The services name files that are not there: ${listOf([...this.#missing])}.`]
          : []),
        ...(this.#unset.size > 0
          ? [
              `These variables have no value in \`.env\`, and are empty: ${listOf([...this.#unset])}.`,
            ]
          : []),
        ...(restarts ? [NO_RESTARTS] : []),
      ],
      editNew: (file) => editByVariable([...specs.values()], systems, file),
    };
  }

  /** Those with a profile start only if `COMPOSE_PROFILES` has it, unless all have one. */
  #services(): Map<string, Service> {
    const services = new Map<string, Service>();
    for (const [name, body] of this.#roots.flatMap((root) => root.get('services').entries)) {
      if (body.isMap)
        services.set(name, [...(services.get(name) ?? []), ...this.#extended(body, [])]);
    }
    const active = this.#lookup('COMPOSE_PROFILES')?.split(',') ?? [];
    const started = [...services].filter(([, service]) => {
      const profiles = service.flatMap((one) => one.get('profiles').texts);
      return profiles.length === 0 || profiles.some((profile) => active.includes(profile));
    });
    return started.length > 0 ? new Map(started) : services;
  }

  #extended(body: Value, chain: readonly string[]): Service {
    const base = body.get('extends');
    const name = base.text ?? base.get('service').text;
    if (name === undefined) return [body];
    const file = base.get('file').exists ? this.#path(base.get('file')) : body.file;
    const found = Value.allIn(this.input, file, true)[0]?.get('services', name);
    const id = `${file} ${name}`;
    if (found?.isMap && !chain.includes(id))
      return [...this.#extended(found, [...chain, id]), body];
    this.input.report('import/unknown-service', { name }, base.at());
    return [body];
  }

  #container(name: string, service: Service): ContainerSpec {
    const networks = service.flatMap((one) => one.get('networks').entries);
    const aliases = networks.flatMap(([, network]) =>
      network.get('aliases').items.map((one) => this.#text(one)),
    );
    const links = this.#roots
      .flatMap((root) => root.get('services').entries)
      .flatMap(([, other]) => other.get('links').texts);
    const linked = links.flatMap((link) =>
      link.startsWith(`${name}:`) ? [link.slice(name.length + 1)] : [],
    );
    const names = [
      name,
      this.#last(service, 'hostname'),
      this.#last(service, 'container_name'),
      ...aliases,
      ...linked,
    ];
    const words = (key: string) =>
      service
        .findLast((one) => one.get(key).exists)
        ?.get(key)
        .items.map((one) => this.#text(one, true)) ?? [];
    const last = service.at(-1)!;
    const isBuilt = service.some((one) => one.get('build').exists);
    const context = this.#last(service, 'build') ?? this.#last(service, 'build', 'context') ?? '.';
    const image = this.#last(service, 'image');
    return {
      names: [...new Set(names.flatMap((one) => one || []))],
      image: isBuilt
        ? `./${image ?? `${context}/${this.#last(service, 'build', 'dockerfile') ?? ''}`.replace(/\/$/, '')}`
        : (image ?? ''),
      command: [...words('entrypoint'), ...words('command')],
      variables: new Map([
        ...service.flatMap((one) => this.#envFiles(one)),
        ...service.flatMap((one) => this.#environment(one)),
      ]),
      mounted: [
        ...new Map(
          service.flatMap((one) => this.#mounted(one)).map((copy) => [copy.name, copy]),
        ).values(),
      ],
      setVariable: (files, variable, value) =>
        files.change(last.file, (text) => withVariable(text, last, variable, value)),
    };
  }

  #machines(service: Service, spec: ContainerSpec): Machine[] {
    const count = Number(
      this.#last(service, 'deploy', 'replicas') ?? this.#last(service, 'scale') ?? 1,
    );
    const [name = '', ...aliases] = spec.names.map(hostName);
    const common = { ...daemonsOf(spec, this.systems), kind: spec.image };
    if (count !== 1)
      return replicasOf(name, count, 1).map((one, at) => ({
        ...common,
        name: one,
        aliases: at === 0 ? [name] : [],
      }));
    const [address] = service
      .flatMap((one) => one.get('networks').entries)
      .flatMap(([, network]) => this.#text(network.get('ipv4_address')) || []);
    // Java takes a name with `_` for no host in a URI.
    const own = name.includes('_') ? (aliases.find((one) => !one.includes('_')) ?? name) : name;
    return [
      { ...common, name: own, aliases: [name, ...aliases].filter((one) => one !== own), address },
    ];
  }

  #envFiles(body: Value): [string, Variable][] {
    return body.get('env_file').items.flatMap((one) => {
      const path = this.#path(one.isMap ? one.get('path') : one);
      const isThere = this.input.needed(path) !== undefined;
      if (!isThere && one.get('required').text !== 'false')
        this.#missing.add(this.input.nameOf(path));
      return [...readEnvFile(this.input, path, this.#lookup, (name) => this.#unset.add(name))];
    });
  }

  #environment(body: Value): [string, Variable][] {
    const environment = body.get('environment');
    const set: Variable['set'] = (files, name, value) =>
      files.change(body.file, (text) => withVariable(text, body, name, value));
    const written = environment.isMap
      ? environment.entries.map(([name, one]) => ({
          name,
          one,
          value: one.exists ? this.#text(one) : undefined,
        }))
      : environment.items.map((one) => {
          const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(this.#text(one))!;
          return { name, one, value };
        });
    return written.flatMap(({ name, one, value = this.#lookup(name) }) =>
      value === undefined ? [] : [[name, { value, at: () => one.at(), set }]],
    );
  }

  /** Files and folders of `volumes`, and `configs`. A file has the name of its target. */
  #mounted(body: Value): Copy[] {
    const { input, systems } = this;
    const bound = body.get('volumes').items.map((one) => {
      const [source = '', target = ''] = one.isMap
        ? ['source', 'target'].map((key) => this.#text(one.get(key), true))
        : this.#text(one, true).split(':');
      return {
        path: /^[./]/.test(source) || one.isMap ? resolve(dirname(body.file), source) : '',
        target,
      };
    });
    const configs = body.get('configs').items.map((one) => {
      const name = one.text ?? one.get('source').text ?? '';
      const config = this.#roots
        .map((root) => root.get('configs', name))
        .find(({ exists }) => exists);
      return {
        path: config?.get('file').exists ? this.#path(config.get('file')) : '',
        target: one.get('target').text ?? name,
        content: config?.get('content'),
      };
    });
    const inline = configs.flatMap(({ target, content }): Copy[] => {
      const name = basename(target);
      if (!content?.exists || !systems.files.has(name)) return [];
      return [
        {
          name,
          text: this.#text(content),
          locate: (at) => content.inside(at),
          edit: (files, key, value) =>
            void files.change(content.file, (text) =>
              content.replaced(text, (old) => withKey(systems, name, old, key, escaped(value))),
            ),
        },
      ];
    });
    const files = [...bound, ...configs]
      .filter(({ path }) => path !== '')
      .flatMap(({ path, target }) => {
        if (DISK.kindOf(path) === 'folder') {
          const below = input.paths.filter(
            (one) => one.startsWith(path + sep) && systems.files.has(basename(one)),
          );
          // A folder with the files of several hosts is only a store for a script.
          const isStore = new Set(below.map((one) => basename(one))).size < below.length;
          return below
            .filter((one) => !isStore || dirname(one) === path)
            .flatMap((one) => fileCopy(input, systems, one));
        }
        const name = [basename(target), basename(path)].find((one) => systems.files.has(one));
        if (name !== undefined && !DISK.kindOf(path)) this.#missing.add(input.nameOf(path));
        return name === undefined ? [] : fileCopy(input, systems, path, name);
      });
    return [...files, ...inline];
  }

  #last(service: Service, ...way: readonly string[]): string | undefined {
    const found = service.map((one) => one.get(...way)).findLast(({ text }) => text !== undefined);
    return found && this.#text(found);
  }

  #path(value: Value): string {
    return resolve(dirname(value.file), this.#text(value));
  }

  /** `isMinor`: a variable without a value is not worth a remark here. */
  #text(value: Value, isMinor = false): string {
    return interpolated(value.text ?? '', this.#lookup, (name, isRequired) => {
      if (isRequired) this.input.report('import/unset-variable', { name }, value.at());
      else if (!isMinor) this.#unset.add(name);
    });
  }
}

function escaped(value: string): string {
  return value.replaceAll('$', () => '$$');
}

/** Sets a variable in the `environment` of a service, which is a map, a list or missing. */
function withVariable(text: string, service: Value, name: string, value: string): string {
  const environment = service.get('environment').in(text);
  if (environment.isMap || !environment.exists)
    return service.withEntry(text, ['environment', name], escaped(value));
  const line = `${name}=${escaped(value)}`;
  const item = environment.items.findLast((one) => one.text?.split('=')[0] === name);
  return item ? item.replaced(text, () => line) : environment.withItem(text, line);
}
