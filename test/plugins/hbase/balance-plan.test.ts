/** When HBase's balancer runs, and what it moves. */

import { expect, test } from 'vitest';
import {
  imbalanceCost,
  imbalanceOf,
  planMoves,
} from '../../../plugins/hbase/master/balance-plan.ts';

test.each([
  [[2, 0, 0], 5, 'idle'],
  [[1, 1, 0], 0.2, undefined],
  [[5, 5, 5, 2], 0.2, 'sloppy'],
  [[5, 5, 5, 2], -1, undefined],
  [[11, 10, 9], 0.2, undefined],
  [[], 0.2, undefined],
])('region counts %j with a slop of %d: %s', (counts, slop, expected) => {
  expect(imbalanceOf(counts, slop)).toBe(expected);
});

/** Each argument is a server, with one letter for the table of each region. */
function loadsOf(servers: readonly string[]) {
  return servers.map((tables, at) => ({
    name: `s${at}`,
    regions: [...tables].map((tableName) => ({ info: { tableName } })),
  }));
}

function moves(...servers: string[]): string[] {
  return [...planMoves(loadsOf(servers))].map(([{ info }, to]) => `${info.tableName} to ${to}`);
}

test.each([
  [['ttttt', 'ttt'], (535 * 0.25) / 602],
  [['ttt', 'tt'], 0],
  [['aa', 'bb'], (35 * 2) / 602],
  [['t'.repeat(101), 't'.repeat(99)], (535 * 0.01) / 602],
  [['a', ''], 0],
  [['tt'], 0],
  [[], 0],
])('the imbalance of %j costs %d', (servers, cost) => {
  expect(imbalanceCost(loadsOf(servers))).toBeCloseTo(cost, 6);
});

test('an idle server gets regions although no other is above the rounded mean', () => {
  expect(moves('ttt', 'ttt', 'ttt', '')).toEqual(['t to s3', 't to s3']);
  expect(moves('ttt', 'tt')).toEqual([]);
});

test('a move also spreads the most skewed table', () => {
  expect(moves('aab', 'b')).toEqual(['a to s1']);
});
