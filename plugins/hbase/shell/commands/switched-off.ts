/** Commands of features that are disabled by default. They answer as HBase does in that case. */

import { ANY_NUMBER, type CommandGroup, type ShellCommand } from '../command.ts';
import { notModelled, RubyError } from '../ruby/errors.ts';

const AUTHORIZATION = 'hbase.security.authorization';
const SLOW_LOG = 'hbase.regionserver.slowlog.buffer.enabled';

/** Creates the command for a feature that needs a coprocessor. Coprocessors are not modelled. */
function disabled(feature: string, what: string): ShellCommand {
  return {
    takes: [0, ANY_NUMBER],
    about: `${what} are off in this cluster.`,
    run({ conf }) {
      if (conf.get(AUTHORIZATION)?.trim() === 'true') throw notModelled(`${what} are`);
      throw new RubyError('ArgumentError', `DISABLED: ${feature} not available`);
    },
  };
}

/** Creates a command that reads a buffer of recent events. The buffer is empty unless `key` enables it. */
function emptyBuffer(name: string, key: string): ShellCommand {
  return {
    takes: [0, ANY_NUMBER],
    about: `Show recent events. They are not kept unless ${key} is true.`,
    run(shell) {
      if (shell.conf.get(key)?.trim() === 'true') throw notModelled(`The key ${key} is`);
      shell.console.line(`Retrieved ${name}`);
    },
  };
}

const security = disabled('Security features are', 'Permissions');
const labels = disabled('Visibility labels feature is', 'Visibility labels');

export const disabledFeatureCommands: CommandGroup = {
  grant: security,
  revoke: security,
  user_permission: {
    ...security,
    run(shell) {
      shell.console.header('User', 'Namespace,Table,Family,Qualifier:Permission');
      return security.run(shell);
    },
  },
  add_labels: labels,
  clear_auths: labels,
  get_auths: labels,
  list_labels: labels,
  set_auths: labels,
  set_visibility: labels,
  get_balancer_decisions: emptyBuffer(
    'BalancerDecision Responses',
    'hbase.master.balancer.decision.buffer.enabled',
  ),
  get_balancer_rejections: emptyBuffer(
    'BalancerRejection Responses',
    'hbase.master.balancer.rejection.buffer.enabled',
  ),
  get_largelog_responses: emptyBuffer('LargeLog Responses from RegionServers', SLOW_LOG),
  get_slowlog_responses: emptyBuffer('SlowLog Responses from RegionServers', SLOW_LOG),
  list_security_capabilities: {
    about: 'List the security features that the cluster has.',
    examples: ['list_security_capabilities'],
    run(shell) {
      shell.console.line('SIMPLE_AUTHENTICATION');
      return ['SIMPLE_AUTHENTICATION'];
    },
  },
  is_in_maintenance_mode: {
    about: 'Tell whether the master runs in maintenance mode.',
    examples: ['is_in_maintenance_mode'],
    run(shell) {
      shell.console.row('false');
      return false;
    },
  },
};
