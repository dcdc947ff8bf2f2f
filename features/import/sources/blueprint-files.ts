/** Builds configuration files from an Ambari blueprint and its cluster template. */

import type { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import {
  type ConfFile,
  confFileFromKeys,
  type KeySetter,
  type LocatedValue,
  type SourceHost,
  withoutSharedFiles,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';

const GROUP = /%HOSTGROUP::([^%]+)%/;

/** Matches a `{{…}}` placeholder, which Ambari fills in on each host. */
const TEMPLATE = /\{\{.*\}\}/;
/** A group without hosts leaves one behind. */
const SEPARATOR_OF_EMPTY_ITEM = /(?<=^|[,;]|:\/\/)[,;]|[,;](?=$|\/)/g;

export interface HostGroup {
  readonly name: string;
  /** Its entry in the blueprint, and then the one in the template. */
  readonly entries: readonly DocumentNode[];
  readonly machines: readonly SourceHost[];
}

/** Reads `configurations`. A key with a `{{…}}` placeholder is dropped, so its default applies. */
export class Configurations {
  /** The simulated keys that were dropped. */
  readonly templatedKeys = new Set<string>();

  constructor(
    private readonly input: ImportInput,
    private readonly systems: PluginCatalog,
    private readonly machinesByGroup: ReadonlyMap<string, readonly SourceHost[]>,
  ) {}

  /**
   * The template overrides the blueprint, and a group's settings override the cluster's.
   * @param roots the blueprint, and then its template
   */
  clusterFiles(roots: readonly DocumentNode[], groups: readonly HostGroup[]): ConfFile[] {
    const shared = this.#files(roots);
    const groupFiles = groups.flatMap(({ name, entries }) =>
      this.#files([...roots, ...entries], this.#hostsOf(name)),
    );
    return [...shared, ...withoutSharedFiles(groupFiles, shared)];
  }

  /** Later owners override earlier ones. */
  #files(owners: readonly DocumentNode[], hosts?: readonly string[]): ConfFile[] {
    const { systems } = this;
    const sections = owners
      .flatMap((owner) => owner.get('configurations').items)
      .flatMap(({ entries }) => entries);

    return [...systems.files.keys()].flatMap((name) => {
      const maps = propertyMapsOf(name, sections);
      if (!systems.hasKeys(name) || maps.length === 0) return [];

      const copy = confFileFromKeys(systems, name, this.#keys(name, maps), keySetterIn(maps));
      return { ...copy, hosts };
    });
  }

  #keys(file: string, maps: readonly DocumentNode[]): Map<string, LocatedValue> {
    const keys = new Map<string, LocatedValue>();

    for (const [key, node] of maps.flatMap(({ entries }) => entries)) {
      if (node.text === undefined) continue;
      if (TEMPLATE.test(node.text)) {
        if (this.systems.isSimulated(file, key)) this.templatedKeys.add(key);
        keys.delete(key);
        continue;
      }

      const value = withHosts(node.text, (group) => this.#referencedHosts(group, node));
      keys.set(key, { value, at: () => node.at() });
    }

    return keys;
  }

  #referencedHosts(group: string, reference: DocumentNode): string[] {
    const hosts = this.#hostsOf(group);
    if (!hosts) this.input.report('import/unknown-group', { group }, reference.at());
    return hosts ?? [];
  }

  #hostsOf(group: string): string[] | undefined {
    return this.machinesByGroup.get(group)?.map(({ name }) => name);
  }
}

function propertyMapsOf(file: string, sections: DocumentNode['entries']): DocumentNode[] {
  return sections
    .filter(([type]) => type === file || `${type}.xml` === file)
    .map(([, body]) => (body.get('properties').isMap ? body.get('properties') : body));
}

/** Edits the map whose value is in effect, and adds a new key to the first. */
function keySetterIn(maps: readonly DocumentNode[]): KeySetter {
  return (files, key, value) => {
    const map = maps.findLast((candidate) => candidate.get(key).exists) ?? maps[0]!;
    files.change(map.file, (text) => map.withEntry(text, [key], value));
    return undefined;
  };
}

/** Replaces each `%HOSTGROUP::…%` by the hosts of that group. In a URL, semicolons separate them. */
function withHosts(value: string, hostsOf: (group: string) => readonly string[]): string {
  const separator = /^\w+:\/\/[^,]*$/.test(value) ? ';' : ',';
  const filled = value.replace(
    new RegExp(`${GROUP.source}(:\\d+)?`, 'g'),
    (_all, group: string, port = '') =>
      hostsOf(group)
        .map((host) => host + port)
        .join(separator),
  );
  return filled === value ? value : filled.replace(SEPARATOR_OF_EMPTY_ITEM, '');
}
