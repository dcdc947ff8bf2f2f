/**
 * `hdfs namenode -bootstrapStandby`: fills the name directories with the newest image of another
 * NameNode. It first queries that NameNode, without changing anything locally, and then installs
 * its image. Each kind of failure has its own exit code.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  addressOf,
  type DaemonProcess,
  exceptionOf,
  JavaException,
  resultOrException,
  socketAddressText,
} from '../../../hadoop-common/api.ts';
import { LAYOUT_VERSION, type NamespaceInfo } from '../../../journalnode/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { NAMENODE_PROTOCOL, type NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import { md5Of } from '../image/md5-file.ts';
import { downloadImage } from '../image/transfer-fs-image.ts';
import { createNameNodeParts } from '../server/assemble.ts';
import type { NameNodeCore } from '../server/core.ts';
import { confirmFormat } from '../storage/confirm-format.ts';
import { observeStorageIds } from '../storage/storage-info.ts';
import { checkOwnId, describePeer, type NodeConf, type RemoteNameNode } from './node-conf.ts';

const LOGGER = 'ha.BootstrapStandby';
const OPTIONS = ['-force', '-nonInteractive', '-skipSharedEditsCheck'];
const USAGE = `Usage: BootstrapStandby [-force] [-nonInteractive] [-skipSharedEditsCheck]
\t-force: replace the name directory without asking
\t-nonInteractive: do not ask; fail if there is something to replace
\t-skipSharedEditsCheck: do not look whether the edits after the image can be read
`;

const EXIT_CODES = { noPeer: 2, otherLayout: 3, declined: 5, editsMissing: 6 };

interface Failure {
  readonly reason: keyof typeof EXIT_CODES;
  readonly logLine?: string;
}

/** The NameNode that is copied. */
interface Source {
  readonly peer: RemoteNameNode;
  readonly info: NamespaceInfo;
  /** The last txid in the source's newest image, and in its edit log. */
  readonly txids: { readonly image: number; readonly log: number };
}

/** Returns the exit code. @throws JavaException */
export async function bootstrapStandby(
  daemon: DaemonProcess,
  node: NodeConf,
  args: readonly string[],
): Promise<number> {
  checkInvocation(daemon.sys, node, args);
  const { core } = createNameNodeParts(daemon, node);
  const source = await describeSource(core);
  const failure = 'reason' in source ? source : await install(core, source, args);
  if (failure?.logLine) core.log.error(LOGGER, failure.logLine);
  return failure ? EXIT_CODES[failure.reason] : 0;
}

/** @throws JavaException */
function checkInvocation(sys: System, node: NodeConf, args: readonly string[]): void {
  const unknown = args.find((arg) => !OPTIONS.includes(arg));
  if (unknown !== undefined) sys.stderr.write(USAGE);
  const problem = [
    unknown !== undefined && `Illegal argument: ${unknown}`,
    !node.haEnabled && 'HA is not enabled for this namenode.',
    node.sharedEdits === undefined && 'Shared edits storage is not enabled for this namenode.',
  ].find(Boolean);
  if (problem) throw ioError(`org.apache.hadoop.HadoopIllegalArgumentException: ${problem}`);
  checkOwnId(node);
}

/** Uses the first of the other NameNodes that answers, active or not. @throws JavaException */
async function describeSource({ sys, log, rpc, node }: NameNodeCore): Promise<Source | Failure> {
  for (const { id, ipc } of node.others) {
    log.info(LOGGER, `Found nn: ${id}, ipc: ${socketAddressText(sys, ipc)}`);
    if (!addressOf(sys, ipc.host)) throw new JavaException('java.lang.NullPointerException');
  }

  for (const peer of node.others) {
    const namenode = rpc.proxy<NamenodeProtocol>(NAMENODE_PROTOCOL, peer.ipc);
    const info = await resultOrException(() => namenode.versionRequest({}));
    const address = socketAddressText(sys, peer.ipc);

    if (info instanceof JavaException) {
      const text = `Unable to fetch namespace information from remote NN at ${address}`;
      log.warn(LOGGER, `${text}: ${info.message}`);
      continue;
    }
    if (info.layoutVersion !== LAYOUT_VERSION) {
      const logLine = `Layout version on remote node (${info.layoutVersion}) does not match this node's layout version (${LAYOUT_VERSION})`;
      return { reason: 'otherLayout', logLine };
    }

    const rule = '='.repeat(53);
    sys.stdout.write(`${rule}
About to bootstrap Standby ID ${node.nameNodeId} from:
           Nameservice ID: ${node.nameserviceId}
        Other Namenode ID: ${peer.id}
  Other NN's HTTP address: http://${peer.http.host}:${peer.http.port}
  Other NN's IPC  address: ${address}
             Namespace ID: ${info.namespaceId}
            Block pool ID: ${info.blockPoolId}
               Cluster ID: ${info.clusterId}
           Layout version: ${info.layoutVersion}
       isUpgradeFinalized: ${await namenode.isUpgradeFinalized({})}
${rule}
`);

    const image = await namenode.getMostRecentCheckpointTxId({});
    return { peer, info, txids: { image, log: await namenode.getTransactionId({}) } };
  }

  const names = node.others.map((peer) => describePeer(sys, peer)).join(', ');
  const logLine = `Unable to fetch namespace information from any remote NN. Possible NameNodes: [${names}]`;
  return { reason: 'noPeer', logLine };
}

/** Installs the source's image. Formats before it checks the edits, so a failure leaves no image on disk. */
async function install(
  core: NameNodeCore,
  { peer, info, txids }: Source,
  args: readonly string[],
): Promise<Failure | undefined> {
  const { sys, log, node, image } = core;
  const { storage, editLog } = image;
  const prompt = { force: args.includes('-force'), interactive: !args.includes('-nonInteractive') };
  if (!(await confirmFormat(sys, storage.formattables, prompt))) return { reason: 'declined' };
  await storage.format(info);
  log.info('namenode.FSEditLog', 'Edit logging is async:true');
  editLog.openForRead();

  // Checks that the JournalNodes have all edits after the image, since the new standby needs them.
  if (txids.log !== txids.image && !args.includes('-skipSharedEditsCheck')) {
    const fromTxId = txids.image + 1;
    const onlyDurableTxns = node.conf.read(hdfsKeys['dfs.ha.tail-edits.in-progress']);
    const gap = await exceptionOf(() =>
      editLog.selectInputStreams({ fromTxId, inProgressOk: true, onlyDurableTxns }, txids.log),
    );
    if (gap) {
      const logLine = `Unable to read transaction ids ${fromTxId}-${txids.log} from the configured shared edits storage ${node.sharedEdits}. Please copy these logs into the shared edits storage or call saveNamespace on the active node.\nError: ${gap.message}`;
      return { reason: 'editsMissing', logLine };
    }
  }

  await storage.writeSeenTxId(txids.log);
  const txid = txids.image;
  const bytes = await downloadImage(core, { http: peer.http, info }, txid, true);
  await storage.writeCheckpoint(txid, bytes);
  await storage.inEveryImageDir((dir) => image.placeCheckpoint(dir, txid, md5Of(bytes)));
  log.info(LOGGER, 'Skipping InMemoryAliasMap bootstrap as it was not configured');
  observeStorageIds(sys, info);
  return undefined;
}
