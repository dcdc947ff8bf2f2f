/** What the laws of the timeline run on: the cluster and workloads of a combination, plus a custom role. */

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { drawCheck } from '../draw/checks.ts';
import { drawCluster } from '../draw/cluster.ts';
import { drawCombination } from '../draw/combination.ts';
import { storeData } from '../draw/data.ts';
import { Dice, when } from '../draw/dice.ts';
import { drawFault } from '../draw/faults.ts';
import type { Cluster, YamlMap } from '../draw/model.ts';
import { type Play, writeInto } from '../try-combination.ts';

const PLUGIN = 'broker.ts';

export interface Subject {
  readonly cluster: Cluster;
  readonly workloads: readonly string[];
  /** Writes a scenario that stores data in the cluster and then runs the steps. Returns its path, which has `label`. */
  write(label: string, steps: readonly (YamlMap | string)[], more?: YamlMap): string;
  /** Writes that scenario, and runs it. @throws if the run has no verdict */
  run(label: string, steps: readonly YamlMap[]): Promise<ScenarioResult>;
  /** Writes a file of steps, and returns its path for `use`. */
  share(steps: readonly YamlMap[]): string;
}

export function drawSubject(seed: number, index: number, directory: string, play: Play): Subject {
  const { name, scenario } = drawCombination(seed, index);
  const cluster = drawCluster(new Dice(seed, `combination ${index}`), false);
  const { workloads, start } = scenario;
  const head = {
    seed: scenario.seed,
    cluster: withBroker(scenario.cluster, cluster),
    start,
    uptime: scenario.uptime,
    let: scenario.let,
    workloads,
  };
  const write: Subject['write'] = (label, steps, more) => {
    const timeline = [...(start ? [] : storeData(cluster)), ...steps];
    const path = writeInto(directory, `${name}.${label}.yaml`, { ...head, ...more, timeline });
    copyFileSync(new URL(PLUGIN, import.meta.url), join(directory, PLUGIN));
    return path;
  };
  return {
    cluster,
    write,
    workloads: Object.keys(workloads ?? {}),
    async run(label, steps) {
      const path = write(label, steps);
      const run = await play(path, { executor: 'inline' });
      if (run.failure) writeFileSync(`${path}.txt`, run.report());
      if (run.failure && run.failure.exit !== 1) throw new Error(run.failure.message);
      return run.result;
    },
    share(steps) {
      const file = `${name}.shared.yaml`;
      writeInto(directory, file, { steps });
      return `./${file}`;
    },
  };
}

function withBroker(section: YamlMap, { racks, sites }: Cluster): YamlMap {
  const queue = { roles: ['Broker'], rack: racks[0], site: sites[0] };
  return {
    ...section,
    plugins: [...((section.plugins ?? []) as string[]), `./${PLUGIN}`],
    hosts: { ...(section.hosts as YamlMap), queue },
  };
}

/**
 * Draws again until the result has no random host selector. Such a selector picks hosts by the step's position, so it
 * would select other hosts if the step were moved.
 */
export function drawUnseeded(draw: () => YamlMap): YamlMap {
  for (;;) {
    const drawn = draw();
    if (!/"(any|majority of|minority of) /.test(JSON.stringify(drawn))) return drawn;
  }
}

/** Draws a check of the present state. Most of them hold on a healthy cluster. */
export function drawStateCheck(dice: Dice, { cluster, workloads }: Subject): YamlMap {
  if (dice.chance(25)) return drawUnseeded(() => drawCheck(dice, cluster));
  const limit = `at most ${dice.int(3, 12)}s`;
  return dice.pick<YamlMap>([
    { cluster: 'led' },
    { cluster: 'whole' },
    { measure: 'broker.backlog', is: 'at most 10' },
    { measure: 'broker.silence', is: 'at most 30s' },
    ...when(cluster.counts.QuorumPeerMain > 1, { measure: 'zookeeper.without-leader', is: limit }),
    ...workloads.slice(0, 1).flatMap((name) => [
      { measure: `${name}.longest-gap`, is: limit },
      { measure: `${name}.errors`, is: 0 },
    ]),
  ]);
}

export function stepNamed({ steps }: ScenarioResult, wanted: string) {
  return steps.find(({ name }) => name === wanted);
}

/** The name of the step or group that has failed the run. */
export function failedStep({ steps, failure }: ScenarioResult): string | undefined {
  return steps.find(({ path }) => path === failure?.step)?.name;
}

/** Faults and checks. The checks may fail or be vacuous, since the law only compares. */
export function drawSteps(dice: Dice, subject: Subject): YamlMap[] {
  const { cluster } = subject;
  const round = () => [
    drawUnseeded(() => drawFault(dice, cluster)),
    ...when(dice.chance(20), { host: cluster.client, run: 'true', exit: 'any' }),
    ...when(dice.chance(20), { wait: '2s' }),
    {
      expect: drawStateCheck(dice, subject),
      ...dice.pick<YamlMap>([{}, { within: '20s' }, { within: '20s' }, { for: '3s' }]),
    },
  ];
  const steps = Array.from({ length: dice.int(1, 2) }, round).flat();
  return steps.map((step, at) => ({ name: `step ${at + 1}`, ...step }));
}
