/** Finds the programs of this machine that real runs need, and says in one message which are missing. */

import { accessSync, constants, existsSync, readFileSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** Program -> the Debian package that has it. */
const FOR_HOSTS = {
  unshare: 'util-linux',
  nsenter: 'util-linux',
  ip: 'iproute2',
  nft: 'nftables',
  bwrap: 'bubblewrap',
};
const ADMINISTRATION = ['/usr/sbin', '/sbin'];
/** What hosts see of this machine's programs. */
const ON_HOSTS = ['/usr/bin', '/bin', ...ADMINISTRATION];
/** Hadoop 3.3 needs calls that Java 23 took away. */
const JAVA = { oldest: 11, newest: 22 };

export interface Jdk {
  readonly home: string;
  readonly version: string;
}

/** The user's PATH often lacks the folders of `ip` and `nft`. */
export function searchPath(): string {
  return [process.env.PATH ?? '', ...ADMINISTRATION].join(delimiter);
}

export function findProgram(
  name: string,
  folders = searchPath().split(delimiter),
): string | undefined {
  return folders.map((folder) => join(folder, name)).find(isExecutable);
}

/** The JDK of `JAVA_HOME`, or else that of the `javac` on the PATH, if its version will do. */
export function findJdk(): Jdk | undefined {
  const { JAVA_HOME } = process.env;
  const javac = findProgram('javac', JAVA_HOME ? [join(JAVA_HOME, 'bin')] : undefined);
  const home = javac && dirname(dirname(realpathSync(javac)));
  if (!home || !existsSync(join(home, 'release'))) return undefined;
  const [, version = ''] =
    /^JAVA_VERSION="(.*)"/m.exec(readFileSync(join(home, 'release'), 'utf8')) ?? [];
  const major = Number.parseInt(version, 10);
  return major >= JAVA.oldest && major <= JAVA.newest ? { home, version } : undefined;
}

/** What keeps hosts from being made at all. */
export function missingForHosts(): string[] {
  if (process.platform !== 'linux') return ['Linux'];
  return described(FOR_HOSTS, (name) => findProgram(name));
}

/** @param onHosts programs that hosts need -> their packages */
export function missingSoftware(
  onHosts: Readonly<Record<string, string>>,
  needsMaven: boolean,
): string[] {
  const jdk = `a JDK from ${JAVA.oldest} to ${JAVA.newest} (openjdk-17-jdk-headless)`;
  return [
    ...(findJdk() ? [] : [process.env.JAVA_HOME ? `${jdk} in JAVA_HOME` : jdk]),
    ...(needsMaven ? described({ mvn: 'maven' }, (name) => findProgram(name)) : []),
    ...(process.platform === 'linux'
      ? described(onHosts, (name) => findProgram(name, ON_HOSTS))
      : []),
  ];
}

function described(
  packages: Readonly<Record<string, string>>,
  find: (name: string) => string | undefined,
): string[] {
  return Object.entries(packages).flatMap(([name, from]) =>
    find(name) ? [] : `\`${name}\` (${from})`,
  );
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
