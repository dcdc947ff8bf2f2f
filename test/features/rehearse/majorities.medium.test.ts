/** Which changes of votes let the old and the new voters elect a leader each. */

import { expect, test } from 'vitest';
import { listDisjointMajorities } from '../../../features/rehearse/plan/majorities.ts';
import { planned } from './planned.ts';

/** Each letter is a server: `v` votes, and `o` observes. */
function zooCfg(servers: string, prefix = 'z'): string {
  const lines = [...servers].map(
    (kind, at) => `server.${at + 1}=${prefix}${at + 1}:2888:3888${kind === 'o' ? ':observer' : ''}`,
  );
  const settings = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181';
  return `${settings}\n${lines.join('\n')}\n`;
}

test.each([
  ['vvvo', 'ovvv', ['z1', 'z4']],
  ['vvvoo', 'vvvvv', ['z4', 'z5']],
  ['vvvvv', 'vvvoo', ['z4', 'z5']],
  ['vvvo', 'vvvv', undefined],
  ['vvvoo', 'vvvvo', undefined],
  ['vvvv', 'vvvo', undefined],
  ['vvvvoo', 'vvvvvv', undefined],
  ['vvv', 'vvvvv', undefined],
  ['vvvvv', 'vvv', undefined],
])('from %s to %s, the votes of %j are at fault', async (from, to, hosts) => {
  const { context } = await planned({ 'zoo.cfg': zooCfg(from) }, { 'zoo.cfg': zooCfg(to) });
  expect(listDisjointMajorities(context.subject)).toEqual(
    hosts ? [{ role: 'QuorumPeerMain', hosts }] : [],
  );
});

test('the votes of another ensemble do not count', async () => {
  const hostsOf = (servers: string, prefix: string) =>
    Object.fromEntries(
      [...servers].map((_, at) => [`${prefix}${at + 1}/zoo.cfg`, zooCfg(servers, prefix)]),
    );
  const old = { ...hostsOf('vvvoo', 'z'), ...hostsOf('vvv', 'y') };
  const { context } = await planned(old, hostsOf('vvvvv', 'z'));
  expect(listDisjointMajorities(context.subject)).toMatchObject([{ hosts: ['z4', 'z5'] }]);
});
