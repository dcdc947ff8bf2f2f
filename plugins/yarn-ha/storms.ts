/** The operator commands and settings that `quorate explore` uses for YARN. */

import type { StormsDefinition } from '../../core/plugin/index.ts';
import { decommissionCommands, hostsOf, KeyChanges } from '../hadoop-common/api.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from './keys/index.ts';
import { resourceManager } from './resourcemanager/role.ts';

const EXCLUDED = '/root/yarn.exclude';
const EXCLUDE_PATH = yarnKeys['yarn.resourcemanager.nodes.exclude-path'];

export const storms: StormsDefinition = {
  commands(cluster, client) {
    const masters = cluster.hosts.filter(({ roles }) => roles.includes('ResourceManager'));
    const failovers = (masters.length > 1 ? masters : []).map((host) => ({
      kind: 'yarn-failover',
      step: {
        host: client,
        run: `echo Y | yarn rmadmin -transitionToStandby --forcemanual ${resourceManager.id?.(host)} &`,
      },
    }));

    const hasOwnList = Boolean(
      new KeyChanges(cluster, RESOURCEMANAGER_FILES).valueOf(EXCLUDE_PATH),
    );
    const excluding = decommissionCommands({
      kind: 'yarn-decommission',
      masters: masters.map(({ name }) => name),
      workers: hasOwnList || masters.length === 0 ? [] : hostsOf(cluster, 'NodeManager'),
      path: EXCLUDED,
      conf: { 'yarn-site.xml': { [EXCLUDE_PATH.name]: EXCLUDED } },
      refresh: 'yarn rmadmin -refreshNodes',
      list: 'yarn node -list -all',
    });
    return [...failovers, ...excluding];
  },
  keys: () => [
    { 'yarn-site.xml': { 'hadoop.zk.retry-interval-ms': 30_000 } },
    { 'yarn-site.xml': { 'yarn.resourcemanager.connect.retry-interval.ms': 2_000 } },
  ],
};
