/**
 * The main program of a failover controller (ZKFC). Each start-up error has a distinct exit code. With
 * `-formatZK`, it only creates the election's znode; otherwise it runs until the elector fails fatally.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import { KeeperException } from '../../../../core/plugin/zookeeper.ts';
import { hadoopIllegalArgument, type JavaException } from '../../../../core/stdlib/java/index.ts';
import { zooKeeperPeers } from '../../../zookeeper/api.ts';
import { exceptionOf } from '../../async-helpers.ts';
import { releaseName } from '../../daemon/version.ts';
import { RpcServer } from '../../ipc/rpc-server.ts';
import type { RpcCall } from '../../ipc/types.ts';
import { confirmPrompt } from '../../tool/confirm-prompt.ts';
import { toJavaException } from '../elector/keeper-errors.ts';
import type { ParentZnode } from '../elector/parent-znode.ts';
import type { HAContext } from '../ha-context.ts';
import { ZKFC_PROTOCOL, type ZKFCProtocol } from '../ha-service-protocol.ts';
import { monitorHealth } from '../health-monitor.ts';
import { Candidate } from './candidate.ts';
import { publishControllerConditions } from './conditions.ts';
import { type ControlledService, runtimeException, ZKFC_LOG } from './controlled-service.ts';
import { gracefulFailover } from './graceful-failover.ts';
import { electorSettings } from './zk-settings.ts';

const EXIT = { notCleared: 1, declined: 2, noZnode: 3, noFencing: 4, manual: 5, noZooKeeper: 6 };
const FORMAT_FLAGS = ['-force', '-nonInteractive'];

export const ZKFC_USAGE = `Usage: hdfs zkfc [ -formatZK [-force] [-nonInteractive] ]
\t-force: replace the znode without asking
\t-nonInteractive: do not ask; fail if there is something to replace
`;

/** Returns the exit code. @throws JavaException */
export async function runController(
  context: HAContext,
  service: ControlledService,
  args: readonly string[],
): Promise<number> {
  const { log, sys } = context;
  const { target } = service;
  const end = (code: number, text: string, error?: JavaException) => {
    log.error(ZKFC_LOG, text, error);
    return code;
  };
  if (!target.isAutoFailoverEnabled) {
    const hint =
      'Please ensure that automatic failover is enabled in the configuration before running the ZK failover controller.';
    return end(EXIT.manual, `Automatic failover is not enabled for ${target}. ${hint}`);
  }
  const settings = electorSettings(context, service.scope, service.keySuffixes);
  let giveUp = (_why: string) => {};
  const givenUp = sys.promise<string>((resolve) => {
    giveUp = resolve;
  });
  const candidate = new Candidate(context, service, settings, (why) => {
    log.error(ZKFC_LOG, `Fatal error occurred:${why}`);
    giveUp(why);
  });
  publishControllerConditions(sys, candidate, settings.quorum);
  const { elector } = candidate;
  try {
    await elector.exclusively(() => elector.connect());
  } catch (error) {
    if (!(error instanceof KeeperException)) throw error;
    const text = `Unable to start failover controller. Unable to connect to ZooKeeper quorum at ${settings.quorum}. Please check the configured value for ha.zookeeper.quorum and ensure that ZooKeeper is running.`;
    return end(EXIT.noZooKeeper, text, toJavaException(error));
  }
  if (args.length > 0) {
    checkFormatLine(context, args);
    return elector.exclusively(() => format(context, elector.parentZnode, args));
  }
  if (!(await elector.exclusively(() => elector.parentZnode.exists()))) {
    const text =
      'Unable to start failover controller. Parent znode does not exist.\nRun with -formatZK flag to initialize ZooKeeper.';
    return end(EXIT.noZnode, text);
  }
  if (target.fencingProblem) {
    const text = `Fencing is not configured for ${target}.\nYou must configure a fencing method before using automatic failover.`;
    return end(EXIT.noFencing, text, target.fencingProblem);
  }

  sys.publish({ group: service.scope, peers: zooKeeperPeers(settings.quorum), idleState: null });
  const server = startRpcServer(context, candidate);
  const stopMonitor = monitorHealth(context, target, candidate);
  const failure = runtimeException(`ZK Failover Controller failed: ${await givenUp}`);
  server.stop();
  await elector.exclusively(() => elector.quitElection(true));
  stopMonitor();
  log.error(ZKFC_LOG, 'The failover controller encounters runtime error: ', failure);
  throw failure;
}

function startRpcServer(context: HAContext, candidate: Candidate): RpcServer {
  const { service } = candidate;
  const { host: bind, port } = service.bind;
  context.log.info(ZKFC_LOG, `ZKFC RpcServer binding to /${bind}:${port}`);

  const name = service.target.address.host;
  const server = new RpcServer(context.sys, { name, port, bind, handlers: 3 });

  const obey = async (call: RpcCall, order: () => Promise<void>) => {
    service.admit(call);
    await order();
    return null;
  };

  server.serve<ZKFCProtocol>(ZKFC_PROTOCOL, {
    cedeActive: ({ millisToCede }, call) => obey(call, () => candidate.cede(millisToCede, call)),
    gracefulFailover: (_, call) => obey(call, () => gracefulFailover(context, candidate)),
  });
  server.start();
  return server;
}

/** @throws JavaException HadoopIllegalArgumentException */
function checkFormatLine({ log, sys }: HAContext, args: readonly string[]): void {
  const bad = args.find((word, at) => !(at === 0 ? ['-formatZK'] : FORMAT_FLAGS).includes(word));
  if (bad === undefined) return;
  sys.stderr.write(`${ZKFC_USAGE}\n`);
  const error = hadoopIllegalArgument(`Bad argument: ${bad}`);
  log.error(ZKFC_LOG, 'The failover controller encounters runtime error', error);
  throw error;
}

/** @throws JavaException IOException */
async function format(
  { log, sys }: HAContext,
  znode: ParentZnode,
  flags: readonly string[],
): Promise<number> {
  const mayReplace = async () => {
    if (flags.includes('-force')) return true;
    if (flags.includes('-nonInteractive')) return false;
    const rule = '='.repeat(47);
    sys.stderr.write(
      `${rule}\nThe configured parent znode ${znode.path} already exists.\nAre you sure you want to clear all failover information from\nZooKeeper?\nWARNING: Before proceeding, ensure that all HDFS services and\nfailover controllers are stopped!\n${rule}\n`,
    );
    return confirmPrompt(sys, `Proceed formatting ${znode.path}?`);
  };

  const exists = await znode.exists();
  if (exists && !(await mayReplace())) return EXIT.declined;

  if (exists) notePossibleHang(sys);
  const error = exists && (await exceptionOf(() => znode.clear()));
  if (error) log.error(ZKFC_LOG, 'Unable to clear zk parent znode', error);
  else await znode.ensure();
  return error ? EXIT.notCleared : 0;
}

/** Seen on Hadoop 3.3.6, whose ZooKeeper 3.6.3 client can deadlock in `ZKUtil.deleteRecursive`. */
function notePossibleHang(sys: System): void {
  const release = releaseName(sys);
  if (release !== 'Hadoop 3.3.6') return;
  const what = msg`[format-zk-hangs] the command deletes the existing znodes and then hangs`;
  sys.caveat({ bug: 'ZOOKEEPER-4504', release, what, isPossible: true });
}
