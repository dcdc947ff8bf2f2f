/** `Balancer.runOneIteration`: plans moves from the DataNode reports, executes them, and prints a progress row. */

import {
  DEFAULT_RACK,
  describeException,
  type HadoopProcess,
  JavaException,
} from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { HDFS_EXCEPTION } from '../../namenode/namesystem/exceptions.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import { Dispatcher } from './dispatcher.ts';
import { BALANCER_LOG, byteDesc, dateColumn } from './format.ts';
import type { NameNodeConnector } from './name-node-connector.ts';
import type { BalancerParameters } from './parameters.ts';
import { isDataNodeListed, MovePlan } from './plan.ts';

export interface BalancerRun extends Pick<HadoopProcess, 'sys' | 'conf' | 'log'> {
  readonly parameters: BalancerParameters;
}

/** `ExitStatus`, as process exit codes. */
export const EXIT = {
  success: 0,
  inProgress: 1,
  noMoveBlock: 254,
  noMoveProgress: 253,
  ioException: 252,
  illegalArguments: 251,
  unfinalizedUpgrade: 249,
} as const;

const NOT_FINALIZED =
  'Balancer exiting as upgrade is not finalized, please finalize the HDFS upgrade before running the balancer.';

interface Outcome {
  readonly exit: number;
  /** -1 after an error. */
  readonly bytesLeftToMove: number;
  readonly bytesBeingMoved: number;
}

/** The numeric keys that each iteration logs. */
const LIMITS = [
  'dfs.namenode.get-blocks.max-qps',
  'dfs.balancer.movedWinWidth',
  'dfs.balancer.moverThreads',
  'dfs.balancer.dispatcherThreads',
  'dfs.balancer.getBlocks.size',
  'dfs.balancer.getBlocks.min-block-size',
  'dfs.datanode.balance.max.concurrent.moves',
  'dfs.datanode.balance.bandwidthPerSec',
  'dfs.balancer.max-size-to-move',
  'dfs.blocksize',
] as const;

/** @returns an exit code from {@link EXIT}. @throws JavaException if a numeric key is invalid */
export async function runBalancerIteration(
  run: BalancerRun,
  connector: NameNodeConnector,
  number: number,
): Promise<number> {
  const { sys } = run;
  checkLimits(run);

  const { exit, bytesLeftToMove, bytesBeingMoved } = await move(run, connector).catch((error) => {
    if (!isIoException(error)) throw error;
    sys.print(`${exceptionText(error)}.  Exiting ...`);
    return { exit: EXIT.ioException, bytesLeftToMove: -1, bytesBeingMoved: -1 };
  });
  const row = [
    `${dateColumn(sys.clock.wall())} ${String(number).padStart(10)}`,
    byteDesc(connector.bytesMoved).padStart(19),
    byteDesc(bytesLeftToMove).padStart(18),
    byteDesc(bytesBeingMoved).padStart(17),
    String(connector.blocksMoved).padStart(17),
    connector.fs.uri,
  ];
  sys.print(row.join('  '));
  return exit;
}

/** Reads and checks the numeric keys of the balancer. */
function checkLimits({ conf, log }: BalancerRun): void {
  for (const name of LIMITS) {
    const key = hdfsKeys[name];
    const value = conf.read(key);
    log.info(BALANCER_LOG, `${name} = ${value} (default=${key.parse(key.default ?? '')})`);
    if (value <= 0)
      throw new JavaException(HDFS_EXCEPTION.illegalArgument, `${name} = ${value} <= 0`);
  }
}

async function move(run: BalancerRun, connector: NameNodeConnector): Promise<Outcome> {
  const { sys, log } = run;
  const say = (text: string) => log.info(BALANCER_LOG, text);
  const plan = await planFor(run, connector);
  const { bytesLeftToMove } = plan;
  if (bytesLeftToMove === 0) return { exit: EXIT.success, bytesLeftToMove, bytesBeingMoved: 0 };
  say(`Need to move ${byteDesc(bytesLeftToMove)} to make the cluster balanced.`);

  // During an upgrade, DataNodes keep deleted replicas, so a move frees no space.
  if (!run.parameters.runsDuringUpgrade && (await connector.isUpgrading())) {
    sys.stderr.write(`${NOT_FINALIZED}\n`);
    log.error(BALANCER_LOG, NOT_FINALIZED);
    return { exit: EXIT.unfinalizedUpgrade, bytesLeftToMove, bytesBeingMoved: -1 };
  }

  const bytesBeingMoved = plan.choose();
  if (bytesBeingMoved === 0) {
    sys.print('No block can be moved. Exiting...');
    return { exit: EXIT.noMoveBlock, bytesLeftToMove, bytesBeingMoved };
  }

  const tasks = [...plan.sources].reduce((count, source) => count + source.tasks.length, 0);
  say(`Will move ${byteDesc(bytesBeingMoved)}  in this iteration for ${connector}`);
  say(`Total target DataNodes in this iteration: ${tasks}`);

  const moved = await new Dispatcher(connector, plan).run();
  const exit = connector.shouldContinue(moved) ? EXIT.inProgress : EXIT.noMoveProgress;
  return { exit, bytesLeftToMove, bytesBeingMoved };
}

/** `Dispatcher.init`: creates the plan from the in-service DataNodes that `-include` and `-exclude` allow. */
async function planFor(run: BalancerRun, { client }: NameNodeConnector): Promise<MovePlan> {
  const { sys, conf, log, parameters } = run;
  const { excluded, included } = parameters;
  const reports = await client.namenode.getDatanodeStorageReport({ type: 'LIVE' });
  const used = reports.filter(({ datanode }) => {
    const isIncluded = included.size === 0 || isDataNodeListed(included, datanode);
    return datanode.adminState === 'Normal' && isIncluded && !isDataNodeListed(excluded, datanode);
  });
  const shuffled = sys.random('Balancer').shuffle(used);

  for (const { datanode } of shuffled) {
    const path = `${datanode.rack ?? DEFAULT_RACK}/${xferAddress(datanode)}`;
    log.info('net.NetworkTopology', `Adding a new node: ${path}`);
  }
  return new MovePlan(log, conf, parameters, shuffled);
}

/** Whether Java treats the error as an `IOException`. Every remote exception is one. */
export function isIoException(error: unknown): error is JavaException {
  if (!(error instanceof JavaException)) return false;
  return (
    error.remote ||
    !/^java\.lang\.|^org\.apache\.commons\.cli\.|IllegalArgument/.test(error.javaClass)
  );
}

export function exceptionText(error: JavaException): string {
  // Hadoop prints a remote stack trace here. Only its leading newline is reproduced.
  const text = error.javaClass === HDFS_EXCEPTION.safeMode ? error.text : describeException(error);
  return error.remote ? `${text}\n` : text;
}
