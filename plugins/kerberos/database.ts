/** The database of a KDC: its principals with their keys. `kadmin.local` and the KDC share the file. */

import type { System } from '../../core/plugin/index.ts';
import { Krb5Conf, parseJsonLines, parseLifetimeMs } from '../../core/plugin/kerberos.ts';

export const KDC_FOLDER = '/var/kerberos/krb5kdc';
export const DATABASE = `${KDC_FOLDER}/principal`;
export const KDC_CONF = `${KDC_FOLDER}/kdc.conf`;

export interface Principal {
  /** `nn/m1@LAB` */
  readonly name: string;
  readonly kvno: number;
  readonly key: string;
  readonly changedMs: number;
  readonly modifiedMs?: number;
  /** Limits of this principal, in addition to the limits of the realm. */
  readonly maxLifeMs?: number;
  readonly maxRenewableMs?: number;
  readonly expiresMs?: number;
  /** `-allow_tix` */
  readonly isLocked?: boolean;
}

export type Database = ReadonlyMap<string, Principal>;

export function formatDatabase(principals: Iterable<Principal>): string {
  return [...principals].map((principal) => `${JSON.stringify(principal)}\n`).join('');
}

/** @throws SystemError if this host has no KDC database */
export function readDatabase({ disk }: System): Map<string, Principal> {
  const principals = parseJsonLines<Principal>(disk.readText(DATABASE));
  return new Map(principals.map((principal) => [principal.name, principal]));
}

/** Returns a caching reader for the KDC, which rereads the database file only after it has changed. */
export function databaseReader(sys: System): () => Database {
  let version = '';
  let database: Database = new Map();
  return () => {
    const { size, modifiedMs } = sys.disk.stat(DATABASE);
    const now = `${size} ${modifiedMs}`;
    if (now !== version) database = readDatabase(sys);
    version = now;
    return database;
  };
}

export interface Limits {
  readonly maxLifeMs: number;
  readonly maxRenewableMs: number;
}

/** `max_life` and `max_renewable_life` of `kdc.conf`, with MIT's defaults. */
export function limitsOf(sys: System, realm: string): Limits {
  const conf = Krb5Conf.load(sys.disk, KDC_CONF);
  const read = (name: string) => parseLifetimeMs(conf.get('realms', realm, name) ?? '');
  return {
    maxLifeMs: read('max_life') ?? 86_400_000,
    maxRenewableMs: read('max_renewable_life') ?? 0,
  };
}
