/** The containers of a pod, with the variables and files that ConfigMaps and Secrets give them. */

import { basename, posix } from 'node:path';
import type { Variable } from '../../compose/variables.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import { type ConfFile, lastOfEachName, type Mount } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import type { ContainerSpec } from './container.ts';
import { visibleFiles } from './mounts.ts';

type Store = 'ConfigMap' | 'Secret';

/** A key of a ConfigMap or a Secret. */
export interface ConfigMapEntry {
  readonly key: string;
  readonly text: string;
  readonly value: DocumentNode;
  /** The YAML map that contains the entry. Undefined if the entry is Base64-encoded. */
  readonly data?: DocumentNode;
}

interface MountedEntry {
  /** The path below the mount's target. It is '' if the mount is this very file. */
  readonly path: string;
  readonly entry: ConfigMapEntry;
}

/** A ConfigMap or a Secret that a pod needs, and that the manifests lack. */
export interface MissingConfigMapOrSecret {
  readonly kind: Store;
  readonly name: DocumentNode;
  /** True if the ConfigMap or Secret provides environment variables, or is mounted at a configuration folder. */
  readonly isConfiguration: boolean;
}

/** Field references that resolve to the pod's name, since each pod is simulated as a host. */
const OWN_NAME = /^(metadata\.name|spec\.nodeName|status\.(pod|host)IPs?)$/;

const TIME_ZONE = /^\/etc\/(localtime|timezone)$/;
const LABEL_OR_ANNOTATION = /^metadata\.(labels|annotations)\['(.*)'\]$/;

/** Volume types that are deleted with their pod, besides `emptyDir`. */
const EPHEMERAL_VOLUMES = ['ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI'];

export function isEphemeralVolume(volume: DocumentNode): boolean {
  return isEmptyDir(volume) || EPHEMERAL_VOLUMES.some((type) => volume.has(type));
}

/** It is the default for a volume that has only a name. */
function isEmptyDir(volume: DocumentNode): boolean {
  return volume.has('emptyDir') || volume.entries.length === 1;
}

export function nameOf(object: DocumentNode): string {
  return object.get('metadata', 'name').text ?? '';
}

export function namespaceOf(object: DocumentNode): string | undefined {
  return object.get('metadata', 'namespace').text;
}

/** Whether two objects are in the same namespace. A missing namespace matches any, since `kubectl` assigns it later. */
export function shareNamespace(a: DocumentNode, b: DocumentNode): boolean {
  return (namespaceOf(a) ?? namespaceOf(b)) === (namespaceOf(b) ?? namespaceOf(a));
}

export function readStoreEntries(store: DocumentNode): ConfigMapEntry[] {
  const isSecret = store.get('kind').text === 'Secret';
  const data = store.get(isSecret ? 'stringData' : 'data');
  const decoded = store.get(isSecret ? 'data' : 'binaryData').entries.map(([key, value]) => {
    return { key, value, text: Buffer.from(value.text ?? '', 'base64').toString() };
  });
  const plain = data.entries.map(([key, value]) => ({ key, value, text: value.text ?? '', data }));
  return [...decoded, ...plain];
}

/** Converts a ConfigMap entry to a configuration file. Returns an empty list if no plugin declares that file name. */
export function confFileOfEntry(
  systems: PluginCatalog,
  fileName: string,
  { text, value, data }: ConfigMapEntry,
): ConfFile[] {
  const name = systems.declaredName(fileName);
  if (!systems.files.has(name)) return [];

  const edit: ConfFile['edit'] = (files, key, newValue) => {
    if (!data)
      return `\`${name}\` is in Base64. Set the property in the file that it is made from.`;
    return void files.change(value.file, (manifest) =>
      value.withScalar(manifest, (old) => systems.withKey(name, old, key, newValue)),
    );
  };

  const beside = (other: string) => data?.get(other).text;
  return [{ name, text, edit, beside, locate: (at) => value.locateInFile(at) }];
}

export class PodReader {
  readonly specs: readonly ContainerSpec[];
  readonly missing: MissingConfigMapOrSecret[] = [];
  /** True if the spec refers to the pod's name, so that each replica must be read separately. */
  usesOwnName = false;
  readonly #spec: DocumentNode;

  /** @param stores the ConfigMaps and Secrets of all namespaces */
  constructor(
    private readonly systems: PluginCatalog,
    private readonly stores: readonly DocumentNode[],
    private readonly owner: DocumentNode,
    private readonly template: DocumentNode,
    private readonly name: string,
  ) {
    this.#spec = template.get('spec');
    const initContainers = this.#spec.get('initContainers').items;
    const sidecars = initContainers.filter(
      (container) => container.get('restartPolicy').text === 'Always',
    );
    const initSpecs = initContainers
      .filter((value) => !sidecars.includes(value))
      .map((value) => this.#container(value, []));
    const containers = [...this.#spec.get('containers').items, ...sidecars];
    this.specs = containers.map((container) => this.#container(container, initSpecs));
  }

  /** Reads a container. The init containers are assumed to copy their files into shared volumes. */
  #container(container: DocumentNode, initContainers: readonly ContainerSpec[]): ContainerSpec {
    const variables = this.#variables(container);
    const words = [...container.get('command').texts, ...container.get('args').texts];
    const command = words.map((word) => expanded(word, variables));
    const mounts = container
      .get('volumeMounts')
      .items.map((mount) => this.#mount(mount, variables));
    const image = container.get('image').text ?? '';
    const visible = visibleFiles(mounts, { image, command, variables });
    const files = [...initContainers, visible].flatMap(({ mounted }) => mounted);

    return {
      names: [nameOf(this.owner), container.get('name').text ?? ''],
      ...visible,
      image,
      command,
      replacesEntrypoint: container.get('command').exists,
      initContainers,
      before: initContainers.map((spec) => spec.command.join(' ')),
      after: [container.get('lifecycle', 'postStart', 'exec', 'command').texts.join(' ')],
      variables,
      mounted: lastOfEachName(files),
      setVariable: setterIn(container),
    };
  }

  #entries(kind: Store, reference: DocumentNode, isConfiguration: boolean): ConfigMapEntry[] {
    const name = reference.get(reference.has('secretName') ? 'secretName' : 'name');
    if (!name.exists) return [];

    const candidates = this.stores.filter(
      (store) =>
        store.get('kind').text === kind &&
        nameOf(store) === name.text &&
        shareNamespace(store, this.owner),
    );
    const inSameNamespace = candidates.findLast(
      (store) => namespaceOf(store) === namespaceOf(this.owner),
    );
    const store = inSameNamespace ?? candidates[0];
    if (!store && reference.get('optional').text !== 'true')
      this.missing.push({ kind, name, isConfiguration });
    return store ? readStoreEntries(store) : [];
  }

  /** Reads a volume mount. A file is named after its ConfigMap key, its item's `path`, or a `subPath` mount's path. */
  #mount(mount: DocumentNode, variables: ReadonlyMap<string, Variable>): Mount {
    const name = mount.get('name').text;
    const target = mount.get('mountPath').text ?? '';
    const subPath =
      mount.get('subPath').text ?? expanded(mount.get('subPathExpr').text ?? '', variables);
    const volume = this.#volumeNamed(name);

    const sources = volume ? [volume, ...volume.get('projected', 'sources').items] : [];
    const entries = sources.flatMap((source) => this.#mountedEntries(source, target, subPath));
    const files = entries.flatMap(({ path, entry }) => {
      const fileName = basename(posix.join(target, path));
      return confFileOfEntry(this.systems, fileName, entry).map((copy) => ({ path, copy }));
    });

    // A mount without a matching volume refers to a volume claim template, and so is persistent.
    const isPersistent = !volume || !isEphemeralVolume(volume);
    const isWritable = isPersistent || isEmptyDir(volume);

    return {
      target,
      source: volume?.get('persistentVolumeClaim', 'claimName').text ?? name,
      // A host path is on the pod's node, which other pods may share.
      isPerPod: !volume || volume.has('ephemeral'),
      isReadOnly: mount.get('readOnly').text === 'true',
      files,
      texts: () => new Map(entries.map(({ path, entry }) => [path, entry.text])),
      volume: isWritable ? posix.join(name ?? '', subPath) : undefined,
      isPersistent,
      mayBeTemporary: volume?.has('csi') === true,
    };
  }

  /** A claim template replaces the volume of its name. */
  #volumeNamed(name: string | undefined): DocumentNode | undefined {
    const claims = this.owner.get('spec', 'volumeClaimTemplates').items;
    if (claims.some((claim) => nameOf(claim) === name)) return undefined;
    return this.#spec.get('volumes').items.find((volume) => volume.get('name').text === name);
  }

  /** @param source a volume, or one of the sources of a projected volume */
  #mountedEntries(source: DocumentNode, target: string, subPath: string): MountedEntry[] {
    const isSecret = source.has('secret');
    const reference = source.get(isSecret ? 'secret' : 'configMap');
    const isConfiguration = /conf|etc/.test(target) && !TIME_ZONE.test(target);
    const entries = this.#entries(isSecret ? 'Secret' : 'ConfigMap', reference, isConfiguration);
    const { items } = reference.get('items');

    return entries.flatMap((entry) => {
      const inVolume = pathInVolume(entry.key, items);
      if (inVolume === undefined) return [];

      const path = posix.relative(`/${subPath}`, `/${inVolume}`);
      const isOutsideSubPath = path.startsWith('..');
      return isOutsideSubPath ? [] : { path, entry };
    });
  }

  /** Returns the container's environment variables. `env` overrides `envFrom`. */
  #variables(container: DocumentNode): Map<string, Variable> {
    const set = setterIn(container);
    const variables = new Map(
      container.get('envFrom').items.flatMap((source) => {
        const entries = source.has('secretRef')
          ? this.#entries('Secret', source.get('secretRef'), true)
          : this.#entries('ConfigMap', source.get('configMapRef'), true);
        return storeEntriesToVariables(entries, source.get('prefix').text, set);
      }),
    );

    for (const item of container.get('env').items) {
      const literal = item.get('value');
      const resolved = item.get('valueFrom').exists
        ? this.#valueFrom(item.get('valueFrom'))
        : { text: expanded(literal.text ?? '', variables), value: literal.exists ? literal : item };
      const name = item.get('name').text ?? '';
      if (resolved)
        variables.set(name, { value: resolved.text, at: () => resolved.value.at(), set });
    }

    return variables;
  }

  /** Resolves a `valueFrom`. Undefined for values that only a running pod knows, such as its resources. */
  #valueFrom(from: DocumentNode): Pick<ConfigMapEntry, 'text' | 'value'> | undefined {
    const value = from.get('fieldRef', 'fieldPath');
    if (value.text !== undefined) {
      const text = this.#field(value.text);
      return text === undefined ? undefined : { text, value };
    }
    const isSecret = from.has('secretKeyRef');
    const reference = from.get(isSecret ? 'secretKeyRef' : 'configMapKeyRef');
    const entries = this.#entries(isSecret ? 'Secret' : 'ConfigMap', reference, true);
    return entries.findLast(({ key }) => key === reference.get('key').text);
  }

  #field(path: string): string | undefined {
    if (path === 'metadata.namespace') return namespaceOf(this.owner) ?? 'default';
    const [, map, key] = LABEL_OR_ANNOTATION.exec(path) ?? [];
    if (map && key) return this.template.get('metadata', map, key).text;
    this.usesOwnName ||= OWN_NAME.test(path);
    return OWN_NAME.test(path) ? this.name : undefined;
  }
}

/** Returns undefined if the volume selects `items`, and the key is not among them. */
function pathInVolume(key: string, items: readonly DocumentNode[]): string | undefined {
  if (items.length === 0) return key;
  return items.find((item) => item.get('key').text === key)?.get('path').text;
}

/** Expands `$(NAME)` to an earlier variable, and `$$` to `$`. */
function expanded(text: string, variables: ReadonlyMap<string, Variable>): string {
  return text.replace(/\$\$|\$\(([\w.-]+)\)/g, (reference, name?: string) =>
    name === undefined ? '$' : (variables.get(name)?.value ?? reference),
  );
}

/** @param setOwn sets a variable of the container, if the ConfigMap or Secret cannot hold it */
export function storeEntriesToVariables(
  entries: readonly ConfigMapEntry[],
  prefix = '',
  setOwn: Variable['set'] = () => {},
): [string, Variable][] {
  return entries.map(({ key, text, value, data }) => {
    const set: Variable['set'] = (files, name, newValue) =>
      data && name.startsWith(prefix)
        ? files.change(data.file, (manifest) =>
            data.withEntry(manifest, [name.slice(prefix.length)], newValue),
          )
        : setOwn(files, name, newValue);
    return [prefix + key, { value: text, at: () => value.at(), set }];
  });
}

/** Returns a function that sets a variable in the `env` of a container. */
function setterIn(container: DocumentNode): Variable['set'] {
  return (files, name, value) =>
    files.change(container.file, (text) => {
      const env = container.get('env').findIn(text);
      if (!env.exists) return container.withEntry(text, ['env'], [{ name, value }]);
      const item = env.items.findLast(
        (candidate) => candidate.get('name').text === name && candidate.get('value').exists,
      );
      return item ? item.withEntry(text, ['value'], value) : env.withItem(text, { name, value });
    });
}
