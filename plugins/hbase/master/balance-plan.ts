/** Decides whether the balancer has work, and which regions it moves. Only region counts matter, in total and by table. */

import type { ServerName, TableName } from '../protocols/regions.ts';

/** The default multipliers of `StochasticLoadBalancer`. */
const WEIGHTS = { regionCount: 500, tableSkew: 35 };
/** The sum of all its multipliers. Those of moves, locality, requests and sizes count with a cost of 0 here. */
const ALL_WEIGHTS = 602;
const ROUNDING_ERROR = 1e-9;

interface Region {
  readonly info: { readonly tableName: TableName };
}

interface ServerLoad<R> {
  readonly name: ServerName;
  readonly regions: readonly R[];
}

/** Returns the kind of server that makes the balancer run, if there is one. A negative `slop` tolerates any deviation. */
export function imbalanceOf(
  counts: readonly number[],
  slop: number,
): 'idle' | 'sloppy' | undefined {
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  if (least === 0 && most > 1) return 'idle';
  const mean = sum(counts) / counts.length;
  const deviates = most > Math.ceil(mean * (1 + slop)) || least < Math.floor(mean * (1 - slop));
  return slop >= 0 && deviates ? 'sloppy' : undefined;
}

/** The weighted average imbalance, which `needsBalance` compares with `minCostNeedBalance`. */
export function imbalanceCost(servers: readonly ServerLoad<Region>[]): number {
  const byTable = new Map<TableName, number[]>();
  for (const [at, { regions }] of servers.entries()) {
    for (const { info } of regions) {
      const counts = byTable.get(info.tableName) ?? servers.map(() => 0);
      counts[at]! += 1;
      byTable.set(info.tableName, counts);
    }
  }
  const ofCounts = skewOf(servers.map(({ regions }) => regions.length));
  const ofTables = sum([...byTable.values()].map(skewOf));
  return (WEIGHTS.regionCount * ofCounts + WEIGHTS.tableSkew * ofTables) / ALL_WEIGHTS;
}

/** Whether the counts are uneven, and the costs that are not modelled could raise `cost` to `minCost`. */
export function mayNeedBalance(cost: number, minCost: number): boolean {
  const maxOtherCost = 1 - (WEIGHTS.regionCount + WEIGHTS.tableSkew) / ALL_WEIGHTS;
  return cost > ROUNDING_ERROR && cost + maxOtherCost >= minCost;
}

/** Rates a distribution from 0, for the most even one, to 1, for all regions on one server. */
function skewOf(counts: readonly number[]): number {
  const total = sum(counts);
  if (total < 2 || counts.length < 2) return 0;
  const mean = total / counts.length;
  const spread = (values: readonly number[]) =>
    Math.sqrt(sum(values.map((value) => (value - mean) * (value - mean))));
  const best = spread(counts.map((_, at) => Math.floor((total + at) / counts.length)));
  const worst = spread(counts.map((_, at) => (at === 0 ? total : 0)));
  return Math.max(0, (spread(counts) - best) / (worst - best));
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Moves regions from the fullest server to the emptiest, until their counts differ by at most one. */
export function planMoves<R extends Region>(servers: readonly ServerLoad<R>[]): Map<R, ServerName> {
  const loads = servers.map(({ name, regions }) => ({ name, regions: [...regions] }));
  const moves = new Map<R, ServerName>();
  for (;;) {
    loads.sort((a, b) => b.regions.length - a.regions.length);
    const [from, to] = [loads[0], loads.at(-1)];
    if (!from || !to || from.regions.length - to.regions.length <= 1) return moves;
    const region = ofMostSkewedTable(from.regions, to.regions);
    from.regions.splice(from.regions.indexOf(region), 1);
    to.regions.push(region);
    moves.set(region, to.name);
  }
}

/** HBase also spreads each table, so this picks from the table whose counts differ most between the two servers. */
function ofMostSkewedTable<R extends Region>(from: readonly R[], to: readonly R[]): R {
  const surplus = new Map<TableName, number>();
  const surplusOf = ({ info }: R) => surplus.get(info.tableName) ?? 0;
  for (const region of from) surplus.set(region.info.tableName, surplusOf(region) + 1);
  for (const region of to) surplus.set(region.info.tableName, surplusOf(region) - 1);
  return from.reduce((best, region) => (surplusOf(region) >= surplusOf(best) ? region : best));
}
