/** `org.apache.hadoop.yarn.client.cli.RMAdminCLI`: `yarn rmadmin`. */

import { reportUsageError } from '../../../../core/plugin/internal.ts';
import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import {
  FAILED,
  HAAdmin,
  type HAServiceTarget,
  JavaException,
  type Remote,
  userOf,
} from '../../../hadoop-common/api.ts';
import { adminProxy } from '../../client/proxies.ts';
import { isHaEnabled } from '../../client/rm-addresses.ts';
import { RMHAServiceTarget } from '../../client/rm-ha-service-target.ts';
import { yarnKeys } from '../../keys/index.ts';
import type { ResourceManagerAdministrationProtocol } from '../../protocols/resource-manager-administration-protocol.ts';
import { defineYarnTool, notModelled } from '../cli/tool.ts';
import { parseRefresh, RefreshUsageError, refreshGracefully } from './refresh-nodes.ts';
import { ADMIN_USAGE, HA_USAGE, rmAdminHelp, rmAdminUsage } from './usage.ts';

type Administration = Remote<ResourceManagerAdministrationProtocol>;

/** Commands that only ask the active ResourceManager to reload part of its configuration. */
const REFRESH: Readonly<Record<string, (proxy: Administration) => Promise<void>>> = {
  '-refreshQueues': (proxy) => proxy.refreshQueues({}),
  '-refreshNodes': (proxy) => proxy.refreshNodes({}),
  '-refreshNodesResources': (proxy) => proxy.refreshNodesResources({}),
  '-refreshSuperUserGroupsConfiguration': (proxy) => proxy.refreshSuperUserGroupsConfiguration({}),
  '-refreshUserToGroupsMappings': (proxy) => proxy.refreshUserToGroupsMappings({}),
  '-refreshAdminAcls': (proxy) => proxy.refreshAdminAcls({}),
  '-refreshServiceAcl': (proxy) => proxy.refreshServiceAcls({}),
  '-refreshClusterMaxPriority': (proxy) => proxy.refreshClusterMaxPriority({}),
};

class RMAdminCLI extends HAAdmin {
  protected readonly usageTitle = 'Usage: rmadmin';

  protected get targetIds(): readonly string[] {
    return this.context.conf.read(yarnKeys['yarn.resourcemanager.ha.rm-ids']);
  }

  protected resolveTarget(id: string): HAServiceTarget {
    if (this.targetIds.includes(id)) return new RMHAServiceTarget(this.context, id);
    const ids = this.targetIds.map((targetId) => `${targetId} `).join('');
    throw illegalArgument(`${id} is not a valid serviceId. It should be one of ${ids}`);
  }

  protected override async runCommand(args: readonly string[]): Promise<number> {
    const { conf, sys } = this.context;
    const isHa = isHaEnabled(conf);
    const [command, ...words] = args;

    const usage = (of: string, code: number): number => {
      if (code !== 0) reportUsageError(sys);
      sys.stderr.write(rmAdminUsage(of, isHa));
      return code;
    };

    if (command === undefined) return usage('', FAILED);
    if (command === '-help') {
      if (words[0] !== undefined) return usage(words[0], 0);
      sys.stdout.write(rmAdminHelp(isHa));
      return 0;
    }

    if (Object.hasOwn(HA_USAGE, command)) {
      if (isHa) return super.runCommand(args);
      sys.print(`Cannot run ${command} when ResourceManager HA is not enabled`);
      return FAILED;
    }
    if (!Object.hasOwn(ADMIN_USAGE, command)) {
      sys.stderr.write(`${command.slice(1)}: Unknown command\n`);
      return usage('', FAILED);
    }

    const refresh = REFRESH[command];
    if (refresh && words.length > 0 && command !== '-refreshNodes') return usage(command, 0);
    if (!refresh && command !== '-getGroups') return notModelled(sys, `rmadmin ${command}`);

    try {
      const graceful = command === '-refreshNodes' ? parseRefresh(words) : undefined;
      if (graceful) await refreshGracefully(sys, adminProxy(this.context), graceful);
      else if (refresh) await refresh(adminProxy(this.context));
      else await this.printGroups(words);
      return 0;
    } catch (error) {
      if (error instanceof RefreshUsageError) {
        if (error.message !== '') sys.stderr.write(`${command.slice(1)}: ${error.message}\n`);
        return usage(command, FAILED);
      }
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(FAILED, `${command.slice(1)}: ${error.message.split('\n')[0]}`);
    }
  }

  private async printGroups(names: readonly string[]): Promise<void> {
    const { sys } = this.context;
    const proxy = adminProxy(this.context);
    for (const user of names.length === 0 ? [userOf(sys)] : names) {
      const groups = await proxy.getGroupsForUser({ user });
      sys.print(`${user} :${groups.map((group) => ` ${group}`).join('')}`);
    }
  }
}

export const rmAdminCli = defineYarnTool({
  summary: 'Shows and changes ResourceManager HA states: yarn rmadmin',
  usage: 'yarn rmadmin COMMAND [ARGS]',
  run: (context, args) => new RMAdminCLI(context).run(args),
});
