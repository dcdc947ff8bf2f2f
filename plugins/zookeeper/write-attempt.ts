/** The client that decides `cluster: serving`: it creates a znode in each ensemble, with the settings of `zkCli.sh`. */

import type { CheckWorld, System, TraceValue, Truth, Verdict } from '../../core/plugin/index.ts';
import { hostPlan } from '../../core/plugin/internal.ts';
import { type Client, connect, is, KeeperException } from '../../core/plugin/zookeeper.ts';
import { Perm } from '../../core/plugin/zookeeper-engine.ts';
import { javaBoolean } from '../../core/stdlib/java/index.ts';
import { CAN_WRITE, cannotWrite, mayNotWrite } from '../basics/api.ts';
import { readTextIfExists } from './commands/java-tool.ts';
import { jvmFlags, readEnvironment, readProfile } from './commands/zk-env.ts';
import { isOutage } from './workloads/clients.ts';
import { clientPort, ROLE, ZOOKEEPER_HOME_DIR, zooCfgKeys } from './zoo-cfg.ts';

const RETRY_MS = 1_000;
/** Two session timeouts of `zkCli.sh`, which is time enough to try every server. */
const CONNECT_TIMEOUT_MS = 60_000;

/** A server with the ports of the cluster file, which are those that its clients know. */
type Server = {
  readonly host: string;
  readonly clientPort?: number;
  readonly secureClientPort?: number;
};

export function target(world: CheckWorld): Server[][] {
  const serverOn = (host: string): Server => {
    const plan = hostPlan(world.cluster, host);
    const keys = zooCfgKeys(plan);
    const secureClientPort = Number(keys.secureClientPort ?? 0);
    const isTlsOnly = secureClientPort > 0 && keys.clientPort === undefined;
    return {
      host,
      ...(!isTlsOnly && { clientPort: clientPort(plan) }),
      ...(secureClientPort > 0 && { secureClientPort }),
    };
  };
  return world.groupsOf(ROLE).map(({ hosts }) => hosts.map(serverOn));
}

export async function attempt(sys: System, ensembles: TraceValue): Promise<Verdict<Truth>> {
  await readProfile(sys);
  const found = await readEnvironment(sys, `${ZOOKEEPER_HOME_DIR}/bin`);
  const properties = jvmFlags(sys, 'CLIENT_JVMFLAGS', 'JVMFLAGS');
  const key = javaBoolean(properties.get('zookeeper.client.secure'))
    ? 'secureClientPort'
    : 'clientPort';

  // A client learns of a moved port from the file on its own host.
  const ownFile =
    typeof found === 'number' ? '' : (readTextIfExists(sys, `${found.cfgDir}/zoo.cfg`) ?? '');
  const ownPort = ownFile
    .split('\n')
    .findLast((line) => line.startsWith(`${key}=`))
    ?.split('=')[1]
    ?.trim();

  for (const servers of ensembles as Server[][]) {
    const addresses = servers.flatMap((server) =>
      [server[key], ownPort].flatMap((port) => (port ? `${server.host}:${port}` : [])),
    );
    if (addresses.length === 0)
      return mayNotWrite(`its settings need a ${key}, and no server has one`);
    const verdict = await createZnode(sys, [...new Set(addresses)], properties);
    if (verdict.holds !== true) return verdict;
  }

  return CAN_WRITE;
}

/** Retries after a lost connection. */
async function createZnode(
  sys: System,
  addresses: readonly string[],
  properties: ReadonlyMap<string, string>,
): Promise<Verdict<Truth>> {
  const deadlineMs = sys.clock.monotonic() + CONNECT_TIMEOUT_MS;
  for (;;) {
    try {
      const client = await connect(sys, addresses, { properties, waitMs: CONNECT_TIMEOUT_MS });
      return await createBelowRoot(client, `/serving-${sys.host.name}`);
    } catch (error) {
      if (!(error instanceof KeeperException)) throw error;
      if (!isOutage(error)) return mayNotWrite(error.message);
      if (sys.clock.monotonic() >= deadlineMs) return cannotWrite(error.message);
      await sys.sleep(RETRY_MS);
    }
  }
}

/** @throws KeeperException, also if the root refuses this client but may admit one with credentials */
async function createBelowRoot(client: Client, path: string): Promise<Verdict<Truth>> {
  try {
    await client.tryCreate(path, '');
    return CAN_WRITE;
  } catch (error) {
    if (!is(error, 'noAuth')) throw error;
    const { acl } = await client.getACL('/');
    if (acl.some(({ perms }) => perms & Perm.create)) throw error;
    return cannotWrite('the ACL of / lets no client create a znode');
  }
}
