/** Draws claims that are true, with the other generators: the cluster recovers from faults. */

import { drawCombination } from '../draw/combination.ts';
import { Dice } from '../draw/dice.ts';
import type { YamlMap } from '../draw/model.ts';
import { singleFaults } from '../health/clients/single-faults.ts';

/** The drawn clusters with YARN or HBase, and the shipped one with both, cost several times as much as the others. */
const SMALL_KINDS = ['zookeeper', 'hdfs'];
const LARGEST_SHIPPED = 'quorate/full-stack-tuned';

/** Every fourth is a drawn cluster with several faults. The others, which cost far less, have a single fault. */
export function drawTrueClaim(seed: number, index: number): YamlMap {
  const dice = new Dice(seed, `true claim ${index}`);
  return index % 4 === 1 ? drawSeveralFaults(dice, seed) : drawSingleFault(dice, seed);
}

function drawSeveralFaults(dice: Dice, seed: number): YamlMap {
  for (;;) {
    const { kind, scenario } = drawCombination(seed, dice.int(1, 1_000_000));
    // Its `whenever` is about the loss of a leader, which the drawn faults need not cause.
    const { whenever: _, ...claim } = scenario;
    if (!SMALL_KINDS.includes(kind) || !isSurelyTrue(claim)) continue;

    // "Nothing is lost" says something only if the workloads have written before a fault can stop them.
    const firstFaultIndex = claim.timeline.findIndex((step) => faultsIn(step).length > 0);
    return { ...claim, timeline: claim.timeline.toSpliced(firstFaultIndex, 0, { wait: '10s' }) };
  }
}

function drawSingleFault(dice: Dice, seed: number): YamlMap {
  const { scenario, withClients } = dice.pick(
    singleFaults(seed).filter(
      ({ scenario }) => scenario.cluster !== LARGEST_SHIPPED && isSurelyTrue(scenario),
    ),
  );
  return dice.chance(70) ? scenario : withClients;
}

/**
 * The other generators ask only that the simulated cluster recovers. A true claim must hold for the real one too, and
 * its faults must have their effect.
 */
function isSurelyTrue(scenario: YamlMap): boolean {
  const hasZooKeeper =
    typeof scenario.cluster === 'string' || JSON.stringify(scenario).includes('QuorumPeerMain');

  return faultsIn(scenario.timeline).every(({ fault, is, dns, torn }) => {
    // Real: a ZooKeeper server can lose transactions after a write or an fsync has failed.
    const failsWrites = fault === 'disk' && (is === 'full' || is === 'failing');
    // Real: whether a daemon survives the loss of a name depends on the age of its JVM's DNS cache.
    const losesName = fault === 'unresolvable' || dns === 'removed';
    // A torn cut tests nothing on a host that does not write, and nothing here makes it write.
    return !(failsWrites && hasZooKeeper) && !losesName && !torn;
  });
}

function faultsIn(value: unknown): YamlMap[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'fault' in value ? [value as YamlMap] : Object.values(value).flatMap(faultsIn);
}
