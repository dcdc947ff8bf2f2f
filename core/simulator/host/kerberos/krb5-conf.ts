/** `/etc/krb5.conf`: the realm of a host, and the hosts of its KDCs. `kdc.conf` has the same syntax. */

import { type Disk, SystemError } from '../system.ts';

export const KRB5_CONF = '/etc/krb5.conf';
/** This file exists on every host if the cluster has a KDC. If it is missing, logins are not checked. */
export const REALM_FILE = '/etc/krb5.conf.d/realm.conf';

const COMMENT = /^[#;]/;
/** Captures the path in `include PATH` or `includedir PATH`. */
const INCLUDE_DIRECTIVE = /^include(?:dir)?\s+(\S+)/;
/** Captures the name in `[realms]`. Here and below, an optional `*` is accepted and ignored. */
const SECTION_HEADER = /^\[\s*([^\]]+?)\s*\]\*?$/;
/** Captures both sides of `name = value`. The value `{` opens a subsection. */
const SETTING = /^([^={}]+?)\*?\s*=\s*(.*)$/;
const SUBSECTION_END = /^\}\*?$/;

export class Krb5Conf {
  /** Maps a setting's path, such as `libdefaults/default_realm`, to its values in file order. */
  private readonly values = new Map<string, string[]>();
  /** True if some line is neither a setting nor a section header. The MIT Kerberos tools reject such a file. */
  isMalformed = false;

  /** Loads a host's Kerberos configuration. A missing file is treated as empty. */
  static load(disk: Disk, path = KRB5_CONF): Krb5Conf {
    const conf = new Krb5Conf();
    conf.read(disk, path, []);
    return conf;
  }

  kdcsOf(realm: string): string[] {
    return this.all('realms', realm, 'kdc').flatMap((text) => text.split(/[\s,]+/));
  }

  /** Returns the first value of a setting, e.g. `conf.get('realms', 'LAB', 'kdc')`. */
  get(...names: readonly string[]): string | undefined {
    return this.all(...names)[0];
  }

  all(...names: readonly string[]): readonly string[] {
    return this.values.get(names.join('/')) ?? [];
  }

  get defaultRealm(): string | undefined {
    return this.get('libdefaults', 'default_realm') ?? this.get('default_realm');
  }

  private read(disk: Disk, path: string, includers: readonly string[]): void {
    if (includers.includes(path)) {
      this.isMalformed = true;
      return;
    }

    const text = readOrEmpty(disk, path);
    let scope: string[] = [];
    for (const line of text.split(/\r?\n|\r/).map((part) => part.trim())) {
      if (line === '' || COMMENT.test(line)) continue;

      const includedPath = INCLUDE_DIRECTIVE.exec(line)?.[1];
      if (includedPath === undefined) {
        scope = this.readLine(line, scope);
      } else {
        for (const file of filesAt(disk, includedPath)) this.read(disk, file, [...includers, path]);
      }
    }

    if (isInSubsection(scope)) this.isMalformed = true;
  }

  /** Returns the scope of the next line: its section and open subsections, such as `['realms', 'LAB']`. */
  private readLine(line: string, scope: string[]): string[] {
    const section = SECTION_HEADER.exec(line)?.[1];
    if (section !== undefined) return [section];
    if (SUBSECTION_END.test(line) && isInSubsection(scope)) return scope.slice(0, -1);

    const setting = SETTING.exec(line);
    if (!setting) {
      this.isMalformed = true;
      return scope;
    }

    const [, name = '', value = ''] = setting;
    if (value === '{') return [...scope, name];
    this.add([...scope, name], value);
    return scope;
  }

  private add(names: readonly string[], value: string): void {
    const key = names.join('/');
    this.values.set(key, [...this.all(key), value.replace(/^"(.*)"$/, '$1')]);
  }
}

function isInSubsection(scope: readonly string[]): boolean {
  return scope.length > 1;
}

/** The default realm in the text of a `krb5.conf` that is not yet on a disk. */
export function defaultRealmIn(text = ''): string | undefined {
  return /^\s*default_realm\s*=\s*(\S+)/m.exec(text)?.[1];
}

/** Whether a KDC checks the logins of this cluster. */
export function hasKdc(disk: Disk): boolean {
  return disk.exists(REALM_FILE);
}

function readOrEmpty(disk: Disk, path: string): string {
  try {
    return disk.readText(path);
  } catch (error) {
    if (error instanceof SystemError) return '';
    throw error;
  }
}

/** Matches the file names that `includedir` reads. Backups such as `realm.conf.old` do not match. */
const INCLUDED = /^([\w-]+|[^.].*\.conf)$/;

function filesAt(disk: Disk, path: string): string[] {
  if (!disk.exists(path)) return [];
  if (disk.stat(path).kind === 'file') return [path];
  const directory = path.replace(/\/$/, '');
  const names = disk.list(directory).filter((name) => INCLUDED.test(name));
  return names.map((name) => `${directory}/${name}`);
}

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/** Parses `10h`, `1d 12h 30m`, `10 minutes`, `1:30:00`, or seconds. Undefined for other text. */
export function parseLifetimeMs(text: string): number | undefined {
  const clock = /^(\d+):(\d\d)(?::(\d\d))?$/.exec(text.trim());
  if (clock) {
    const [, hours, minutes, seconds = 0] = clock;
    return (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * 1_000;
  }
  if (!/^\s*(\d+\s*([smhd][a-z]*)?\s*)+$/i.test(text)) return undefined;
  const parts = [...text.matchAll(/(\d+)\s*([smhd]?)/gi)];
  const seconds = parts.map(([, n, unit = '']) => Number(n) * (SECONDS[unit.toLowerCase()] ?? 1));
  return seconds.reduce((sum, second) => sum + second, 0) * 1_000;
}
