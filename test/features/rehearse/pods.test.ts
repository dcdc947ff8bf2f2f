import { expect, test } from 'vitest';
import { typedInPod } from '../../../features/rehearse/plan/pods.ts';
import { imported } from '../import/support.ts';
import { statefulSet } from './planned.ts';

test.each([0, 1, 5])(
  'scaling adds or removes the third pod if ordinals start at %i',
  async (start) => {
    const { pods } = await imported(statefulSet({ spec: `ordinals: { start: ${start} }` }));
    const host = `zk-${start + 2}`;
    const typed = (is: 'start' | 'stop') => {
      const command = { host, run: `zkServer.sh ${is}`, effect: { is, role: 'QuorumPeerMain' } };
      return typedInPod({ hosts: [host] }, command, pods.get(host)!).run;
    };
    expect(typed('start')).toBe('kubectl -n data scale statefulset/zk --replicas=3');
    expect(typed('stop')).toBe('kubectl -n data scale statefulset/zk --replicas=2');
  },
);
