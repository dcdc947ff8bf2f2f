/** Which failures get a second run with more time. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { isPastWaiting } from '../../../../report/failure/second-run/past-waiting.ts';
import { play } from '../../../support/play.ts';

const KILL = '{ fault: kill, process: QuorumPeerMain, host: m2 }';
const WHOLE = '{ expect: { cluster: whole } }';
const GET = '{ host: m1, run: zkCli.sh get /absent }';
const LEADERLESS = 'measure: zookeeper.without-leader';
const NO_RESTART = 'systemd: { restart: "no" },';

test.each([
  [`${KILL}, { expect: { cluster: whole } }`, '', true],
  [`${KILL}, { expect: { cluster: whole } }`, 'systemd: {},', false],
  [`${KILL}, ${WHOLE}`, NO_RESTART, true],
  [`${KILL}, ${WHOLE}`, 'systemd: { hosts: [m1] },', true],
  [
    `{ fault: stop, process: QuorumPeerMain, host: m2 }, { wait: 5s }, ${WHOLE}`,
    'systemd: {},',
    true,
  ],
  [`{ fault: reboot, host: m2 }, ${WHOLE}`, NO_RESTART, false],
  [`{ fault: reboot, host: m2 }, ${WHOLE}`, '', true],
  [`{ fault: power-off, host: m2, for: 1m }, ${WHOLE}`, NO_RESTART, false],
  [`{ fault: power-off, host: m2 }, ${WHOLE}`, NO_RESTART, true],
  [`${KILL}, { heal: daemons }, ${WHOLE}`, '', false],
  [`{ heal: everything }, ${KILL}, ${WHOLE}`, '', true],
  [`{ host: m1, run: ssh m2 reboot, exit: any }, { wait: 20s }, ${WHOLE}`, NO_RESTART, false],
  [`{ parallel: [${KILL}, { wait: 1s }] }, ${WHOLE}`, '', true],
  [`${KILL}, { parallel: [${WHOLE}, { steps: [{ wait: 9s }, { heal: daemons }] }] }`, '', false],
  [`${KILL}, { expect: { cluster: led } }`, '', false],
  [`${KILL}, { expect: { process: QuorumPeerMain, host: m2, is: running } }`, '', true],
  [`${KILL}, { expect: { event: process/exited, times: 0 } }`, '', true],
  [`${KILL}, { expect: { event: process/exited, times: 1000 } }`, '', false],
  ['{ host: m1, run: no-such-command }', '', true],
  ['{ host: m1, run: ls /absent }', '', true],
  ['{ host: m1, run: ls /absent, within: 2s }', '', false],
  ['{ host: m1, run: test -e /absent }', '', false],
  [`${KILL}, ${GET}`, '', false],
  [`${KILL}, { wait: 9s }, ${GET}`, '', true],
  [`{ fault: pause, process: QuorumPeerMain, host: m2 }, { wait: 1s }, ${GET}`, '', false],
  [`{ fault: kill, process: QuorumPeerMain, host: [m2, m3] }, { wait: 1s }, ${GET}`, '', false],
  [`${KILL}, { expect: { ${LEADERLESS}, is: at least 1m } }`, '', true],
  [`${KILL}, { expect: { ${LEADERLESS}, is: at least 1m }, within: 1s }`, '', false],
  [`${KILL}, { wait: 9s }, { expect: { ${LEADERLESS}, is: at most 1ms }, within: 1s }`, '', true],
])('%s, in a cluster with `%s`, is past waiting: %s', async (steps, keys, expected) => {
  const text = `cluster: { ${keys} hosts: { "m[1:3]": { roles: QuorumPeerMain } } }\ntimeline: [${steps}]`;
  const { scenarios } = await loadScenarios(['inline.yaml'], {
    texts: new Map([['inline.yaml', text]]),
  });
  const { result } = await play(text, { executor: 'inline' });
  expect(isPastWaiting(result.failure!, scenarios[0]!, result.steps)).toBe(expected);
});

test.each([
  [{ isRefusal: true }, true],
  [{}, false],
])('an error beside the condition %j is past waiting: %s', async (declared, expected) => {
  const text = 'cluster: { hosts: { a: {} } }\ntimeline: [{ host: a, run: ls /absent }]';
  const { scenarios } = await loadScenarios(['inline.yaml'], {
    texts: new Map([['inline.yaml', text]]),
  });
  const { result } = await play(text, { executor: 'inline' });

  const conditions = [
    { host: 'a', role: 'Db', code: 'db/closed', message: 'is closed', ...declared },
  ];
  expect(isPastWaiting({ ...result.failure!, conditions }, scenarios[0]!, result.steps)).toBe(
    expected,
  );
});
