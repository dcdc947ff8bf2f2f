/** The note on a `torn` power failure that tears nothing. */

import { expect, test } from 'vitest';
import { verdictOf } from '../../../../../core/result/verdict.ts';
import { loadScenarios } from '../../../../../core/scenario/load-scenarios.ts';
import { play as playSource } from '../../../../support/play.ts';
import { INLINE, play } from '../../../../support/ways.ts';

async function cutPowerAfter(script: string, options = '') {
  const text = `cluster: { hosts: [m1, m2] }
timeline:
  - { host: m1, run: sync }
  - { host: m2, run: "sync; ${script}" }
  - { fault: power-off, host: [m1, m2], torn: true, ${options} }`;
  const { scenarios } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
  const { result, coverage } = await play(scenarios[0]!, 1, {
    ...INLINE,
    collect: { coverage: {} },
  });

  expect(result.failure).toBeUndefined();
  const notes = result.vacuous.filter(({ code }) => code === 'check/nothing-torn');
  return { notes, tears: coverage!.tears };
}

test.each([
  ['echo abc >> /wal; echo abc >> /wal', 'record in wal divides 512', ['divides-sector']],
  ['echo abcd >> /wal', 'wal lies within its first sector', ['in-first-sector']],
  ['echo abcd >> /wal; sync; : > /wal', 'wal was not an append', ['not-an-append']],
  ['echo abcd >> /wal; sync', 'no file had unsynced data', []],
])('after `%s`, the note says: %s', async (script, reason, tears) => {
  const run = await cutPowerAfter(script);
  expect(run).toMatchObject({
    notes: [{ why: expect.stringContaining(reason), at: { line: 5 } }],
    tears,
  });
});

test('a step that tears a write on one of its hosts gets no note', async () => {
  const run = await cutPowerAfter('echo abcd >> /wal; echo abcd >> /wal');
  expect(run).toEqual({ notes: [], tears: ['torn'] });
});

test.each([
  ['a write that comes later', 'sleep 2; echo abcd >> /wal; echo abcd >> /wal', 'pass'],
  [
    'a write that is synced at once',
    'while sleep 0.3; do echo abcd >> /wal; sync /wal; done',
    'pass',
  ],
  ['a write that does not come', 'sleep 60; echo abcd >> /wal; echo abcd >> /wal', 'unknown'],
])('the cut waits for %s', async (_, script, verdict) => {
  const timeline = [
    { host: 'm1', run: `sync; (${script}) >/dev/null 2>&1 &` },
    { fault: 'power-off', host: 'm1', torn: true },
    { heal: 'all' },
    { host: 'm1', run: 'echo up', expect: 'up' },
  ];
  const { result } = await playSource(
    { cluster: { hosts: ['m1', 'm2'] }, timeline },
    { executor: 'inline', strict: true },
  );
  expect(verdictOf(result)).toBe(verdict);
});

test('the note on `synced` is not repeated', async () => {
  expect((await cutPowerAfter('echo abcd >> /wal', 'synced: true')).notes).toEqual([]);
});
