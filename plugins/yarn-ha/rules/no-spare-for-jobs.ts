/**
 * `cluster: redundant` has held because all NodeManagers are running, but fewer than two of them could run a MapReduce
 * job. The cluster file says that MapReduce runs on YARN.
 *
 * Decided in plugins/yarn-ha/redundancy.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** `neededMb` is the size of a job's ApplicationMaster. */
    'few-nodes-for-jobs': { able: number; total: number; neededMb: number };
  }
}

export const noSpareForJobs: Rule = {
  code: 'check/no-spare-for-jobs',
  effect: 'doubts',
  message:
    'only {able} of {total} NodeManagers have the MapReduce jars, `mapreduce_shuffle` and {neededMb} MB for an ApplicationMaster, so MapReduce jobs have no spare node',
  hint: 'Check `share/hadoop/mapreduce`, `yarn.nodemanager.aux-services` and `yarn.nodemanager.resource.memory-mb` on the others.',
  judge: {
    'few-nodes-for-jobs': ({ able, total, neededMb }) => ({ facts: { able, total, neededMb } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'one node is large enough',
      observation: { kind: 'few-nodes-for-jobs', able: 1, total: 4, neededMb: 1_536 },
      gives: {
        says: 'only 1 of 4 NodeManagers have the MapReduce jars, `mapreduce_shuffle` and 1536 MB',
      },
    },
    {
      shows: 'one of two nodes has lost its jars',
      scenario: `
        cluster: { hosts: { m1: { roles: [NameNode, ResourceManager] }, "w[1:2]": { roles: [DataNode, NodeManager] } } }
        timeline:
          - { host: w1, run: rm $HADOOP_HOME/share/hadoop/mapreduce/*-client-app-*.jar }
          - { expect: { cluster: redundant }, within: 1m }
      `,
      gives: { says: 'only 1 of 2 NodeManagers' },
    },
    {
      shows: 'two nodes can run jobs',
      scenario: `
        cluster: { hosts: { m1: { roles: [NameNode, ResourceManager] }, "w[1:2]": { roles: [DataNode, NodeManager] } } }
        timeline:
          - { expect: { cluster: redundant }, within: 1m }
      `,
      gives: 'nothing',
    },
  ];
}
