/** Usage and help texts of `hdfs haadmin`. */

import { GENERIC_USAGE } from '../tool/generic-options.ts';

export interface UsageInfo {
  readonly args?: string;
  readonly help: string;
}

export type UsageTable = Readonly<Record<string, UsageInfo>>;

/** `HAAdmin.USAGE` and `DFSHAAdmin.USAGE_DFS_ONLY`, sorted by name. */
export const HA_ADMIN_USAGE: UsageTable = {
  '-checkHealth': {
    args: '<serviceId>',
    help: 'Ends with an error if the service is not healthy.',
  },
  '-failover': {
    args: '[--forcefence] [--forceactive] <serviceId> <serviceId>',
    help: 'Makes the first service standby and the second one active.',
  },
  '-getAllServiceState': { help: 'Shows the state of each service.' },
  '-getServiceState': {
    args: '<serviceId>',
    help: 'Shows whether a service is active, standby or observer.',
  },
  '-help': { args: '<command>', help: 'Explains a command.' },
  '-transitionToActive': {
    args: '[--forceactive] <serviceId>',
    help: 'Makes a service active, without fencing.',
  },
  '-transitionToObserver': { args: '<serviceId>', help: 'Makes a standby an observer.' },
  '-transitionToStandby': { args: '<serviceId>', help: 'Makes a service standby.' },
};

const bracketed = (name: string, { args }: UsageInfo): string =>
  args === undefined ? `[${name}]` : `[${name} ${args}]`;

/** `printUsage`. @param title `Usage: haadmin [-ns <nameserviceId>]` */
export function fullUsage(title: string, table: UsageTable): string {
  const lines = Object.entries(table).map(([name, info]) => `    ${bracketed(name, info)}\n`);
  return `${title}\n${lines.join('')}\n${GENERIC_USAGE}`;
}

/** `printUsage` of one command. */
export function commandUsage(title: string, name: string, info: UsageInfo): string {
  return `${title} ${bracketed(name, info)}\n`;
}

/** `help`: `-failover [<args>]: description` */
export function commandHelp(name: string, { args, help }: UsageInfo): string {
  return args === undefined ? `${name}: ${help}\n` : `${name} [${args}]: ${help}\n`;
}
