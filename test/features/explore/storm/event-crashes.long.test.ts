/** A search kills a user's daemon, and cuts its power, at each declared event. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { explorationDocument } from '../../../../features/explore/report/document.ts';
import { StormGenerator } from '../../../../features/explore/storm/storm-generator.ts';
import { driftTrial } from '../outbox.ts';
import { explorer } from '../support.ts';

function archive({
  unsynced = 'none',
  locks = false,
  servers = 's1',
  rules = 'kinds: [kill, power-off]',
}) {
  return explorer({
    'a.yaml': `cluster:
  plugins: [${JSON.stringify(resolve('test/fixtures/archive/archive.ts'))}]
  conf: { archive.properties: { unsynced: ${unsynced}, locks: ${locks} } }
  hosts: { "${servers}": { roles: Keeper }, c1: {} }
timeline: []
nemesis: { outage: 0s, ${rules} }`,
  });
}

test('the opening waits for a late event, and finds a missing fsync there', async () => {
  const here = archive({ unsynced: 'packed' });
  const { findings } = await here.explore('a.yaml', '--runs', '1', '--bail');

  expect(findings).toMatchObject([
    { faults: [expect.stringMatching(/power-off.*after: { event: archive\/packed }/)] },
  ]);
  expect(await here.run('run', findings[0]!.scenario!.file)).toMatchObject({ code: 1 });
});

test('the replicas lose power too, so that they cannot hide the loss', async () => {
  const here = archive({ unsynced: 'packed', servers: 's[1:2]' });
  const { findings } = await here.explore('a.yaml', '--runs', '1', '--bail');
  expect(findings).toMatchObject([
    { faults: [expect.stringMatching(/power-off.*packed/), expect.stringMatching(/power-off/)] },
  ]);
});

test('a daemon is also restarted at once, before what it left behind has expired', async () => {
  const { findings } = await archive({ locks: true }).explore('a.yaml', '--runs', '1', '--bail');
  expect(findings).toMatchObject([
    { faults: [expect.stringMatching(/kill.*after: { event: archive\/packed }/)] },
  ]);
});

test('chains learn nothing from the crashes, which would change their order', async () => {
  const { trials } = await driftTrial();
  const guide = new StormGenerator(trials.subjects[0]!);
  const calm = await trials.run(guide.calm({ hasOpening: true }));
  guide.learn(calm.storm, calm.coverage!);
  const { known } = guide.chains;

  const crash = await trials.run(guide.crashAtEvent()!);
  guide.learn(crash.storm, crash.coverage!);
  expect(guide.chains.known).toEqual(known);
});

test('an event that needs a fault is crashed too, and the report names the one that never occurred', async () => {
  const search = await archive({}).explore('a.yaml', '--runs', '10');
  const report = JSON.stringify(explorationDocument(search).brief);

  expect(search.code).toBe(0);
  expect(search.coverage.events!['archive/restored']!.crashed).toBeGreaterThanOrEqual(2);
  expect(report).toContain('Events that never occurred: `archive/flooded`.');
  expect(report).not.toContain('no kill or power failure');
});

test("the report names a daemon's events that no crash has hit", async () => {
  const search = await archive({ rules: 'kinds: pause' }).explore('a.yaml', '--runs', '1');
  expect(JSON.stringify(explorationDocument(search).brief)).toContain(
    'Events at which no kill or power failure struck: `archive/packed`.',
  );
});
