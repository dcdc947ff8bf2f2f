/** Builds a NameNode's journal sets: all journals for writing (shared first), and the shared one for a standby. */

import type { System } from '../../../../core/plugin/index.ts';
import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import { ioException, type Logger, type RpcClient } from '../../../hadoop-common/api.ts';
import { type NamespaceInfo, QuorumJournalManager } from '../../../journalnode/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import type { NodeConf } from '../startup/node-conf.ts';
import { FileJournalManager } from './file-journal-manager.ts';
import type { Journal, JournalSet } from './journal-set.ts';

export interface JournalsOptions {
  readonly sys: System;
  readonly log: Logger;
  readonly rpc: RpcClient;
  readonly node: NodeConf;
  readonly terminate: (why: string) => Promise<void>;
  readonly namespaceInfo: () => NamespaceInfo;
}

/** Creates the quorum journal client, resolving the JournalNodes' names on each call. @throws JavaException */
export function sharedJournal(
  options: Omit<JournalsOptions, 'terminate'>,
): QuorumJournalManager | undefined {
  const { sys, log, rpc, node, namespaceInfo } = options;
  if (node.sharedEdits === undefined) return undefined;
  const { conf, nameserviceId = null, sharedEdits: uri } = node;
  const nsInfo = namespaceInfo();
  try {
    return new QuorumJournalManager(sys, conf, rpc, { uri, nsInfo, nameserviceId, log });
  } catch (error) {
    const cause = `Caused by: ${ioException(error).text}`;
    throw illegalArgument(`Unable to construct journal, ${uri}\n${cause}`);
  }
}

export function createJournalSets(
  options: JournalsOptions,
): Record<'read' | 'write' | 'local', () => JournalSet> {
  const { sys, log, node, terminate } = options;
  const minimum = node.conf.read(hdfsKeys['dfs.namenode.edits.dir.minimum']);
  const setOf = (journals: readonly Journal[]) => ({ journals, minimum, terminate, log });

  const shared = (): Journal[] => {
    const manager = sharedJournal(options);
    return manager ? [{ manager, required: true }] : [];
  };

  const own = (): Journal[] =>
    node.editsDirs.map((dir) => ({
      manager: new FileJournalManager(sys, log, dir),
      required: node.requiredEditsDirs.includes(dir),
    }));

  return {
    read: () => setOf(shared()),
    write: () => setOf([...shared(), ...own()]),
    local: () => setOf(own()),
  };
}
