/**
 * An application whose job has failed is `FINISHED` too; only its final status tells. Whoever checks `is: FINISHED`
 * alone probably means that it has succeeded. The check observes this as a doubt, which counts only if comparing the
 * status would have changed the verdict.
 *
 * Decided in plugins/yarn-ha/expectations/application.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'finished-unsuccessfully': { application: string; status: string };
  }
}

export const jobFailed: Rule = {
  code: 'check/job-failed',
  effect: 'refutes',
  message: '{application} is `FINISHED`, but its final status is `{status}`',
  hint: 'Write `status: SUCCEEDED` or `status: FAILED`. `is` tests only the state.',
  judge: {
    'finished-unsuccessfully': ({ application, status }) => ({ facts: { application, status } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the job has failed',
      observation: {
        kind: 'finished-unsuccessfully',
        application: 'application_1_0001',
        status: 'FAILED',
      },
      gives: { says: 'is `FINISHED`, but its final status is `FAILED`' },
    },
    {
      shows: 'the job has succeeded',
      scenario: `
        cluster: { hosts: { m1: { roles: [NameNode, DataNode, ResourceManager, NodeManager] } } }
        timeline:
          - { host: m1, run: yarn jar $HADOOP_HOME/share/hadoop/mapreduce/*-examples-*.jar pi 1 1 }
          - { expect: { application: QuasiMonteCarlo, is: FINISHED }, within: 1m }
      `,
      gives: 'nothing',
    },
  ];
}
