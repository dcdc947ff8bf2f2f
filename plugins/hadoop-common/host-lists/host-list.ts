/** The lists of included and excluded workers, in text, JSON and XML. Daemons, imports and plans all read them here. */

import { type HostPlan, type System, SystemError } from '../../../core/plugin/index.ts';
import { ioError, JavaException } from '../../../core/stdlib/java/index.ts';
import type { RoleFiles } from '../conf/hadoop-site.ts';
import { plannedKeys } from '../conf/planned.ts';
import type { HostEntry, HostList } from './entry.ts';
import { parseJsonHosts, writeJsonHosts } from './json.ts';
import { appendXmlHost, parseXmlHosts } from './xml.ts';

export const JSON_HOSTS_PROVIDER =
  'org.apache.hadoop.hdfs.server.blockmanagement.CombinedHostFileManager';

export type HostListFormat = 'text' | 'json' | 'xml';

export interface HostListFile {
  /** Empty if there is no such list. */
  readonly path: string;
  readonly format: HostListFormat;
}

export const EMPTY_HOST_LIST: Readonly<Record<HostListFormat, string>> = {
  text: '# none\n',
  json: '[]\n',
  xml: '<hosts></hosts>\n',
};

/** The file that a master reads for a key such as `dfs.hosts`. With JSON, one file includes and excludes DataNodes. */
export function hostListFile(key: string, get: (key: string) => string | undefined): HostListFile {
  const read = (name: string) => get(name)?.trim() ?? '';
  if (
    key.startsWith('dfs.') &&
    read('dfs.namenode.hosts.provider.classname') === JSON_HOSTS_PROVIDER
  )
    return { path: read('dfs.hosts'), format: 'json' };
  const path = read(key);
  const isXml = key === 'yarn.resourcemanager.nodes.exclude-path' && /\.xml$/i.test(path);
  return { path, format: isXml ? 'xml' : 'text' };
}

export function parseHostList(text: string, format: HostListFormat): HostList {
  if (format === 'json') return parseJsonHosts(text);
  if (format === 'xml') return parseXmlHosts(text);
  // Unlike in the file `workers`, only a `#` at the start of a word begins a comment.
  const words = text.replace(/(?<!\S)#.*/g, '').match(/\S+/g) ?? [];
  return { entries: words.map((name) => ({ name })) };
}

/** The text of a valid list with one more entry. In JSON, it takes the place of the entries with its name. */
export function withHostEntry(text: string, format: HostListFormat, entry: HostEntry): string {
  if (format === 'xml') return appendXmlHost(text, entry);
  if (format === 'text') return `${text.replace(/[^\n]$/, '$&\n')}${entry.name}\n`;
  const { entries } = parseJsonHosts(text);
  const isKnown = entries.some(({ name }) => name === entry.name);
  const changed = entries.map((old) => (old.name === entry.name ? { ...old, ...entry } : old));
  return writeJsonHosts(isKnown ? changed : [...entries, entry]);
}

/** Reads a list inside a daemon. A missing file in JSON counts as empty. @throws JavaException */
export function readHostList(sys: System, { path, format }: HostListFile): HostList {
  const isAbsent = path === '' || (format === 'json' && !sys.disk.exists(path));
  const list = parseHostList(isAbsent ? '' : readText(sys, path), format);
  if (list.error) throw list.error;
  return list;
}

export interface PlannedHostList extends HostListFile, HostList {
  /** The name of the file among those of the host. */
  readonly file: string;
  readonly text: string;
}

/** The list that a master will read for `key`. A file that the cluster lacks counts as empty. */
export function plannedHostList(host: HostPlan, key: string, role: RoleFiles): PlannedHostList {
  const keys = plannedKeys(host, role);
  const { path, format } = hostListFile(key, (name) => keys.get(name));
  const found = Object.values(host.conf).find((file) => file.path === path);
  const list = found ? parseHostList(found.text, format) : { entries: [] };
  return { path, format, file: found?.name ?? path, text: found?.text ?? '', ...list };
}

function readText(sys: System, path: string): string {
  try {
    return sys.disk.readText(path);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    if (error.code === 'EISDIR') throw ioError('Is a directory');
    const kind = error.code === 'EACCES' ? 'AccessDenied' : 'NoSuchFile';
    throw new JavaException(`java.nio.file.${kind}Exception`, path);
  }
}
