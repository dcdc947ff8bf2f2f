/** The container of a Compose service: its image, command, variables and mounted files. */

import { basename, dirname, posix, sep } from 'node:path';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import { type ConfFile, type Mount, readConfFile } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { readBuiltVolumes } from './compose-build.ts';
import { argvOf, readBuiltCommand } from './compose-command.ts';
import type { ComposeField, ComposeModel } from './compose-model.ts';
import { isInMemory, isReadOnlyVolume, readVolume } from './compose-volume.ts';
import type { ContainerSpec, Variable } from './container.ts';
import { readEnvFile } from './env-file.ts';
import { visibleFiles } from './mounts.ts';

const CONF_DIRECTORY = /(conf\w*|etc\/\w+)\/?$/;
const NAME_AND_VALUE = /^([^=]+)(?:=(.*))?$/s;
const SCRIPT_OR_CONF_FILE = /\.(sh|bash|py|xml|cfg|conf|properties|env|template|tmpl)$/;
const OCTAL_PREFIX = /^0(?=[0-7]+$)/;

/** A file that a service names, and that the project does not have. */
export interface MissingFile {
  readonly field: string;
  readonly path: string;
  readonly named: ComposeField;
  /** True if Docker or another program manages the file, rather than the project. */
  readonly isExternal?: boolean;
}

export class ComposeContainer {
  readonly spec: ContainerSpec;
  readonly missing: MissingFile[] = [];
  /** The path of the Dockerfile, if it contributes to `spec`. */
  readonly dockerfile: string | undefined;

  constructor(
    private readonly model: ComposeModel,
    private readonly systems: PluginCatalog,
    readonly service: ComposeField,
    names: readonly string[],
  ) {
    const hooks = (key: string) =>
      service.get(key).items.map((hook) => hook.get('command').last.texts.join(' '));
    const command = [service.get('entrypoint'), service.get('command')].flatMap(argvOf);
    const built = readBuiltCommand(service, model.input);
    this.dockerfile = built?.dockerfile;

    const image = imageOf(service);
    const variables = this.#variables();
    const { value: last } = service.definitions.at(-1)!;
    this.spec = {
      names,
      image,
      command,
      builtCommand: built?.argv,
      builtVolumes: readBuiltVolumes(service, model),
      replacesEntrypoint: service.get('entrypoint').exists,
      before: hooks('pre_start'),
      after: hooks('post_start'),
      variables,
      ...visibleFiles(this.#mounts(service, []), { image, command, variables }),
      setVariable: setterIn(last),
    };
  }

  /** Returns the container's variables. `environment` overrides `env_file`, whose values may refer to `environment`. */
  #variables(): Map<string, Variable> {
    const { input, unset } = this.model;
    const environment = environmentOf(this.service);

    const variables = new Map<string, Variable>();
    const earlier = new Map<string, string>();
    for (const item of this.service.get('env_file').items) {
      const named = item.isMap ? item.get('path') : item;
      if (!named.exists) continue;

      if (input.readRequired(named.path) === undefined && item.get('required').text !== 'false')
        this.missing.push({ field: 'env_file', path: named.text ?? '', named });
      const lookUpOutsideFile = (name: string) =>
        named.scope.lookup(name) ?? environment.get(name)?.value;
      this.model.envFiles.add(named.path);

      const isRaw = item.get('format').text === 'raw';
      const options = { earlier, isRaw, unset };
      for (const [name, variable] of readEnvFile(input, named.path, lookUpOutsideFile, options)) {
        variables.set(name, variable);
        earlier.set(name, variable.value);
      }
    }

    for (const [name, variable] of environment) {
      if (variable) variables.set(name, variable);
      else variables.delete(name);
    }
    return variables;
  }

  /** @param chain the services whose `volumes_from` led here, to stop cycles. Empty for the container's own service. */
  #mounts(service: ComposeField, chain: readonly ComposeField[]): Mount[] {
    const inherited = service.get('volumes_from').items.flatMap((named) => {
      const [name = ''] = (named.text ?? '').replace(/^container:/, '').split(':');
      const provider = serviceNamed(this.model, name)?.[1];
      if (!provider)
        this.missing.push({ field: 'volumes_from', path: name, named, isExternal: true });
      return provider && !chain.includes(provider)
        ? this.#mounts(provider, [...chain, service])
        : [];
    });

    const volumes = service.get('volumes').items.map((volume) => ({
      ...this.#volume(volume),
      isPersistent: !isInMemory(this.model, volume),
      isReadOnly: isReadOnlyVolume(volume, 'optionalText'),
    }));

    // A later mount, such as that of an override file, replaces one at the same path.
    const merged = uniqueBy([...inherited, ...volumes].reverse(), ({ target }) =>
      posix.resolve('/', target),
    ).reverse();

    // `volumes_from` inherits only volumes.
    if (chain.length > 0) return merged;
    const tmpfsMounts = service.get('tmpfs').texts.map((text) => ({ target: text.split(':')[0]! }));
    const granted = ['configs', 'secrets'].flatMap((kind) =>
      service.get(kind).items.map((grant) => this.#grantedMount(kind, grant)),
    );
    return [...merged, ...tmpfsMounts, ...granted];
  }

  /** A volume without files yields a bare `target`, which only hides what is below it. */
  #volume(volume: ComposeField): Mount {
    const { target, source, boundPath } = readVolume(this.model, volume);
    const mount = boundPath === undefined ? { target } : this.#bindMount(boundPath, target, volume);
    return { ...mount, source };
  }

  /** Returns the mount for an item of `configs` or `secrets`. */
  #grantedMount(kind: string, grant: ComposeField): Mount {
    const source = grant.text ?? grant.get('source').text ?? '';
    const directory = kind === 'secrets' ? '/run/secrets' : '/';
    const target = posix.resolve(directory, grant.get('target').text ?? source);
    const name = this.systems.declaredName(basename(target));
    const declared = this.model.root.get(kind, source);
    if (declared.get('file').exists)
      return this.#bindMount(declared.get('file').path, target, grant, kind);
    if (!this.systems.files.has(name)) return { target };
    const copy = this.#inlineFile(name, declared);
    if (!copy) this.missing.push({ field: kind, path: source, named: grant, isExternal: true });
    return { target, files: copy ? [{ path: '', copy }] : [] };
  }

  #inlineFile(name: string, declared: ComposeField): ConfFile | undefined {
    const variable = declared.get('environment').text;
    if (variable !== undefined) {
      const text = declared.scope.lookup(variable);
      const edit = () => `\`${name}\` is the value of the variable \`${variable}\`.`;
      return text === undefined ? undefined : { name, text, edit, locate: () => declared.at() };
    }

    const { text, definitions } = declared.get('content');
    if (text === undefined) return undefined;

    const content = definitions.at(-1)!.value;
    return {
      name,
      text,
      locate: (at) => content.locateInFile(at),
      edit: (files, key, value) =>
        void files.change(content.file, (whole) =>
          content.withScalar(whole, (old) => this.systems.withKey(name, old, key, escaped(value))),
        ),
    };
  }

  /** Reads a bind mount. */
  #bindMount(path: string, target: string, named: ComposeField, field = 'volumes'): Mount {
    const { input } = this.model;
    const kind = DISK_FILES.kindOf(path);
    if (kind === 'directory') return this.#boundDirectory(path, target);

    const isProjectFile =
      kind === 'file' && (!input.isOutside(path) || named.text?.startsWith('..'));
    if (isProjectFile) input.mounted.add(path);

    const name = this.#confFileName(path, target);
    const isConfiguration = name !== undefined || CONF_DIRECTORY.test(target);
    if (!kind && isConfiguration) this.missing.push({ field, path: input.nameOf(path), named });

    const copies = name === undefined ? [] : readConfFile(input, this.systems, path, name);
    return {
      target,
      files: copies.map((copy) => ({ path: '', copy })),
      texts: () => this.#texts(path, [path]),
    };
  }

  /** Identifies a mounted file by its target name, or else by its source name, since scripts may rename it. */
  #confFileName(source: string, target: string): string | undefined {
    return [target, source]
      .map((path) => this.systems.declaredName(basename(path)))
      .find((name) => this.systems.files.has(name));
  }

  #boundDirectory(directory: string, target: string): Mount {
    const { input } = this.model;
    const isInProject = !input.isOutside(directory);
    const isAtFileSystemRoot = dirname(directory) === dirname(dirname(directory));
    const isDataOrSystem = isAtFileSystemRoot || !/conf|etc/.test(target);
    if (!isInProject && isDataOrSystem) return { target };

    const paths = input.below(directory);
    if (isInProject) for (const path of paths) input.mounted.add(path);

    const confPaths = this.systems.confFilesAmong(paths);
    // Duplicate file names suggest per-host subfolders that a script picks from, so read only the top level.
    const hasDuplicates = new Set(confPaths.map((path) => basename(path))).size < confPaths.length;
    const files = confPaths
      .filter((path) => !hasDuplicates || dirname(path) === directory)
      .flatMap((path) => readConfFile(input, this.systems, path))
      .map((copy) => ({ path: pathInMount(directory, copy.path!), copy }));

    return { target, files, texts: () => this.#texts(directory, paths) };
  }

  /** Reads the scripts, templates and configuration files of a mount, which may also have data. */
  #texts(mountSource: string, paths: readonly string[]): Map<string, string> {
    const wanted = paths.filter((path) => path === mountSource || SCRIPT_OR_CONF_FILE.test(path));
    return new Map(
      wanted.flatMap((path) => {
        const text = this.model.input.text(path);
        return text === undefined ? [] : [[pathInMount(mountSource, path), text]];
      }),
    );
  }
}

function pathInMount(source: string, path: string): string {
  return path.slice(source.length + 1).replaceAll(sep, '/');
}

/** Finds a service by its name or its `container_name`. */
export function serviceNamed(
  model: ComposeModel,
  name: string,
): [string, ComposeField] | undefined {
  return [...model.services].find(
    ([serviceName, service]) => serviceName === name || service.get('container_name').text === name,
  );
}

/** Returns the service's image. An image that the project builds gets a name that begins with `./`. */
function imageOf(service: ComposeField): string {
  const image = service.get('image').text;
  const build = service.get('build');
  if (!build.exists) return image ?? '';
  const context = build.text ?? build.get('context').text ?? '.';
  const file = build.get('dockerfile').text ?? service.get('dockerfile').text;
  const parts = [context, file ?? [], build.get('target').text ?? []].flat();
  return `./${image ?? parts.join('/').replace(/\/$/, '')}`;
}

/** Reads `environment`. A variable without a value takes the project's value, or is unset if there is none. */
export function environmentOf(service: ComposeField): Map<string, Variable | undefined> {
  const variables = new Map<string, Variable | undefined>();
  const { each } = service.get('environment');
  for (const [at, definition] of each.entries()) {
    // Compose resets a variable only in a map, and the first merge turns the map into a list.
    const canReset = at === 1 && each[0]!.isMap;
    const { value: written, scope } = definition.definitions[0]!;
    const body = service.definitions.find(({ value }) => value.get('environment').is(written))!;
    const set = setterIn(body.value);
    const put = (name: string, place: DocumentNode, value = scope.lookup(name)) =>
      variables.set(name, value === undefined ? undefined : { value, at: () => place.at(), set });

    for (const [name, value] of written.entries) {
      const text = scalarOf(definition.get(name), value);
      if (value.tag !== '!reset') put(name, value, text);
      else if (canReset) variables.delete(name);
    }

    for (const item of written.isMap ? [] : definition.items) {
      const [, name, value] = NAME_AND_VALUE.exec(item.text ?? '') ?? [];
      if (name !== undefined) put(name, item.definitions[0]!.value, value);
    }
  }

  return variables;
}

function scalarOf({ text }: ComposeField, written: DocumentNode): string | undefined {
  const isInterpolated = text !== written.text;
  return written.isPlain && !isInterpolated ? normalizeScalar(text) : text;
}

/** Mimics Compose, which parses an unquoted value as YAML and prints it again: `022` becomes 18. */
function normalizeScalar(text: string | undefined): string | undefined {
  if (text === undefined || /^-?[1-9]\d*$/.test(text)) return text;
  if (/^(True|TRUE|False|FALSE)$/.test(text)) return text.toLowerCase();
  const number = Number(text.replaceAll('_', '').replace(OCTAL_PREFIX, '0o'));
  return /^[-+.]?\d/.test(text) && Number.isFinite(number) ? String(number) : text;
}

/** Doubles each `$`, so that Compose does not interpolate the value. */
function escaped(value: string): string {
  return value.replaceAll('$', () => '$$');
}

/** Returns a function that sets a variable in the `environment` of a service, which is a map, a list or missing. */
function setterIn(service: DocumentNode): Variable['set'] {
  return (files, name, value) =>
    files.change(service.file, (text) => {
      const environment = service.get('environment').findIn(text);
      if (environment.isMap || !environment.exists)
        return service.withEntry(text, ['environment', name], escaped(value));
      const line = `${name}=${escaped(value)}`;
      const item = environment.items.findLast((other) => other.text?.split('=')[0] === name);
      return item ? item.withScalar(text, () => line) : environment.withItem(text, line);
    });
}
