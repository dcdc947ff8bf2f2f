/**
 * `steps` and `parallel`: groups of steps.
 *
 * `names` are the variables that steps bind. A group whose `names` is `open` shares them with the steps around it; any
 * other group gets an inner scope.
 *
 * A loop over a selector (`over`) is a group too. It holds an iteration for each host that might match (`forHost`), and
 * runs those whose host matches when the loop begins.
 */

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
  const loopHosts = step.over && context.stepView(scope, label).hostsOfLoop(step.over);
  const names = step.names === 'open' ? scope.names : scope.names.inner(step.names);
  const steps = loopHosts
    ? iterationsFor(loopHosts, step)
    : chooseSteps(step, new RandomStream(context.viewSources.seed, `timeline/${label}`));
  context.stepOrder.select(step, steps);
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
  const namesByBranch = step.steps.map(() => scope.names.branch());
  const runningBranches = step.steps.map((branch, index) => {
    const path = `${scope.path}.${index + 1}`;
    return context.runStep(branch, {
      ...scope,
      names: namesByBranch[index]!,
      position: { steps: [branch], index: 0, outer: scope.position },
      beside: true,
      branches: [...(scope.branches ?? []), path],
      path,
      depth: scope.depth + 1,
    });
  });

  await Promise.all(runningBranches);
  scope.names.join(namesByBranch);
}
