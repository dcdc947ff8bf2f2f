/** `journalnode`: JournalNodes, which store the edits of HA NameNodes, and their invariants. */

import { definePlugin } from '../../core/plugin/index.ts';
import { NO_REPLICAS, NO_WRITES } from '../../core/plugin/internal.ts';
import { siteFile } from '../hadoop-common/api.ts';
import { journalFolders } from './configuration.ts';
import { events } from './events.ts';
import { startJournalNodeSteps } from './install.ts';
import { invariants } from './invariants/index.ts';
import { JOURNAL_SITE } from './keys.ts';
import { releases } from './releases.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { journalNode } from './server/journal-node.ts';

export default definePlugin({
  name: 'journalnode',
  summary: 'JournalNodes, which store NameNode edits on a quorum',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { 'hadoop-common': '^1' },
  releases,
  configuration: {
    'hdfs-site.xml': siteFile(JOURNAL_SITE, ['core-site.xml']),
  },
  events,
  importing: {
    daemons: {
      JournalNode: {
        names: ['journalnode', 'journalnodes', 'jn'],
        published: { beans: ['Hadoop:service=JournalNode,name=JournalNodeInfo'] },
        dataFolders: journalFolders,
        namedIn: 'the `hdfs-site.xml` of a NameNode',
      },
    },
  },
  roles: { JournalNode: journalNode },
  invariants,
  writes: NO_WRITES,
  redundancy: NO_REPLICAS,
  running: startJournalNodeSteps,
  routineErrors: [
    'has no edit logs',
    'Aborting move to final file',
    'to current directory.',
    'Aborting current sync attempt',
  ],
});
