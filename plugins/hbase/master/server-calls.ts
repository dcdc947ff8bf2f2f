/**
 * The master's calls that hand work to a RegionServer (`RSProcedureDispatcher`). A server may have received a call that
 * failed, so the work can go elsewhere only once that server is dead. The master therefore retries, and finally
 * declares a server dead that it cannot connect to, even if its ZooKeeper session lives.
 */

import type { ReleaseTable } from '../../../core/plugin/internal.ts';
import {
  exceptionOf,
  JAVA,
  type JavaException,
  type Remote,
  SASL_EXCEPTION,
} from '../../hadoop-common/api.ts';
import { CAVEATS } from '../caveats.ts';
import { FailedServers } from '../client/failed-servers.ts';
import { HBASE_EXCEPTION } from '../protocols/exceptions.ts';
import { serverAddress } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import { EXECUTE_PROCEDURES, type ExecuteProcedures } from '../protocols/servers.ts';
import type { HBaseServer } from '../server/hbase-server.ts';

const LOG = 'procedure.RSProcedureDispatcher';
const MAX_PAUSE_MS = 10_000;

const RETRIES_CLOSED = 'master-retries-closed-connections';
const RETRIES_CONNECT = 'master-retries-failed-connections';

/** The errors that can expire a server, each with the behaviour of the releases in which it cannot. */
const EXPIRING_ERRORS = new Map<string, string>([
  [JAVA.eof, RETRIES_CLOSED],
  [JAVA.connect, RETRIES_CONNECT],
  [JAVA.connectTimeout, RETRIES_CONNECT],
  [JAVA.unknownHost, RETRIES_CONNECT],
]);

export const SERVER_CALL_DIFFERENCES: ReleaseTable['differences'] = [
  {
    before: '2.6.2',
    except: [{ since: '2.5.11', before: '2.6' }],
    behaviour: RETRIES_CLOSED,
    about: 'the master does not expire a RegionServer that keeps closing its connections',
    source: '`RSProcedureDispatcher` of 2.4.18, 2.5.10, 2.5.11, 2.6.1 and 2.6.2',
  },
  {
    before: '2.6.3',
    except: [{ since: '2.5.12', before: '2.6' }],
    behaviour: RETRIES_CONNECT,
    about: 'the master does not expire a RegionServer that it cannot connect to',
    source: '`RSProcedureDispatcher` of 2.5.11, 2.5.12, 2.6.2 and 2.6.3',
  },
];

type Call = (remote: Remote<ExecuteProcedures>) => Promise<void>;

interface KnownServers {
  online(): readonly ServerName[];
  isOnline(server: ServerName): boolean;
  expire(server: ServerName): void;
}

export class ServerCalls {
  private readonly failed: FailedServers;

  constructor(
    private readonly master: HBaseServer,
    private readonly servers: KnownServers,
  ) {
    this.failed = new FailedServers(master.sys);
  }

  /** Retries a call until it succeeds or the server is dead. */
  async send(server: ServerName, call: Call): Promise<void> {
    const { master, servers } = this;
    const limit = master.read('hbase.master.rs.remote.proc.fail.fast.limit');
    const intervalMs = master.read('hbase.regionserver.rpc.retry.interval');
    const attempt = () => call(master.remote<ExecuteProcedures>(EXECUTE_PROCEDURES, server));

    for (let attempts = 1; servers.isOnline(server); attempts++) {
      const error = await exceptionOf(() => this.failed.call(serverAddress(server), attempt));
      if (!error || !servers.isOnline(server)) return;
      if (error.rootClass === SASL_EXCEPTION) master.sys.caveat(CAVEATS.saslError);

      // Every failure counts towards the limit, but only the kind of the last one decides.
      if (attempts >= limit && this.expiresServer(error)) {
        const text = `Number of retries ${attempts} exceeded limit ${limit} for the given error type. Scheduling server crash for ${server}`;
        master.log.warn(LOG, text, error);
        return servers.expire(server);
      }

      master.log.warn(LOG, retryText(server, error, attempts - 1));
      const pauseMs = Math.min(intervalMs * attempts * attempts, MAX_PAUSE_MS);
      // Time has to pass even with an interval of 0, because a failed server is rejected without any I/O.
      await master.sys.sleep(Math.max(1, pauseMs));
    }
  }

  async sendToAll(call: Call): Promise<void> {
    await Promise.all(this.servers.online().map((server) => this.send(server, call)));
  }

  private expiresServer({ javaClass, remote }: JavaException): boolean {
    const exemption = EXPIRING_ERRORS.get(javaClass);
    if (remote || exemption === undefined) return false;
    return !this.master.sys.release.behaviours.includes(exemption);
  }
}

function retryText(server: ServerName, error: JavaException, retries: number): string {
  return error.javaClass === HBASE_EXCEPTION.serverStopped
    ? `${server} is aborted or stopped, for safety we still need to wait until it is fully dead, try=${retries}`
    : `request to ${server} failed due to ${error.text}, try=${retries}, retrying...`;
}
