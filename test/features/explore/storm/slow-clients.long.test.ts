/** A search slows its clients while nothing happens. That must neither hide a bug nor invent one. */

import { expect, test } from 'vitest';
import { explorer } from '../support.ts';

/**
 * A front end passes each call on to a shard. `onCall` is its bug, and can use `backlog`, the calls since the shard last
 * answered, `sinceRepair`, the calls since it came back from a long absence, and `idleMs`, the time since the last call.
 */
function projectWith(onCall: string) {
  const plugin = `import { definePlugin, ProgramError, t } from 'quorate/plugin';
import { connectRpc, serveRpc } from 'quorate/plugin/rpc';
const succeeds = (call) => call.then(() => true, () => false);
export default definePlugin({
  name: 'front', summary: 'Passes calls on',
  events: { answered: t.event({}, () => 'answers'), corrupted: t.event({}, () => 'is corrupted') },
  invariants: {
    intact: { summary: 'Nothing is corrupted', start: () => ({}), on: { corrupted: (_, __, fail) => fail('it is corrupted') } },
  },
  service: { name: 'Front', masters: { Shard: 'all' } },
  roles: {
    Shard: { summary: 'Answers', states: [], main(sys) {
      serveRpc(sys, 7000, { ping: () => sys.observe('answered', {}) });
      return sys.forever();
    } },
    Front: { summary: 'Forwards', states: [], main(sys) {
      const shard = connectRpc(sys, 's1:7000', { timeoutMs: 50, waitMs: 0 });
      let backlog = 0, sinceRepair = Infinity, lastMs = sys.clock.monotonic(), absentFromMs, isStuck = false;
      serveRpc(sys, 7000, { async ping() {
        const nowMs = sys.clock.monotonic();
        const idleMs = nowMs - lastMs;
        lastMs = nowMs;
        const isUp = await succeeds(shard.ping());
        backlog = isUp ? 0 : backlog + 1;
        sinceRepair = nowMs - absentFromMs > 120_000 ? 0 : sinceRepair + 1;
        absentFromMs = isUp ? undefined : (absentFromMs ?? nowMs);
        ${onCall};
        if (!isUp) throw new ProgramError('the shard is down');
      } });
      return sys.forever();
    } },
  },
  workloads: { pings: { summary: 'Calls', options: {}, example: { workload: 'front/pings', host: 'c1' },
    async main(sys, _, operations) {
      const front = connectRpc(sys, 'f1:7000');
      while (await operations.pause(250)) {
        const operation = operations.begin('ping');
        if (await succeeds(front.ping())) operation.acknowledged();
        else operation.failed('no answer');
      }
      operations.verified(0);
    } } },
});`;
  return explorer({
    'front.js': plugin,
    'a.yaml': `cluster:
  plugins: [./front.js]
  hosts: { f1: { roles: [Front] }, s1: { roles: [Shard] }, c1: {} }
timeline: []
nemesis: { targets: Shard, kinds: [pause] }`,
  });
}

/** These few storms include the first outage at an event with slow clients. */
const SHORT_SEARCH = ['a.yaml', '--runs', '9'];

test('a bug that needs the full load during a long outage is found by the opening', async () => {
  const here = projectWith("if (backlog === 500) sys.observe('corrupted', {})");
  const { findings } = await here.explore('a.yaml', '--runs', '2');
  expect(findings).toHaveLength(1);
  expect(findings[0]!.scenario!.text).not.toContain('slow-when-quiet');
});

test('a stall that lasts as long as the load is a finding', async () => {
  const here = projectWith(`if (!isUp && nowMs > 1_000) isStuck = true;
    if (idleMs > 2_000 || backlog > 200) isStuck = false;
    if (isStuck) throw new ProgramError('overloaded')`);
  const { findings } = await here.explore('a.yaml', '--runs', '2');
  expect(findings).toHaveLength(1);
});

test('a recovery that is late only with slow clients is no finding', async () => {
  const here = projectWith("if (isUp && sinceRepair < 400) throw new ProgramError('warming up')");
  expect(await here.explore(...SHORT_SEARCH)).toMatchObject({ code: 0, failed: 0 });
});

const BREAKS_WHEN_IDLE = "if (backlog > 1 && idleMs > 4_000) sys.observe('corrupted', {})";

test('harm that only slow clients show is a note, and a finding if the user slows them', async () => {
  const here = projectWith(BREAKS_WHEN_IDLE);
  const { code, codedNotes } = await here.explore(...SHORT_SEARCH);
  expect(code).toBe(0);
  expect(codedNotes!.map(({ code }) => code)).toContain('explore/only-with-slow-clients');

  const workloads =
    'workloads: { pings: { workload: front/pings, host: c1, slow-when-quiet: 2s } }';
  here.write('a.yaml', `${here.read('a.yaml')}\n${workloads}`);
  const { findings } = await here.explore('a.yaml', '--runs', '1');
  expect(await here.run('run', findings[0]!.scenario!.file)).toMatchObject({ code: 1 });
});

test('a stall is confirmed at the full load, and saved without slow clients', async () => {
  const here = projectWith("if (sinceRepair < Infinity) throw new ProgramError('stuck')");
  const { findings } = await here.explore(...SHORT_SEARCH);
  expect(findings).toHaveLength(1);
  expect(findings[0]!.scenario!.text).not.toContain('slow-when-quiet');
});

test('the long watch sees the errors of a client that is slow when quiet', async () => {
  const here = projectWith(
    "if (nowMs > 120_000 && nowMs < 300_000) throw new ProgramError('expired'); return",
  );
  here.write(
    'b.yaml',
    `cluster:
  plugins: [./front.js]
  hosts: { f1: { roles: [Front] }, s1: { roles: [Shard] }, c1: {} }
workloads: { pings: { workload: front/pings, host: c1, slow-when-quiet: 30s } }
timeline:
  - wait: 5s
  - { fault: pause, process: Shard, as: cut }
  - wait: 2s
  - expect: { measure: pings.errors, since: cut, is: 0 }`,
  );
  here.write('front.js', here.read('front.js').replace('pause(250)', 'pause(50)'));
  const { stdout } = await here.run('run', 'b.yaml', '--executor', 'inline');
  expect(stdout).toContain('check/false-later');
});

test('a workload keeps its own option `slow-when-quiet`', async () => {
  const here = projectWith('');
  const plugin = here
    .read('front.js')
    .replace(
      'options: {}',
      "options: { 'slow-when-quiet': t.int({ about: 'the pause', default: '250' }) }",
    )
    .replace('main(sys, _, operations)', 'main(sys, options, operations)')
    .replace('pause(250)', "pause(options['slow-when-quiet'] ?? sys.exit(1))");
  here.write('front.js', plugin);
  expect(await here.explore(...SHORT_SEARCH)).toMatchObject({ code: 0, storms: 11 });
});
