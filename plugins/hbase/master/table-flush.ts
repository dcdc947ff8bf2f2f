/** `MasterFlushTableProcedureManager`: the flush of a table begins only if all its RegionServers hear of it. */

import { hbaseException } from '../protocols/exceptions.ts';
import type { ServerName, TableName } from '../protocols/regions.ts';
import { EXECUTE_PROCEDURES, type ExecuteProcedures } from '../protocols/servers.ts';
import { ignoreJava } from '../server/remote-error.ts';
import { ensureBarrier } from '../zookeeper/barrier-folders.ts';
import type { MasterContext } from './context.ts';

/** `hbase.flush.master.timeoutMillis` */
const TIMEOUT_MS = 60_000;

/** A server that cannot be reached is left to the client, which asks each for the flush itself. @throws TimeoutException */
export async function announceFlush(
  { server, assignment }: MasterContext,
  table: TableName,
): Promise<void> {
  const { sys, zk } = server;
  const start = sys.clock.wall();
  await ensureBarrier(zk, 'flush-table-proc');

  const members = new Set(assignment.states.ofTable(table).flatMap((node) => node.server ?? []));
  const hears = (member: ServerName) =>
    server.remote<ExecuteProcedures>(EXECUTE_PROCEDURES, member).joinFlush({}).catch(ignoreJava);
  if (!(await Promise.all([...members].map(hears))).includes(false)) return;

  await sys.sleep(TIMEOUT_MS);
  const end = sys.clock.wall();
  const passed = `Start:${start}, End:${end}, diff:${end - start}, max:${TIMEOUT_MS} ms`;
  const text = `Timeout elapsed! Source:Timeout caused Foreign Exception ${passed}`;
  throw hbaseException('procedureTimeout', text);
}
