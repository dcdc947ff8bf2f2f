/** Finds the programs that real runs need on this machine, and lists the missing ones. */

import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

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

/** Returns the user's PATH plus the sbin folders, since PATH often lacks them and `ip` and `nft` are there. */
export function searchPath(): string {
  return [process.env.PATH ?? '', ...SBIN_DIRECTORIES].join(delimiter);
}

/** Node may need these to find its libraries. Quorate's helper processes get no others, since some, like NODE_OPTIONS, would change it. */
export function loaderVariables(): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => /^(DY)?LD_/.test(name)));
}

/** The same, as arguments of `env`. */
export function loaderAssignments(): string[] {
  return Object.entries(loaderVariables()).map((pair) => pair.join('='));
}

export function findProgram(
  name: string,
  directories = searchPath().split(delimiter),
): string | undefined {
  return directories.map((directory) => join(directory, name)).find(isExecutable);
}

export function missingSandboxTools(): string[] {
  return missingNetworkTools({ bwrap: 'bubblewrap' });
}

export function missingDiskTools(): string[] {
  return describeMissing({ unshare: 'util-linux', nsenter: 'util-linux', mount: 'mount' });
}

/** @param extraPrograms more programs, each mapped to its package name */
export function missingNetworkTools(extraPrograms: Readonly<Record<string, string>>): string[] {
  if (process.platform !== 'linux') return ['Linux'];
  return describeMissing({ ...NETWORK_PROGRAMS, ...extraPrograms });
}

/** @param onHosts the programs that the sandboxed hosts need, each mapped to its package name */
export function missingSoftware(
  onHosts: Readonly<Record<string, string>>,
  needsMaven: boolean,
): string[] {
  return [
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
