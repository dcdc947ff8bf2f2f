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
      let backlog = 0, sinceRepair = Infinity, lastMs = sys.clock.monotonic(), absentFromMs;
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

/** With these few storms, the search ends with the first outages at events, before any regular outage. */
const OPENING = ['a.yaml', '--runs', '4'];

test('a bug that needs the full load during a long outage is found', async () => {
  const here = projectWith("if (backlog === 500) sys.observe('corrupted', {})");
  const slowed = await here.explore(...OPENING);
  expect(slowed.code).toBe(0);
  expect(slowed.longestFaultMs).toBeGreaterThanOrEqual(180_000);

  const { findings } = await here.explore('a.yaml', '--runs', '30', '--bail');
  expect(findings).toHaveLength(1);
  expect(findings[0]!.scenario!.text).not.toContain('slow-when-quiet');
});

test('a recovery that is late only with slow clients is no finding', async () => {
  const here = projectWith("if (isUp && sinceRepair < 400) throw new ProgramError('warming up')");
  expect(await here.explore(...OPENING)).toMatchObject({ code: 0, failed: 0 });
});

test('a stall is confirmed at the full load, and saved without slow clients', async () => {
  const here = projectWith("if (sinceRepair < Infinity) throw new ProgramError('stuck')");
  const { findings } = await here.explore(...OPENING);
  expect(findings).toHaveLength(1);
  expect(findings[0]!.scenario!.text).not.toContain('slow-when-quiet');
});

test('a broken invariant that only slow clients show is a finding, which replays', async () => {
  const here = projectWith("if (backlog > 1 && idleMs > 4_000) sys.observe('corrupted', {})");
  const { findings } = await here.explore(...OPENING);
  const { file, text } = findings[0]!.scenario!;
  expect(text).toContain('slow-when-quiet');
  expect(await here.run('run', file)).toMatchObject({ code: 1 });
});
