/** Finds the programs that real runs need on this machine, and lists the missing ones. */

import { accessSync, constants, existsSync, readFileSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { RealDefinition } from '../../../core/plugin/real.ts';

/** Program name -> the Debian package that provides it. */
const NETWORK_PROGRAMS = {
  unshare: 'util-linux',
  nsenter: 'util-linux',
  ip: 'iproute2',
  nft: 'nftables',
};
const SBIN_DIRECTORIES = ['/usr/sbin', '/sbin'];
/** The folders on this machine whose programs the sandboxed hosts can run. */
const HOST_PATH = ['/usr/bin', '/bin', ...SBIN_DIRECTORIES];
/** The range that was tested. A plugin may lower its upper end. */
const JAVA = { oldest: 11, newest: 25 };

export interface Jdk {
  readonly home: string;
  readonly version: string;
}

/** Returns the user's PATH plus the sbin folders, since PATH often lacks them and `ip` and `nft` are there. */
export function searchPath(): string {
  return [process.env.PATH ?? '', ...SBIN_DIRECTORIES].join(delimiter);
}

function findProgram(
  name: string,
  directories = searchPath().split(delimiter),
): string | undefined {
  return directories.map((directory) => join(directory, name)).find(isExecutable);
}

function newestJavaFor(plugins: readonly RealDefinition[]): number {
  return Math.min(JAVA.newest, ...plugins.flatMap(({ newestJava }) => newestJava ?? []));
}

/** Finds the JDK through `JAVA_HOME`, or else `javac` on the PATH. Undefined if its version is unsupported. */
export function findJdk(plugins: readonly RealDefinition[]): Jdk | undefined {
  const { JAVA_HOME } = process.env;
  const javac = findProgram('javac', JAVA_HOME ? [join(JAVA_HOME, 'bin')] : undefined);
  const home = javac && dirname(dirname(realpathSync(javac)));
  if (!home || !existsSync(join(home, 'release'))) return undefined;
  const [, version = ''] =
    /^JAVA_VERSION="(.*)"/m.exec(readFileSync(join(home, 'release'), 'utf8')) ?? [];
  const major = Number.parseInt(version, 10);
  return major >= JAVA.oldest && major <= newestJavaFor(plugins) ? { home, version } : undefined;
}

export function missingSandboxTools(): string[] {
  return missingNetworkTools({ bwrap: 'bubblewrap' });
}

/** @param extraPrograms more programs, each mapped to its package name */
export function missingNetworkTools(extraPrograms: Readonly<Record<string, string>>): string[] {
  if (process.platform !== 'linux') return ['Linux'];
  return describeMissing({ ...NETWORK_PROGRAMS, ...extraPrograms });
}

/** @param onHosts the programs that the sandboxed hosts need, each mapped to its package name */
export function missingSoftware(
  plugins: readonly RealDefinition[],
  onHosts: Readonly<Record<string, string>>,
  needsMaven: boolean,
): string[] {
  const jdk = `a JDK from ${JAVA.oldest} to ${newestJavaFor(plugins)} (openjdk-17-jdk-headless)`;
  return [
    ...(findJdk(plugins) ? [] : [process.env.JAVA_HOME ? `${jdk} in JAVA_HOME` : jdk]),
    ...(needsMaven ? describeMissing({ mvn: 'maven' }) : []),
    ...(process.platform === 'linux' ? describeMissing(onHosts, HOST_PATH) : []),
  ];
}

function describeMissing(
  packages: Readonly<Record<string, string>>,
  directories?: string[],
): string[] {
  const missing = Object.entries(packages).filter(([name]) => !findProgram(name, directories));
  return missing.map(([name, from]) => `\`${name}\` (${from})`);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
