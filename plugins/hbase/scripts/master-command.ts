/** `HMasterCommandLine`: the subcommands of `hbase master` that do not run a master. */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { COMMAND_STARTUP, HadoopProcess, isJava, JavaException } from '../../hadoop-common/api.ts';
import { ZooKeeperRegistry } from '../client/registry.ts';
import { HBASE_FILES } from '../conf/places.ts';
import { MASTER_SERVICE, type MasterService } from '../protocols/master-service.ts';
import { readMaster } from '../protocols/messages.ts';
import { serverAddress } from '../protocols/names.ts';
import { ZKWatcher } from '../zookeeper/zk-watcher.ts';
import { readTextIfExists } from './environment.ts';

const USAGE = `Usage: Master [opts] start|stop|clear
 start  run a master
 stop   with --shutDownCluster: end the master and all RegionServers
 clear  remove the znode that a dead master has left`;

const NO_SHUTDOWN =
  'To shutdown the master run hbase-daemon.sh stop master or send a kill signal to the HMaster pid, and to stop HBase Cluster run "stop-hbase.sh" or "hbase master stop --shutDownCluster"';

const NO_NODE = 'org.apache.zookeeper.KeeperException$NoNodeException';

const POLL_MS = 1_000;

export const masterCommand: CommandDefinition = {
  summary: "Shuts down the cluster, or deletes a crashed master's znode",
  usage: 'hbase master stop --shutDownCluster | clear',
  startup: COMMAND_STARTUP,
  async main(sys, [action, option]) {
    if (action !== 'stop' && action !== 'clear' && action !== 'delete') return sys.fail(1, USAGE);
    if (action === 'stop' && option !== '--shutDownCluster') return sys.fail(1, NO_SHUTDOWN);
    // Requires a path: after a power loss, the file from which scripts read the znode's path may be empty.
    if (action === 'delete' && !option?.startsWith('/')) return sys.fail(1, USAGE);

    const process = new HadoopProcess(sys, ...HBASE_FILES);
    if (action === 'stop') return shutDown(process);

    const { conf, log } = process;
    const expired = (why: string): never => sys.exit(sys.fail(1, why));
    const zk = new ZKWatcher({
      sys,
      conf,
      log,
      identifier: 'clean znode for master',
      expired,
      takesAnyPath: action === 'delete',
    });

    if (action === 'delete') await zk.delete(option!);
    else {
      const own = readTextIfExists(sys, sys.env.get('HBASE_ZNODE_FILE') ?? '')?.trim();
      if (own !== undefined && own === (await activeMaster(zk))) await zk.delete(zk.paths.master);
    }

    await zk.zk.close();
    return 0;
  },
};

/** Shuts the cluster down as an ordinary client, and waits until the master is gone. */
async function shutDown({ sys, conf, rpc, log }: HadoopProcess): Promise<number> {
  const registry = new ZooKeeperRegistry(sys, conf);
  try {
    const active = await registeredMaster(registry);
    if (active === undefined) return sys.fail(1, 'Failed to stop master: there is none');
    await rpc.proxy<MasterService>(MASTER_SERVICE, serverAddress(active)).shutdown({});
    while ((await registeredMaster(registry)) === active) await sys.sleep(POLL_MS);
    return 0;
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    log.error('master.HMasterCommandLine', 'Failed to stop master', error);
    return 1;
  } finally {
    await registry.close();
  }
}

async function registeredMaster(registry: ZooKeeperRegistry): Promise<string | undefined> {
  try {
    return await registry.activeMaster();
  } catch (error) {
    if (isJava(error, NO_NODE)) return undefined;
    throw error;
  }
}

async function activeMaster(zk: ZKWatcher): Promise<string | undefined> {
  return readMaster((await zk.read(zk.paths.master)) ?? '');
}
