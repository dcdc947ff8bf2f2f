/** `NameNode.main`: runs a one-off command such as `-format`, or starts a NameNode. */

import type { System } from '../../../../core/plugin/index.ts';
import { type DaemonProcess, GENERIC_USAGE } from '../../../hadoop-common/api.ts';
import { LAYOUT_VERSION } from '../../../journalnode/api.ts';
import { checkBlockTokens } from '../../block-tokens.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { OBSERVER_BY_KEY } from '../../observers.ts';
import type { ServingState } from '../ha/ha-context.ts';
import { createNameNodeParts, NAMENODE_LOGGER } from '../server/assemble.ts';
import { startNameNode } from '../server/name-node.ts';
import { newClusterId } from '../storage/storage-info.ts';
import { bootstrapStandby } from './bootstrap-standby.ts';
import { checkValues } from './check-values.ts';
import { format } from './format.ts';
import { initializeSharedEdits } from './initialize-shared-edits.ts';
import { checkJournalSchemes, type NodeConf, readNodeConf } from './node-conf.ts';
import { NAMENODE_USAGE, parseStartupOption, type StartupOption } from './startup-option.ts';

/** Prints the help if requested. Returns the exit code, or undefined for other arguments. */
export function printHelpIfRequested(sys: System, args: readonly string[]): number | undefined {
  if (args.length !== 1 || !['-help', '--help', '-h'].includes(args[0]!)) return undefined;
  sys.stdout.write(`${NAMENODE_USAGE}\n${GENERIC_USAGE}`);
  return 0;
}

/** The exit code of a command, or undefined for a running NameNode. @throws JavaException */
export async function runNameNode(daemon: DaemonProcess): Promise<number | undefined> {
  const { args, log, sys } = daemon;
  log.info(NAMENODE_LOGGER, `createNameNode [${args.join(', ')}]`);
  const option = parseStartupOption(log, args);
  if (!option) {
    sys.stderr.write(`${NAMENODE_USAGE}\n`);
    return 0;
  }
  const code = await run(daemon, option);
  return code ? daemon.terminate(code) : code;
}

async function run(daemon: DaemonProcess, option: StartupOption): Promise<number | undefined> {
  const { log, sys } = daemon;
  if (option.name === 'genclusterid') {
    log.info(NAMENODE_LOGGER, `Generated new cluster id: ${newClusterId(sys)}`);
    return 0;
  }

  const node = readNodeConf(sys, daemon.conf);
  checkJournalSchemes(node);
  if (option.name !== 'bootstrapStandby') checkValues(daemon, node);

  switch (option.name) {
    case 'metadataVersion':
      sys.print(`HDFS Image Version: ${LAYOUT_VERSION}`);
      sys.print(`Software format version: ${LAYOUT_VERSION}`);
      return 0;
    case 'format':
      return await format(daemon, node, option);
    case 'bootstrapStandby':
      return await bootstrapStandby(daemon, node, option.args);
    case 'initializeSharedEdits':
      return await initializeSharedEdits(daemon, node, option);
    default: {
      checkBlockTokens(daemon, 'NameNode');
      await startNameNode(
        createNameNodeParts(daemon, node),
        firstState(daemon, node, option.name === 'observer'),
        option.name === 'rollingUpgrade',
      );
    }
  }
}

function firstState(
  { sys }: DaemonProcess,
  { conf, haEnabled }: NodeConf,
  hasObserverOption: boolean,
): ServingState {
  const isObserverByKey =
    conf.read(hdfsKeys['dfs.namenode.observer.enabled']) &&
    sys.release.behaviours.includes(OBSERVER_BY_KEY);
  if (!haEnabled) return 'active';
  return hasObserverOption || isObserverByKey ? 'observer' : 'standby';
}
