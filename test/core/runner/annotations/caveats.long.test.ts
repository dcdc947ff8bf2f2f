/** A note that several daemons share stays true of each. */

import { expect, test } from 'vitest';
import { formatCaveat } from '../../../../report/outcome.ts';
import { play } from '../../../support/play.ts';

test('a note pairs each program with its own hosts, and does not deny a property that they honour', async () => {
  const text = `cluster:
  plugins: [yarn-ha]
  hosts: [m1, m2]
  conf:
    yarn-site.xml: { yarn.nodemanager.recovery.enabled: true }
    core-site.xml: { ipc.maximum.response.length: 9 }
start: configured
timeline:
  - { host: m1, run: yarn --daemon start resourcemanager; sleep 5 }
  - { host: m2, run: yarn --daemon start nodemanager; sleep 5 }`;
  const { caveats = [] } = (await play(text, { executor: 'inline' })).result;
  expect(caveats[0]).toMatchObject({ program: 'ResourceManager', hosts: ['m1', 'm2'] });
  expect(caveats.map(formatCaveat)).toEqual([
    expect.stringContaining('   ResourceManager on m1; NodeManager on m2, at'),
    expect.stringContaining(
      'is modelled, with an exception: the simulation ignores it in clients   NodeManager on m2, at',
    ),
  ]);
});
