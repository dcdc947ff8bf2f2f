/** `ConnectionImplementation.getMaster` and `MasterCallable`: calls to the active master. */

import type { System } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { JavaException, type Remote, resultOrException } from '../../hadoop-common/api.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { MasterService, SubmittedProcedure } from '../protocols/master-service.ts';
import { ignoreJava } from '../server/remote-error.ts';
import type { ZooKeeperRegistry } from './registry.ts';
import type { RetryingCaller } from './retrying-caller.ts';
import type { Servers } from './servers.ts';

/** The client of 2.5.13 asks again once it holds its lock, so a silent master costs two time-outs. */
const CHECKS_OF_KNOWN_MASTER = 2;

/** `hbase.client.sync.wait.timeout.msec`. The master goes on with the procedure after it. */
const SYNC_WAIT_MS = 600_000;

type ProcedureResult = Awaited<ReturnType<MasterService['getProcedureResult']>>;

/** @throws JavaException if the procedure has failed, or is unknown */
function isFinished({ state, error }: ProcedureResult, procId: number): boolean {
  if (error) throw new JavaException(error.javaClass, error.message, { remote: true });
  if (state === 'NOT_FOUND') throw ioError(`The procedure ${procId} is unknown to the master`);
  return state === 'FINISHED';
}

export class MasterCalls {
  private known: Remote<MasterService> | undefined;

  constructor(
    private readonly sys: System,
    private readonly servers: Servers,
    private readonly registry: ZooKeeperRegistry,
    private readonly caller: RetryingCaller,
  ) {}

  call<T>(send: (master: Remote<MasterService>) => Promise<T>): Promise<T> {
    return this.caller.call(async () => send(await this.master()));
  }

  /** Submits a master procedure and waits for it to finish. @throws JavaException if the procedure fails */
  async run(submit: (master: Remote<MasterService>) => Promise<SubmittedProcedure>): Promise<void> {
    const { procId } = await this.call(submit);
    const { clock } = this.sys;
    const deadlineMs = clock.monotonic() + SYNC_WAIT_MS;

    let lastFailure: JavaException | undefined;
    for (const pauses = this.caller.pauses(); clock.monotonic() < deadlineMs;) {
      const answer = await resultOrException(() =>
        this.call((master) => master.getProcedureResult({ procId })),
      );
      // Without a master the client goes on asking, since the next master resumes the procedure.
      if (answer instanceof JavaException) lastFailure = answer;
      else if (isFinished(answer, procId)) return;
      await this.sys.sleep(pauses.next().value);
    }
    if (lastFailure) throw lastFailure;

    const why = `java.util.concurrent.TimeoutException: The procedure ${procId} is still running`;
    throw hbaseException('timeout', why);
  }

  /** Returns the cached master if it is still running. Otherwise looks up the active master in ZooKeeper. */
  private async master(): Promise<Remote<MasterService>> {
    for (let check = 0; check < CHECKS_OF_KNOWN_MASTER; check++) {
      const { known } = this;
      // A concurrent call may replace or clear the cached master during the check.
      if (known && (await known.isMasterRunning({}).catch(ignoreJava))) return this.known ?? known;
    }
    this.known = undefined;

    const server = await this.registry.activeMaster();
    if (server === undefined) {
      const message = "Can't get master address from ZooKeeper; znode data == null";
      throw hbaseException('masterNotRunning', message);
    }

    const master = this.servers.master(server);
    await master.isMasterRunning({});
    this.known = master;
    return master;
  }
}
