/** A seeded sample of both comparisons between the health checks and clients. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { drawDamageCase } from '../../../tools/combinations/health/clients/damage.ts';
import {
  singleFaults,
  trySingleFault,
} from '../../../tools/combinations/health/clients/single-faults.ts';
import { GATE, type HealthCase } from '../../../tools/combinations/health/draw.ts';
import { tryHealthCase } from '../../../tools/combinations/health/try-case.ts';
import { play } from '../../support/play.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-clients-'));
afterAll(() => rmSync(folder, { recursive: true }));

const damaged = Array.from({ length: 12 }, (_, at) => drawDamageCase(5, at + 1));
const kindOf = async (drawn: HealthCase) => (await tryHealthCase(drawn, folder, play)).kind;

test('after quiet damage, clients work where the check holds', async () => {
  const kinds = [];
  for (const drawn of damaged) kinds.push(await kindOf(drawn));
  expect(kinds).not.toContain('broken');
  expect(kinds).toEqual(expect.arrayContaining(['held', 'vacuous']));
});

test('the clients notice a check that always holds', async () => {
  for (const drawn of damaged) {
    const timeline = drawn.scenario.timeline.map((step) =>
      step.name === GATE ? { name: GATE, wait: '1s' } : step,
    );
    if ((await kindOf({ ...drawn, scenario: { ...drawn.scenario, timeline } })) === 'broken')
      return;
  }
  expect.unreachable('no damage has stopped the clients');
});

const healed = singleFaults(1).filter(({ name }) =>
  /^zookeeper-|^hdfs-ha-(NameNode|DFSZK\w+)-(restart|partition)|^hbase-HMaster-pause/.test(name),
);

test.each(healed)('the recommended check passes after $name', async (drawn) => {
  expect(await trySingleFault(drawn, folder, play)).toEqual({ kind: 'passed' });
});
