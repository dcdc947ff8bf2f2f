/** Builds files from Cloudera Manager's settings. A "safety valve" is a setting whose value is a raw snippet of a file. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { DocumentNode } from '../../source-files/document.ts';
import { type ConfFile, confFileFromKeys, type LocatedValue } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { CANNOT_PATCH_CLOUDERA } from './cloudera.ts';

const TEMPLATE_VARIABLE = /\{\{([\w-]+)\}\}/g;
const UNFILLED_PLACEHOLDER = /\{\{|^<[\w ]+>$/;

interface Key extends LocatedValue {
  readonly file: string;
  readonly key: string;
}

/** Converts Cloudera settings to keys. A setting is a key with `_` for `.` and `-`, or a multi-key "safety valve". */
export class Settings {
  readonly unread = new Set<string>();
  /** The settings whose value does not fit the property of the same name. */
  readonly mismatched = new Set<string>();
  readonly #declared: ReadonlyMap<string, { file: string; key: string }>;
  readonly #variables: ReadonlyMap<string | undefined, string | undefined>;
  /** Caches the parsed keys of each service and group, since many hosts share them. */
  readonly #keysByOwner = new Map<DocumentNode, { plain: Key[]; valves: Key[] }>();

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
    const isOnlyPort = key.endsWith('address') && /^\d+$/.test(value);
    // The plugins fill in the host of each master.
    if (isOnlyPort) return [{ ...setting, value: `0.0.0.0:${value}` }];
    if (this.systems.accepts(file, key, value, at())) return [setting];
    this.mismatched.add(name);
    return [];
  }

  #keysOf(owner: DocumentNode): { plain: Key[]; valves: Key[] } {
    const cached = this.#keysByOwner.get(owner);
    if (cached) return cached;

    const keys = { plain: [] as Key[], valves: [] as Key[] };
    const settingListPaths = [['serviceConfigs'], ['configs'], ['config', 'items'], ['items']];
    for (const setting of settingListPaths.flatMap((path) => owner.get(...path).items)) {
      const name = setting.get('name').text ?? '';
      const value = this.#valueOf(setting);
      const at = () => setting.at();
      const key =
        this.#declared.get(normalize(name)) ??
        this.#declared.get(normalize(name.replace(/_list$/, '')));
      const valveKeys =
        value !== undefined && name.endsWith('safety_valve') ? this.#parseValve(name, value) : [];
      keys.valves.push(...valveKeys.map((valveKey) => ({ ...valveKey, at })));

      if (key && value !== undefined)
        keys.plain.push(...this.#asProperty(name, { ...key, value, at }));
      else if (valveKeys.length === 0 && !setting.has('ref')) this.unread.add(name);
    }

    this.#keysByOwner.set(owner, keys);
    return keys;
  }

  /** Returns the value of a setting, or undefined if it is an unfilled template variable. */
  #valueOf(setting: DocumentNode): string | undefined {
    const variable = setting.get('variable').text;
    const template =
      variable === undefined ? setting.get('value').text : this.#variables.get(variable);
    const value = template?.replace(
      TEMPLATE_VARIABLE,
      (reference, name) => this.#variables.get(name) ?? reference,
    );
    return value !== undefined && UNFILLED_PLACEHOLDER.test(value) ? undefined : value;
  }

  /** Parses a safety valve's keys. Each goes to the file that declares it, or else to the file the valve names. */
  #parseValve(valve: string, text: string): Key[] {
    const { systems } = this;
    const files = [...systems.files];
    const isXml = text.includes('<property');
    const format = isXml ? 'hadoop-xml' : 'properties';
    const [parseAsFile] =
      files.find(
        ([name, file]) =>
          file.format === format && (isXml || valve.startsWith(name.split('.')[0]!)),
      ) ?? [];
    if (parseAsFile === undefined || valve.includes('_env_')) return [];

    const fileNamedByValve = files.find(([name]) =>
      normalize(valve).includes(normalize(name.replace(/\.\w+$/, ''))),
    )?.[0];

    return systems
      .keysIn(parseAsFile, isXml ? `<configuration>${text}</configuration>` : text)
      .flatMap(({ key, value }) => {
        const file = isXml ? (systems.fileOf(key) ?? fileNamedByValve) : parseAsFile;
        if (file === undefined) this.unread.add(key);
        return file === undefined ? [] : { file, key, value };
      });
  }
}

function normalize(name: string): string {
  return name.toLowerCase().replace(/[._-]/g, '');
}
