/** `steps` and `parallel`: groups of steps. */

import { inBatches } from '../../scenario/batches.ts';
import type { Step } from '../../scenario/model.ts';
import { RandomStream } from '../../simulator/kernel/random.ts';
import { Monitor } from '../assertions/monitor.ts';
import type { StepOutcome } from '../outcome.ts';
import type { RunningStep } from './step-context.ts';

export async function runGroup({
  context,
  step,
  scope,
}: RunningStep<'steps'>): Promise<StepOutcome> {
  const { steps, names } = openGroup({ context, step, scope });
  const monitor = new Monitor(context, step, scope.names, scope.path);
  context.monitors.push(monitor);

  // Link to the outer position only if the steps after the group can see the names that it binds.
  const position = step.names === 'open' ? scope.position : undefined;
  await context.runSteps(steps, { ...scope, names, position, depth: scope.depth + 1 });
  await monitor.close();
  monitor.closeMeasures();
  return { passed: monitor };
}

/** Returns the steps that a group runs this time, and the names that they see. */
export function openGroup({ context, step, scope }: RunningStep<'steps'>) {
  const label = context.randomLabels.of(step, scope.path);
  const hosts = step.over && context.stepView(scope, label).hostsOfLoop(step.over);
  const names = step.names === 'open' ? scope.names : scope.names.inner(step.names);
  const steps = hosts
    ? iterationsFor(hosts, step)
    : chooseSteps(step, new RandomStream(context.viewSources.seed, `timeline/${label}`));
  context.actions.order.select(step, steps);
  return { steps, names };
}

function iterationsFor(hosts: readonly string[], { steps, batch }: Step<'steps'>): readonly Step[] {
  const iterations = hosts.flatMap((host) =>
    steps.filter((iteration) => iteration.verb === 'steps' && iteration.forHost === host),
  );
  return batch === undefined ? iterations : inBatches(iterations, batch);
}

/** If the group has `choose: n`, picks n of its steps at random and keeps their order. Otherwise returns all steps. */
function chooseSteps({ steps, choose }: Step<'steps'>, random: RandomStream): readonly Step[] {
  if (choose === undefined) return steps;
  const chosenSteps = new Set(random.shuffle(steps).slice(0, choose));
  return steps.filter((step) => chosenSteps.has(step));
}

/** Starts all branches at the same time, so that a `wait` in one branch cannot miss an event caused by another. */
export async function runParallel(running: RunningStep<'parallel'>): Promise<void> {
  const { context, step, scope } = running;
  const names = step.steps.map(() => scope.names.branch());
  const branches = step.steps.map((branch, at) =>
    context.runStep(branch, {
      ...scope,
      names: names[at]!,
      position: { steps: [branch], index: 0, outer: scope.position },
      beside: true,
      branches: [...(scope.branches ?? []), `${scope.path}.${at + 1}`],
      path: `${scope.path}.${at + 1}`,
      depth: scope.depth + 1,
    }),
  );
  await Promise.all(branches);
  scope.names.join(names);
}
