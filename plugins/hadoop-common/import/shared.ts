/** Helpers that the imports of HDFS, YARN and HBase share. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import type {
  DraftCluster,
  DraftHost,
  ImportSource,
  MissingConf,
  Placement,
} from '../../../core/plugin/internal.ts';
import { type Statement, weighedAsGuess } from '../../../core/plugin/internal.ts';
import { defaultRealmIn } from '../../../core/plugin/kerberos.ts';
import type { HadoopKey } from '../conf/hadoop-key.ts';
import type { RoleFiles } from '../conf/hadoop-site.ts';
import { plannedKeys } from '../conf/planned.ts';
import { readSize } from '../conf/values.ts';
import { writtenKeys } from '../conf/written-keys.ts';
import { assume } from './wordings.ts';

export const WITH_DATANODES = assume('with-datanodes');

/** Chooses hosts for a worker role that no file lists: hosts where the import saw the role, or else `usual`. */
export function placeWorkers(
  cluster: DraftCluster,
  role: string,
  usual: readonly DraftHost[],
  where: Statement,
): Placement {
  const shown = cluster.hosts.filter((host) => host.shown.includes(role));
  return shown.length > 0
    ? { hosts: shown }
    : { hosts: usual, ...assume('worker-placement', { role, where }) };
}

/** Whether a management tool or a container image writes the addresses in this file. */
export function isWrittenElsewhere(
  { isManaged, texts, listed }: ImportSource,
  file: string,
  role: string,
): boolean {
  const isInImage = listed.some(({ shown, isExact }) => shown.includes(role) && !isExact);
  return isManaged || (isInImage && !texts.has(file));
}

/** Images whose own site files set nothing, so that variables and mounts show all keys. */
export const STOCK_IMAGE = /^(docker\.io\/)?(apache|bde2020)\//;

/** Whether the role runs in such an image, so that a key which the source lacks is really missing. */
export function showsAllKeys({ listed }: ImportSource, role: string): boolean {
  return listed.some(({ shown, image = '' }) => shown.includes(role) && STOCK_IMAGE.test(image));
}

/** Notes that `file` is only in the image of `role`, where the import cannot read it. */
export function fileOnlyInImage(
  { texts, listed }: ImportSource,
  file: string,
  role: string,
): MissingConf[] {
  const { image } =
    listed.find(
      (host) => host.shown.includes(role) && host.image && !STOCK_IMAGE.test(host.image),
    ) ?? {};
  if (image === undefined || texts.has(file)) return [];

  return [
    {
      ...assume('file-only-in-image', { file, image }),
      affects: { verdicts: 'services', roles: [role] },
      supply: `the \`${file}\` of a running container, next to the source`,
      conf: {},
    },
  ];
}

/** Returns an error if several masters run in containers but `file`, with their HA settings, was not imported. */
export function checkFailoverFile(
  { texts, listed }: ImportSource,
  file: string,
  role: string,
): string | undefined {
  const masters = listed.filter(({ shown, variables }) => variables && shown.includes(role));
  if (masters.length < 2 || texts.has(file)) return undefined;
  return `It runs ${masters.length} ${role}s, but has no \`${file}\` and no variables for one. Copy the configuration files out of a running container, and put them next to it.`;
}

/** Returns a function that reads the space that this key keeps free. */
export function spaceReservedBy({ name }: HadoopKey<number>, role: RoleFiles, unitBytes = 1) {
  return (host: HostPlan) => {
    const value = plannedKeys(host, role).get(name)?.trim() ?? '';
    const isSize = /^\d{1,18}[kmgt]?$/i.test(value);
    return isSize ? { key: name, bytes: readSize(value) * unitBytes } : undefined;
  };
}

/** Returns the entries of `keys` that are not yet set in the host's configuration. */
export function unsetKeys(
  host: HostPlan,
  keys: Readonly<Record<string, string>>,
): Record<string, string> {
  const known = writtenKeys(host);
  return Object.fromEntries(Object.entries(keys).filter(([key]) => known.get(key) === undefined));
}

/** Wraps the keys that the import had to guess as a `MissingConf`. Returns an empty list if there are none. */
export function assumedConf(
  assumption: Omit<MissingConf, 'conf'>,
  conf: Readonly<Record<string, Readonly<Record<string, string>>>>,
): MissingConf[] {
  const files = Object.entries(conf).filter(([, keys]) => Object.keys(keys).length > 0);
  return files.length > 0 ? [{ ...assumption, conf: Object.fromEntries(files) }] : [];
}

/** The value that an import assumes for a keytab property. */
export function assumedKeytabPath(key: string): string {
  return `/etc/security/keytabs/${key.split('.').slice(0, 2).join('.')}.keytab`;
}

/**
 * Adds keytabs, because client files name the principals of daemons but no keytabs.
 * @param logins maps each keytab key to the matching principal key
 */
export function assumedKeytabs(
  host: HostPlan,
  { named }: ImportSource,
  file: string,
  logins: Readonly<Record<string, string>>,
): MissingConf[] {
  const keys = writtenKeys(host);
  const hasKdc = named.some(({ role }) => role === 'krb5kdc');
  if (!hasKdc || Object.keys(logins).some((key) => keys.get(key) !== undefined)) return [];

  // Hadoop replaces `_HOST` only in a principal that has a realm.
  const realm =
    /@(.*)/.exec(keys.get('dfs.namenode.kerberos.principal') ?? '')?.[1] ??
    defaultRealmIn(host.conf['krb5.conf']?.text);
  const usual =
    Object.values(logins).flatMap((key) => keys.get(key) ?? [])[0] ??
    `${file.split('-')[0]}/_HOST${realm ? `@${realm}` : ''}`;
  const site = Object.entries(logins).flatMap(([table, principal]) => [
    [table, assumedKeytabPath(table)],
    [principal, usual],
  ]);

  return assumedConf(weighedAsGuess(assume('keytabs', { file })), {
    [file]: unsetKeys(host, Object.fromEntries(site)),
  });
}
