/** Recovery: `heal`, restarts by `systemd`, and `if possible`. */

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play } from '../../support/ways.ts';

async function load(timeline: string, cluster = '') {
  const text = `cluster: { extends: clusters/zk-ensemble/cluster.yaml, ${cluster} }\ntimeline:${timeline}`;
  return loadScenarios(['healing.yaml'], { texts: new Map([['healing.yaml', text]]) });
}

async function resultOf(timeline: string, cluster = '') {
  const { scenarios, problems } = await load(timeline, cluster);
  expect(problems).toEqual([]);
  return (await play(scenarios[0]!, 1)).result;
}

describe('heal', () => {
  test('`heal: everything` ends active and armed faults, and starts daemons that are down', async () => {
    const { failure } = await resultOf(`
  - { heal: everything }
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { fault: power-off, host: m2 }
  - { fault: kill, process: QuorumPeerMain, host: m3, after: { event: zookeeper/established } }
  - { expect: { not: { cluster: led } }, within: 30s }
  - { heal: everything }
  - { expect: { cluster: whole }, within: 10s }
  - { expect: { event: process/exited, host: m3, program: QuorumPeerMain, times: 0 } }`);
    expect(failure).toBeUndefined();
  });

  test('after `heal: everything`, a daemon that exits is restarted, unless a step stopped it', async () => {
    const { failure } = await resultOf(`
  - { host: m1, run: (sleep 5; pkill -9 -f QuorumPeerMain) & }
  - { heal: everything }
  - { wait: { event: process/exited, program: QuorumPeerMain }, within: 10s }
  - { expect: { cluster: whole }, within: 5s..15s }
  - { host: m2, run: zkServer.sh stop }
  - { expect: { cluster: whole }, within: 30s }`);
    expect(failure).toMatchObject({ step: '6', actual: 'QuorumPeerMain on m2 is gone' });
  });

  test('`heal: daemons` leaves faults active', async () => {
    const { failure } = await resultOf(`
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { fault: power-off, host: m2 }
  - { heal: daemons }
  - { expect: { cluster: whole }, within: 30s }`);
    expect(failure?.actual).toBe('QuorumPeerMain on m2 is gone');
  });

  test('`heal` with `roles` starts only those daemons, and validates the roles', async () => {
    const { failure } = await resultOf(
      `
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { fault: kill, process: heartbeat, host: m2 }
  - { heal: daemons, roles: QuorumPeerMain }
  - { expect: { cluster: whole }, within: 10s }`,
      'plugins: [zookeeper, recipes], hosts: { m2: { roles: [QuorumPeerMain, heartbeat] } }',
    );
    expect(failure?.actual).toBe('heartbeat on m2 is gone');
    const { problems } = await load(`
  - { heal: daemons, roles: [QuorumPeerMan] }
  - { heal: everything, roles: QuorumPeerMain }`);
    expect(problems.map(({ hint }) => hint)).toEqual([
      expect.stringContaining('`QuorumPeerMain`'),
      'Use it with `heal: daemons`.',
    ]);
  });

  test('a handle named like a keyword takes precedence', async () => {
    const { failure } = await resultOf(`
  - { fault: power-off, host: m2, as: everything }
  - { heal: everything }
  - { expect: { process: QuorumPeerMain, host: m2, is: gone }, for: 10s }`);
    expect(failure).toBeUndefined();
  });
});

test('a cluster is not whole while a replaced leader still claims to lead', async () => {
  const { failure } = await resultOf(`
  - { let: { old: leader QuorumPeerMain } }
  - { fault: pause, process: QuorumPeerMain, host: old, as: hang }
  - { expect: { count: leader QuorumPeerMain, is: 2 }, within: 30s }
  - { wait: 1s }
  - { fault: partition, between: [old, rest] }
  - { heal: hang }
  - { expect: { cluster: whole } }`);
  expect(failure?.actual).toMatch(/^QuorumPeerMain leads on m\d and on m\d$/);
});

describe('systemd', () => {
  const ENDS = `
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { host: m2, run: pkill -f QuorumPeerMain }
  - { fault: power-off, host: m3, for: 1s }
  - { wait: 20s }
  - { expect: { cluster: whole } }`;
  const gone = async (systemd: string) =>
    (await resultOf(ENDS, `systemd: ${systemd}`)).failure?.actual?.match(/m\d(?= is gone)/g) ?? [];

  test.each([
    ['{}', ['m2']],
    ['{ restart: always }', []],
    ['{ restart: no }', ['m1', 'm2']],
    ['{ enabled: false }', ['m2', 'm3']],
    ['{ restart: always, hosts: m2 }', ['m1', 'm3']],
  ])('`systemd: %s` leaves %j down', async (systemd, hosts) => {
    expect(await gone(systemd)).toEqual(hosts);
  });

  test('systemd gives up on a daemon that keeps exiting immediately', async () => {
    const timeline = `
  - { host: m1, run: rm /root/zookeeper-3.8.4/data/myid }
  - { fault: kill, process: QuorumPeerMain, host: m1 }
  - { wait: 2m }
  - { expect: { event: process/started, program: QuorumPeerMain, times: 5 } }`;
    expect((await resultOf(timeline, 'systemd: { after: 100ms }')).failure).toBeUndefined();
  });

  test('a misspelt role under `systemd` is an error', async () => {
    const { problems } = await load(' []', 'systemd: { roles: QuorumPeerMian }');
    expect(problems).toMatchObject([{ hint: expect.stringContaining('`QuorumPeerMain`') }]);
  });
});

test('`if possible` skips a fault without a target, and an event that does not occur', async () => {
  const { failure, steps } = await resultOf(`
  - { fault: pause, process: any observer QuorumPeerMain, as: hang, if possible: true }
  - { heal: hang }
  - { wait: { event: zookeeper/truncated }, within: 1s, if possible: true }
  - { fault: kill, process: leader QuorumPeerMain, if possible: true }`);
  expect(failure).toBeUndefined();
  const skipped = steps.filter(({ setup }) => !setup).map((step) => step.skipped !== undefined);
  expect(skipped).toEqual([true, false, true, false]);
});
