/** What the reports of `quorate explore` say about a stored exploration. */

import { expect, test } from 'vitest';
import type { Exploration, StormFinding } from '../../../../features/explore/exploration.ts';
import { project } from '../../assess/project.ts';

/** With only the fields that release 0.1 wrote. */
const FINDING: StormFinding = {
  cause: 'shop/slow-till',
  title: 'orders are not served',
  storms: 2,
  first: 1,
  faults: ['{ fault: kill, host: a }', '{ fault: pause, host: b }'],
  reasons: ['the till waits'],
  fix: 'Give up sooner.',
  isCured: true,
  scenario: { file: 'findings/shop-slow-till.yaml', text: 'timeline: []', steps: 3 },
};

async function report(format: string, more: Partial<Exploration>): Promise<string> {
  const exploration: Exploration = {
    path: 'clusters/shop.yaml',
    folder: 'findings',
    seed: 1,
    id: 'a',
    passed: false,
    interrupted: false,
    storms: 5,
    failed: 2,
    wallTimeMs: 1_000,
    findings: [FINDING],
    coverage: { states: {}, transitions: {}, kinds: { kill: 1 }, pairs: {} },
    notes: [],
    ...more,
  };
  const stored = JSON.stringify({
    schema: 'quorate-exploration/2',
    quorate: '0.1.0',
    ...exploration,
  });
  const here = project({ 'stored.json': stored });
  return (await here.run('merge-reports', 'stored.json', '--reporter', format)).stdout;
}

const FORMATS = ['pretty', 'markdown', 'html', 'junit'];

test.each(FORMATS)('a report of an earlier release opens as %s', async (format) => {
  const text = await report(format, {});
  expect(text).toContain('These 2 steps are all');
  expect(text).toContain('Give up sooner. The scenario passes with this fix.');
});

test.each(FORMATS)(
  '%s names the key and value of a fix, and only what was tried',
  async (format) => {
    const set = [{ file: 'shop.cfg', key: 'till.patience', value: '7s' }];
    const text = await report(format, { findings: [{ ...FINDING, set, isMinimal: false }] });
    expect(text).toMatch(/till\.patience.*7s/);
    expect(text).not.toContain('are all needed');
  },
);

test('a fix that weakens safety stands apart, with the safe way', async () => {
  const set = [{ file: 'shop.cfg', key: 'till.check', value: 'false' }];
  const text = await report('pretty', { findings: [{ ...FINDING, set, saferFix: 'Buy a till.' }] });
  expect(text).toMatch(/Safe alternative: Buy a till.*weaken safety\n.*till\.check/s);
  expect(text).not.toContain('What to change');
});

test('the appendix names the points that were hit, and those that never were', async () => {
  const points = { Till: { 'rpc/pay': { seen: 4, hit: 2 }, fsync: { seen: 3, hit: 0 } } };
  const coverage = { states: { Till: {} }, transitions: {}, kinds: { kill: 1 }, pairs: {}, points };
  const text = await report('markdown', { coverage });
  expect(text).toMatch(/Not reached.*fsync.*Reached.*rpc\/pay \(2\)/s);
  expect(text).not.toContain('points hit');
});

test.each([
  [[2, 0, 0], /Tested 1 of 3 known combinations.*about 10 min more/],
  [[0, 0], /Tested 0 of 2 known combinations of injection point and fault\./],
  [[1, 3], /Tested 2 of 2 .*A longer search/],
])('the report says how far the sweep got: %j', async (counts, expected) => {
  const combinations = Object.fromEntries(counts.entries());
  const coverage = { states: {}, transitions: {}, kinds: { kill: 1 }, pairs: {}, combinations };
  const text = await report('pretty', { coverage, wallTimeMs: 300_000 });
  expect(text.replaceAll(/\s+/g, ' ')).toMatch(expected);
});

test('the longest fault is reported, with a timeout that it did not outlast', async () => {
  const longestTimeout = { key: 'till.timeout', ms: 45_000 };
  const after = (longestFaultMs?: number) => report('markdown', { longestFaultMs, longestTimeout });
  expect(await after(180_000)).toContain('The longest fault lasted 3 min.');
  expect(await after(4_000)).toContain('does not outlast the timeout from `till.timeout`');
  expect(await after()).not.toContain('longest fault');
});

const SHORT_SEARCH = {
  findings: [],
  failed: 0,
  wallTimeMs: 60_000,
  coverage: {
    ...{ states: {}, transitions: {}, kinds: { kill: 1 }, pairs: {} },
    opening: { a: 1, b: 0, c: 0, d: 0 },
  },
};
const UNFINISHED = { untried: 3, total: 4, progress: 0.25 };

test.each(FORMATS)('%s names an unfinished opening, and the time for it', async (format) => {
  const text = await report(format, { ...SHORT_SEARCH, unfinishedOpening: UNFINISHED });
  const line = text.replace(/\s+/g, ' ');
  expect(line).toMatch(/3 of 4 cases left\\?\), and needs a search of about 4 min/);
  expect(line).toContain('--for 8m');
});

test('an opening of which nothing has run gets no estimate', async () => {
  const unfinishedOpening = { ...UNFINISHED, untried: 4, progress: 0 };
  const text = await report('pretty', { ...SHORT_SEARCH, unfinishedOpening });
  expect(text).toMatch(/UNKNOWN .*\(4 of 4 cases left\)$/m);
});

test('a short search of an earlier release still passes, and says what it has left out', async () => {
  const text = await report('pretty', { ...SHORT_SEARCH, passed: true });
  expect(text).toMatch(
    /PASS .*no findings in 5 storms; 3 of the opening's 4 cases not completed$/m,
  );
});

test.each<[Record<string, number>, boolean]>([
  [{ 'divides-sector': 9, 'in-first-sector': 1 }, true],
  [{ 'divides-sector': 9, torn: 1 }, false],
  [{}, false],
])('with the torn writes %j, the report says why none tore: %s', async (tears, isSaid) => {
  const text = await report('markdown', { coverage: { ...SHORT_SEARCH.coverage, tears } });
  expect(/tore a write.*divides 512/.test(text)).toBe(isSaid);
});
