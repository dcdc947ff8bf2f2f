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

export const synopsisOf = (name: string, { args }: UsageInfo): string =>
  args === undefined ? `[${name}]` : `[${name} ${args}]`;

/** `printUsage`. @param title `Usage: haadmin [-ns <nameserviceId>]` */
export function fullUsage(title: string): string {
  const lines = Object.entries(HA_ADMIN_USAGE).map(
    ([name, info]) => `    ${synopsisOf(name, info)}\n`,
  );
  return `${title}\n${lines.join('')}\n${GENERIC_USAGE}`;
}
