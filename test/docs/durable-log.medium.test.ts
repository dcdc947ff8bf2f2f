/** The durable log of the plugin how-to keeps every acknowledged record, and does not without its guards. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { play } from '../../features/test-api/index.ts';

const page = readFileSync('docs/reference/plugin-howto.md', 'utf8');
const section = page.slice(page.indexOf('## A durable log'));
const LOG = /^```ts\n(.*?)^```/ms.exec(section)![1]!;
const STEPS = parse(/^```yaml\n(.*?)^```/ms.exec(section)![1]!);

/** Appends numbered records of random lengths, and reports how many it finds after each start. */
const PLUGIN = `
import { definePlugin, t } from 'quorate/plugin';
import { openLog } from './log.ts';

export default definePlugin({
  name: 'store',
  summary: 'Appends to a log',
  events: {
    recovered: t.event({ count: t.int() }, ({ count }) => 'recovers ' + count),
    stored: t.event({ count: t.int() }, ({ count }) => 'has stored ' + count),
    torn: t.event({}, () => 'finds a torn record'),
  },
  invariants: {
    durable: {
      summary: 'Every acknowledged record is recovered',
      start: () => ({ count: 0 }),
      on: {
        stored(state, { data }) { state.count = data.count; },
        recovered(state, { data }, fail) { if (data.count < state.count) fail('records are lost'); },
      },
    },
  },
  roles: {
    Store: {
      summary: 'Appends to a log',
      states: ['serving'],
      async main(sys) {
        const path = '/root/store.wal';
        if (sys.disk.exists(path) && !sys.disk.readText(path).endsWith('\\n')) sys.observe('torn');
        const log = await openLog(sys, path).catch((error) => {
          if (!(error instanceof SyntaxError)) throw error;
          return { records: [], append: () => sys.forever() };
        });
        let count = log.records.filter((record, index) => record.index === index).length;
        sys.observe('recovered', { count });
        sys.state('serving');
        for (;;) {
          await log.append({ index: count, text: 'é\\n'.repeat(sys.random('size').int(1, 300)) });
          sys.observe('stored', { count: ++count });
          await sys.sleep(200);
        }
      },
    },
  },
});`;

function playWith(log: string, seed: number, scenario: object) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-log-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'log.ts'), log);
  writeFileSync(join(folder, 'store.ts'), PLUGIN);
  const cluster = { plugins: ['./store.ts'], hosts: { s1: { roles: ['Store'] } } };
  return play({ cluster, seed, ...scenario }, { folder });
}

describe.each([1, 2, 3, 4, 5])('with seed %i', (seed) => {
  const fails = { by: 'store/durable' };

  test('the log survives torn writes', async () => {
    const eventually = { event: 'store/torn', times: 'at least 2' };
    (await playWith(LOG, seed, { timeline: STEPS, eventually })).expectPassed();
  });

  test('it loses records if it keeps the torn one', async () => {
    const unguarded = LOG.replace(/const complete = .*/, 'const complete = text;');
    (await playWith(unguarded, seed, { timeline: STEPS, fails })).expectPassed();
  });

  test('it survives a failed fsync, a restart and a power failure', async () => {
    const timeline = [
      { wait: '1s' },
      { fault: 'disk', host: 's1', is: 'failing', before: { call: 'fsync' } },
      { expect: { process: 'Store', host: 's1', is: 'gone' }, within: '5s' },
      { heal: 'everything' },
      { wait: '5s' },
      ...STEPS,
    ];
    (await playWith(LOG, seed, { timeline })).expectPassed();
  });
});
