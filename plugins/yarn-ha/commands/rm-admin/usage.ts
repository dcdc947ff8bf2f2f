/** Usage and help texts of `yarn rmadmin`. */

import {
  GENERIC_USAGE,
  HA_ADMIN_USAGE,
  type UsageInfo,
  type UsageTable,
} from '../../../hadoop-common/api.ts';

export const ADMIN_USAGE: UsageTable = {
  '-refreshQueues': { help: "Reads the scheduler's file again." },
  '-refreshNodes': {
    args: '[-g|graceful [timeout in seconds] -client|server]',
    help: 'Reads the lists of hosts again. With -g, nodes finish their work first; -client waits for that.',
  },
  '-refreshNodesResources': { help: 'Reads the resources of nodes again.' },
  '-refreshSuperUserGroupsConfiguration': { help: 'Reads again who may act for others.' },
  '-refreshUserToGroupsMappings': { help: 'Forgets the groups that it has looked up.' },
  '-refreshAdminAcls': { help: 'Reads again who is an administrator.' },
  '-refreshServiceAcl': { help: 'Reads hadoop-policy.xml again.' },
  '-getGroups': { args: '[username]', help: "Shows a user's groups." },
  '-addToClusterNodeLabels': {
    args: '<"label1(exclusive=true),label2(exclusive=false),label3">',
    help: 'Not modelled.',
  },
  '-removeFromClusterNodeLabels': { args: '<label1,label2,label3>', help: 'Not modelled.' },
  '-replaceLabelsOnNode': {
    args: '<"node1[:port]=label1,label2 node2[:port]=label1,label2"> [-failOnUnknownNodes]',
    help: 'Not modelled.',
  },
  '-directlyAccessNodeLabelStore': { help: 'Not modelled.' },
  '-refreshClusterMaxPriority': { help: 'Reads the highest priority again.' },
  '-updateNodeResource': {
    args: '[NodeID] [MemSize] [vCores] ([OvercommitTimeout]) | [NodeID] [resourcetypes] ([OvercommitTimeout])',
    help: 'Not modelled.',
  },
};

const HA_COMMANDS = [
  '-transitionToActive',
  '-transitionToStandby',
  '-getServiceState',
  '-getAllServiceState',
  '-checkHealth',
];

/** `HAAdmin.USAGE`, for a cluster with high availability. */
export const HA_USAGE: UsageTable = Object.fromEntries(
  HA_COMMANDS.map((name) => [name, HA_ADMIN_USAGE[name] as UsageInfo]),
);

const entries = (hasSeveral: boolean): (readonly [string, UsageInfo])[] => [
  ...Object.entries(ADMIN_USAGE),
  ...(hasSeveral ? Object.entries(HA_USAGE) : []),
];

/** `printUsage`: the usage of one command, or of all commands if the name is unknown. */
export function rmAdminUsage(command: string, hasSeveral: boolean): string {
  const all = { ...ADMIN_USAGE, ...HA_USAGE };
  const info = Object.hasOwn(all, command) ? all[command] : undefined;
  if (info) {
    const args = info.args === undefined ? '' : ` ${info.args}`;
    const isForSeveral = Object.hasOwn(HA_USAGE, command);
    const limit = isForSeveral ? `${command} can only be used when RM HA is enabled` : '';
    return `Usage: yarn rmadmin [${command}${args}]\n${limit}\n${GENERIC_USAGE}`;
  }

  const lines = entries(hasSeveral).map(([name, { args }]) => {
    const isShort = args === undefined && Object.hasOwn(HA_USAGE, name);
    return `   ${name}${isShort ? '' : ` ${args ?? ''}`}\n`;
  });
  return `Usage: yarn rmadmin\n${lines.join('')}   -help [cmd]\n\n${GENERIC_USAGE}`;
}

export function rmAdminHelp(hasSeveral: boolean): string {
  const lines = entries(hasSeveral).map(
    ([name, { args, help }]) => `   ${args === undefined ? name : `${name} ${args}`}: ${help}\n`,
  );
  return `Usage: yarn rmadmin\n${lines.join('')}   -help [cmd]: Shows this text.\n\n${GENERIC_USAGE}`;
}
