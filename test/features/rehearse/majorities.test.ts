/** Which changes of votes let the old and the new voters elect a leader each. */

import { expect, test } from 'vitest';
import { listDisjointMajorities } from '../../../features/rehearse/plan/majorities.ts';
import { planned } from './planned.ts';

/** Each letter is a server: `v` votes, and `o` observes. */
function ensemble(servers: string) {
  const lines = [...servers].map(
    (kind, at) => `server.${at + 1}=z${at + 1}:2888:3888${kind === 'o' ? ':observer' : ''}`,
  );
  const settings = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181';
  return { 'zoo.cfg': `${settings}\n${lines.join('\n')}\n` };
}

test.each([
  ['vvvo', 'ovvv', ['z1', 'z4']],
  ['vvvoo', 'vvvvv', ['z4', 'z5']],
  ['vvvvv', 'vvvoo', ['z4', 'z5']],
  ['vvvo', 'vvvv', undefined],
  ['vvvv', 'vvvo', undefined],
  ['vvvvoo', 'vvvvvv', undefined],
  ['vvv', 'vvvvv', undefined],
  ['vvvvv', 'vvv', undefined],
])('from %s to %s, the votes of %j are at fault', async (from, to, hosts) => {
  const { context } = await planned(ensemble(from), ensemble(to));
  expect(listDisjointMajorities(context.subject)).toEqual(
    hosts ? [{ role: 'QuorumPeerMain', hosts }] : [],
  );
});
