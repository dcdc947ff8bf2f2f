/**
 * Injects random faults into the scenarios of `clusters/`. Each seed takes the next scenario, and
 * compares an inline run with one other execution mode, with invariants on.
 * Recovery covers only ZooKeeper; HDFS has its own seeds
 * (test/plugins/hdfs-ha/nemesis). To cover every scenario once, run 120 seeds by hand:
 * `FIRST_SEED=1 SEEDS=120 npx vitest run test/core/workers/determinism/seeds.long.test.ts`.
 */

import { afterAll, expect, test } from 'vitest';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import { Comparison, MODES } from '../../../support/compare.ts';
import { withRandomFaults } from '../../../support/random-faults.ts';

const PLACES = ['instead', 'behind', 'beside'] as const;

/** Scenarios that leave the ensemble broken: by misconfiguration, or by a leader that never returns. */
const LEAVES_DAMAGE = /\/((no-|bad-zoo)[\w-]+|leader-lost)\.yaml$/;

export function compareSeeds(
  scenarios: readonly ScenarioModel[],
  first: number,
  last: number,
): void {
  const from = Number(process.env.FIRST_SEED ?? first);
  const count = Number(process.env.SEEDS ?? last - first + 1);
  const ensembles = scenarios.filter(isEnsemble);
  const comparison = new Comparison();
  afterAll(() => comparison.end());

  const seeds = Array.from({ length: count }, (_, at) => from + at);

  test.each(seeds)('seed %i gives the same trace in every execution mode', async (seed) => {
    const own = ensembles[seed % ensembles.length]!;
    // Each round pairs a scenario with another placement of the faults.
    const drawn = PLACES[(seed + Math.floor(seed / ensembles.length)) % PLACES.length]!;
    // A scenario with an expected failure would end before the faults are injected.
    const isEnd = own.fails !== undefined || (drawn === 'behind' && LEAVES_DAMAGE.test(own.file));
    const place = isEnd ? 'instead' : drawn;
    const options = { rounds: 3, restMs: 900, place };
    const scenario = withRandomFaults(own, seed, options);
    const before = ensembles[(seed + 7) % ensembles.length]!;
    const mode = MODES[seed % MODES.length]!;
    const { failure } = await comparison.compare(scenario, seed, [mode], before);
    if (place === 'beside') expect(failure?.message ?? '').not.toMatch(/^zookeeper\//);
    else expect(failure).toBeUndefined();
  });

  test('each execution mode was used often', () => {
    const least = Math.floor(count / MODES.length);
    for (const mode of MODES) {
      expect(comparison.counts.get(mode) ?? 0, mode).toBeGreaterThanOrEqual(least);
    }
  });
}

/**
 * The faults and the checks after them assume a fixed membership. With dynamic reconfiguration, a
 * joining server does not survive a restart ("My id 4 not in the peer list"). With
 * `db.autocreate=false`, servers with empty disks elect nobody.
 */
function isEnsemble({ cluster }: ScenarioModel): boolean {
  const { hosts, plugins } = cluster;
  const isFixed = hosts.every(({ conf }) => {
    const keys = conf['zoo.cfg']?.keys;
    return keys?.reconfigEnabled !== 'true' && keys?.['db.autocreate'] !== 'false';
  });
  const hasServers = hosts.some(({ roles }) => roles.includes('QuorumPeerMain'));
  return isFixed && hasServers && !plugins.includes('hdfs-ha');
}
