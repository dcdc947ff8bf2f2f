/** Splits the user's files into single values, such as a key, a variable or a field of a manifest. */

import { posix } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { isRecord } from '../../core/base/util/records.ts';
import { currentKeyName } from '../../core/plugin/keys/configuration-keys.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { readHadoopXml } from '../../core/stdlib/formats/hadoop-xml.ts';
import { readProperties } from '../../core/stdlib/formats/properties.ts';
import { interpolate } from '../compose/variables.ts';
import { normalizedScript } from './script-outline.ts';

export interface SourceValue {
  readonly kind: 'key' | 'variable' | 'flag' | 'field' | 'file';
  readonly name: string;
  /** It may be a secret. */
  readonly value: string;
  /** The user's file. */
  readonly file: string;
  /** The fields that lead to the value. In a manifest, the first is the object, such as `StatefulSet/zk`. */
  readonly path: readonly string[];
  /** The name of the configuration file or script that has the value, which may be inside a manifest. */
  readonly conf?: string;
  /** The text of a script, whose `value` lacks its comments and layout. */
  readonly script?: string;
  /** The words of a container's command, whose `value` lacks its flags and layout. */
  readonly argv?: readonly string[];
}

type Place = Pick<SourceValue, 'file' | 'path'>;
type ConfPlace = Place & { readonly conf: string };
type Pair = readonly [name: string, value: string];

export const DOT_ENV = '.env';
const SCRIPT = /(\.sh|^java\.env|\.bashrc|^profile)$/;
const ENV_FILE = /(\.env|^config)$/;
const YAML_FILE = /\.ya?ml$/;
const JSON_START = /^\s*\{/;
const XML_CONFIGURATION = /^\s*<.*?configuration\b/s;
const COMMENT_OR_BLANK = /^\s*(#|$)/;
const FLAG_WITH_VALUE = /(?<!\S)(--[\w-]+|-D[\w.-]+)=(\S*)/g;
const ASSIGNMENT = /^([A-Za-z_][\w.-]*)\+?=(.*)$/s;
const QUOTED = /^(["'])(.*)\1$/;
const KUBERNETES_OBJECT = /^[A-Z]\w+\//;
const COMPOSE_SECTION = /^(services|volumes|networks|configs|secrets)$/;
const SELECTOR_OR_LIST_INDEX = /Selector$|^\d+$/;
const QUALIFYING_PARENT = /^(limits|requests|\w+Probe|rollingUpdate|updateStrategy)$/;
const COMMAND_FIELDS = ['command', 'args', 'entrypoint'];

export function isScript(name: string): boolean {
  return SCRIPT.test(posix.basename(name));
}

export function isManifestPath([first = '']: readonly string[]): boolean {
  return KUBERNETES_OBJECT.test(first);
}

/** Matches paths such as `['StatefulSet/zk', 'spec', 'template', …]`. */
export function isInPodTemplate(path: readonly string[]): boolean {
  return isManifestPath(path) && path[2] === 'template';
}

/** The Compose service or the Kubernetes object that has the value at this path. */
export function ownerOf(path: readonly string[]): string | undefined {
  if (isManifestPath(path)) return path[0]!.split('/')[1];
  return path[0] === 'services' ? path[1] : undefined;
}

/** The Kubernetes object, or the service or other resource of Compose, such as `Service/zk` or `volumes.data`. */
export function objectOf(path: readonly string[]): string | undefined {
  if (isManifestPath(path)) return path[0];
  const isResource = COMPOSE_SECTION.test(path[0] ?? '');
  return isResource && path.length > 1 ? `${path[0]}.${path[1]}` : undefined;
}

/** Whether an image or a manager derives the key from this name, as `syncLimit` from `ZOO_SYNC_LIMIT`. */
export function namesKey(name: string, key: string): boolean {
  const letters = (text: string) => text.toLowerCase().replace(/[^a-z\d]/g, '');
  return letters(name).endsWith(letters(key));
}

export class SourceSplitter {
  /** The variables of `.env`, which Compose fills in. */
  private readonly dotEnv: ReadonlyMap<string, string>;
  /** The variables that were interpolated. They are compared where they are used, so their `.env` lines are omitted. */
  private readonly interpolatedNames = new Set<string>();

  constructor(
    private readonly texts: ReadonlyMap<string, string>,
    private readonly registry: Registry,
  ) {
    this.dotEnv = new Map(envLines(texts.get(DOT_ENV) ?? ''));
  }

  values(): SourceValue[] {
    const values = [...this.texts].flatMap(([file, text]) =>
      this.splitFile(posix.basename(file), text, { file, path: [] }),
    );
    return values.filter(({ file, name }) => file !== DOT_ENV || !this.interpolatedNames.has(name));
  }

  /**
   * Splits a file by the first format that fits: script, properties, Hadoop XML, environment file, then YAML or JSON. A
   * script stays one value of the kind `file`. So does a file of any other format, and YAML or JSON that is embedded in
   * another file (`place.path` is then not empty).
   */
  private splitFile(fileName: string, text: string, place: Place): SourceValue[] {
    const conf = this.canonicalName(fileName);
    const declared = this.registry.configurationFiles.get(conf)?.definition;
    const confPlace = { ...place, conf };

    if (isScript(conf)) return scriptValues(text, confPlace);
    if (declared?.format === 'properties') return propertyValues(text, confPlace);

    const xmlValues = this.hadoopXmlValues(text, confPlace);
    if (xmlValues) return xmlValues;
    if (declared) return wholeFileValues(text, confPlace);
    if (ENV_FILE.test(conf)) return pairValues('variable', envLines(text), confPlace);

    const isEmbedded = place.path.length > 0;
    const isStructured = YAML_FILE.test(conf) || JSON_START.test(text);
    const documents = isStructured && !isEmbedded && parseDocuments(text);
    if (!documents) return wholeFileValues(text, confPlace);
    return documents.flatMap((document) => this.splitDocument(document, place.file));
  }

  private canonicalName(fileName: string): string {
    const aliases = this.registry.plugins.flatMap(({ importing }) =>
      Object.entries(importing?.otherNames ?? {}),
    );
    return new Map(aliases).get(fileName) ?? fileName;
  }

  /** Returns undefined for a file of another format. */
  private hadoopXmlValues(text: string, place: ConfPlace): SourceValue[] | undefined {
    const xml = XML_CONFIGURATION.test(text) && readHadoopXml(text);
    if (!xml || !('properties' in xml)) return undefined;

    // Other programs, such as Logback, have the same root element.
    const declared = this.registry.configurationFiles.get(place.conf)?.definition;
    if (!declared && xml.properties.length === 0) return undefined;

    const keys = xml.properties.map(
      ({ name, value = '' }): Pair => [currentKeyName(name, declared?.renamed), value],
    );
    const finals = xml.properties
      .filter(({ final }) => final)
      .map(({ name }): Pair => [`${name}.final`, 'true']);
    return [...pairValues('key', keys, place), ...pairValues('field', finals, place)];
  }

  private splitDocument(document: unknown, file: string): SourceValue[] {
    // The page `/conf` of a daemon, saved as JSON.
    if (isRecord(document) && Array.isArray(document.properties))
      return document.properties.filter(isRecord).map(({ key, value }) => ({
        kind: 'key',
        name: String(key),
        value: String(value),
        file,
        path: [],
      }));
    if (isFirstComposeFormat(document))
      return this.splitNode(document, { file, path: ['services'] });
    if (!isRecord(document) || typeof document.kind !== 'string')
      return this.splitNode(document, { file, path: [] });
    if (Array.isArray(document.items))
      return document.items.flatMap((item) => this.splitDocument(item, file));

    const { kind, metadata, data } = document;
    const path = [`${kind}/${isRecord(metadata) ? metadata.name : ''}`];
    const decoded = kind === 'Secret' && isRecord(data) && { data: decodeSecretData(data) };
    return this.splitNode({ ...document, ...decoded }, { file, path });
  }

  /**
   * Flattens a YAML node. Maps and lists of maps are walked, whereas a list of scalars is joined into one value. A leaf
   * is a `field`, except in these cases:
   * - A multi-line entry of a ConfigMap, a Secret or `conf:` with a dot in its name is split as an embedded file.
   * - Any other entry of a ConfigMap or a Secret is a `variable`, as is an entry of a container's environment.
   * - A container's command gives a `flag` for each `--a=b` or `-Da=b`, and one `field` for the rest.
   */
  private splitNode(node: unknown, { file, path }: Place): SourceValue[] {
    const [parent = '', name = ''] = [path.at(-2), path.at(-1)];
    const splitChild = (key: string, child: unknown) =>
      this.splitNode(child, { file, path: [...path, key] });

    // An empty selector or rule selects everything.
    if (isRecord(node) && Object.keys(node).length === 0 && SELECTOR_OR_LIST_INDEX.test(name))
      return [{ kind: 'field', name, value: '{}', file, path }];
    if (isRecord(node))
      return Object.entries(node).flatMap(([key, child]) => splitChild(key, child));

    const items: readonly unknown[] = Array.isArray(node) ? node : [node];
    if (items.some(isRecord))
      return namedItems(items).flatMap(([key, item]) => splitChild(key, item));
    const texts = items.map((item) => this.withDotEnv(String(item ?? ''), path));

    // Treat a list of `NAME=value` like a map. `splitChild` interpolates the value again, so escape each `$` as `$$`,
    // which a replacement string spells `$$$$`.
    if (name === 'environment')
      return texts.flatMap((text) =>
        splitChild(text.split('=')[0]!, text.replace(/^[^=]*=?/, '').replaceAll('$', '$$$$')),
      );

    const value = texts.join(' ');
    const isDataEntry =
      isManifestPath(path) && /^(data|stringData)$/.test(parent) && path.length === 3;
    const isEmbeddedFile =
      (isDataEntry || parent === 'conf') && name.includes('.') && value.includes('\n');
    if (isEmbeddedFile) return this.splitFile(name, value, { file, path });
    if (isDataEntry || parent === 'environment' || parent === 'env')
      return [{ kind: 'variable', name, value, file, path }];
    if (!COMMAND_FIELDS.includes(name) || path.some((key) => key.endsWith('Probe')))
      return [{ kind: 'field', name: fieldName(path), value, file, path }];

    return commandValues(name, texts, { file, path });
  }

  /**
   * Interpolates `.env` into a Compose service's value. A variable that `.env` lacks stays as `$NAME`, unless the text
   * handles the unset case, as `${NAME:-default}` does.
   */
  private withDotEnv(text: string, path: readonly string[]): string {
    if (path[0] !== 'services') return text;
    const lookup = (name: string) => {
      this.interpolatedNames.add(name);
      const value = this.dotEnv.get(name);
      if (value !== undefined) return value;

      const handlesUnset = new RegExp(`\\{${name}:?[-+]`).test(text);
      return handlesUnset ? undefined : `$${name}`;
    };
    return interpolate(text, lookup, () => {});
  }
}

function decodeSecretData(data: Readonly<Record<string, unknown>>): Record<string, string> {
  const decode = (value: unknown) => Buffer.from(String(value), 'base64').toString();
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, decode(value)]));
}

/** If a name occurs more than once, its last value counts. */
function pairValues(
  kind: SourceValue['kind'],
  pairs: readonly Pair[],
  { file, path, conf }: ConfPlace,
): SourceValue[] {
  return [...new Map(pairs)].map(([name, value]) => ({ file, path, kind, name, value, conf }));
}

function scriptValues(script: string, { file, path, conf }: ConfPlace): SourceValue[] {
  const value = normalizedScript(script);
  return value ? [{ file, path, kind: 'file', name: conf, value, conf, script }] : [];
}

function propertyValues(text: string, place: ConfPlace): SourceValue[] {
  const pairs = readProperties(text).map(({ key, value }): Pair => [key, value]);
  return pairValues('key', pairs, place);
}

function wholeFileValues(text: string, place: ConfPlace): SourceValue[] {
  const lines = text.split('\n').filter((line) => !COMMENT_OR_BLANK.test(line));
  if (lines.length === 0) return [];
  return pairValues('file', [[place.conf, lines.join('\n')]], place);
}

function commandValues(
  field: string,
  argv: readonly string[],
  { file, path }: Place,
): SourceValue[] {
  const command = argv.join(' ');
  const flags = [...command.matchAll(FLAG_WITH_VALUE)].map(
    ([, name = '', value = '']): SourceValue => ({ kind: 'flag', name, value, file, path }),
  );
  const withoutFlags = command.replace(FLAG_WITH_VALUE, '').replace(/\s+/g, ' ').trim();

  return [...flags, { kind: 'field', name: field, value: withoutFlags, file, path, argv }];
}

/** Whether this is a version 1 Compose file, which has its services at the top level. */
function isFirstComposeFormat(document: unknown): boolean {
  const isService = (node: unknown) =>
    isRecord(node) && ['image', 'build', 'extends'].some((field) => field in node);
  return (
    isRecord(document) && !('services' in document) && Object.values(document).every(isService)
  );
}

/** The last one or two fields, such as `image` or `limits.memory`. */
function fieldName(path: readonly string[]): string {
  const includesParent = QUALIFYING_PARENT.test(path.at(-2) ?? '');
  return path.slice(includesParent ? -2 : -1).join('.');
}

/** Names the items of a list by their field `name`, so that an inserted item does not change the later ones. */
function namedItems(items: readonly unknown[]): [string, unknown][] {
  const taken = new Set<string>();
  return items.map((item, at) => {
    if (!isRecord(item) || typeof item.name !== 'string' || taken.has(item.name))
      return [`${at}`, item];
    taken.add(item.name);
    const isPair = 'value' in item && Object.keys(item).length === 2;
    return [item.name, isPair ? item.value : item];
  });
}

function parseDocuments(text: string): unknown[] | undefined {
  try {
    const documents = [
      ...parseAllDocuments(text, { merge: true, uniqueKeys: false, logLevel: 'silent' }),
    ];
    if (documents.some(({ errors }) => errors.length > 0)) return undefined;
    return documents
      .map((document) => document.toJS({ maxAliasCount: 10_000 }))
      .filter((data) => data !== null);
  } catch {
    return undefined;
  }
}

function envLines(text: string): Pair[] {
  return text.split(/\r?\n/).flatMap((line) => {
    const [, name, value = ''] = ASSIGNMENT.exec(line.trim().replace(/^export\s+/, '')) ?? [];
    return name === undefined ? [] : [[name, value.replace(QUOTED, '$2')] as const];
  });
}
