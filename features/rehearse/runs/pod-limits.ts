/** What Kubernetes or Docker would do beyond the simulated replacement of a pod, such as kill it for a probe. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { daemonChanges, type RolloutClusters } from '../../changes/subject.ts';
import type { Pod } from '../../import/index.ts';
import { daemonSpans } from '../../trials/measurements.ts';
import type { Plan } from '../plan/plan.ts';
import { stepTimes } from './outcome.ts';
import type { RehearsalTrial } from './trial.ts';

/** Lists why the real rollout of pods may differ from the simulated one. */
export function listPodUncertainties(
  subject: RolloutClusters,
  plan: Plan,
  trial: RehearsalTrial,
): string[] {
  const podTexts = plan.steps.flatMap(({ pod: host = '' }, at) => {
    const pod = subject.pods.get(host);
    if (!pod) return [];

    const startupMs = measureStartupMs(host, at + 1, trial);
    return [...replacementUncertainties(pod), ...probeUncertainties(pod, startupMs)];
  });

  return [...podTexts, ...orderUncertainties(subject, plan)];
}

/** Returns the time from the pod's start in this step to its first state other than `seeks` (not ready). */
function measureStartupMs(host: string, stepNumber: number, trial: RehearsalTrial): number {
  const step = stepTimes(trial).find(({ number }) => number === stepNumber);
  if (!step) return 0;

  const spans = daemonSpans(trial.chart).filter(
    (span) => span.host === host && span.fromMs >= step.fromMs,
  );
  const start = spans.find(({ state }) => state === 'starting') ?? spans[0];
  if (!start) return 0;

  const serving = spans.find((span) => span.fromMs >= start.fromMs && span.standing !== 'seeks');
  return serving ? serving.fromMs - start.fromMs : 0;
}

function replacementUncertainties({ readiness, isEphemeral, kind, workload }: Pod): string[] {
  const { name, unfollowed } = workload;
  const hasUnsimulatedProbe = kind === 'pod' && readiness && !readiness.command;

  return compact([
    hasUnsimulatedProbe &&
      `The readiness probe of ${name} cannot run here, so an operator's checks stand in for it.`,
    isEphemeral &&
      `${name} has no persistent volume, so a real ${kind} comes back without its data. Here it keeps them.`,
    ...unfollowed.map((clause) => `${name} ${clause}. Here one ${kind} is replaced after another.`),
  ]);
}

function probeUncertainties({ workload: { name, probes } }: Pod, startupMs: number): string[] {
  return probes.flatMap((probe, index) => {
    if (probe.command === undefined)
      return `The \`${probe.name}\` of ${name} cannot run here, and may kill its pods.`;

    // The first probe is the startup probe if there is one, and Kubernetes runs no other until it has passed.
    const isTooSlow = index === 0 && startupMs > probe.limitMs;
    if (!isTooSlow) return [];
    return `A pod of ${name} takes longer to serve than the ${humanDuration(probe.limitMs)} after which its \`${probe.name}\` may kill it.`;
  });
}

/** Lists what the real rollout would do at once, whereas the plan does it step by step. */
function orderUncertainties(subject: RolloutClusters, plan: Plan): string[] {
  const { pods, sourceChanges } = subject;
  const rolledOutWorkloads = unique(
    plan.steps.flatMap(({ pod = '' }) => {
      const { isRolledOut, name = '' } = pods.get(pod)?.workload ?? {};
      return isRolledOut && sourceChanges.templates.has(name) ? name : [];
    }),
  );

  const replacedWorkloads = new Set(
    plan.steps.flatMap(({ pod = '' }) => pods.get(pod)?.workload.name ?? []),
  );
  const { added, removed } = daemonChanges(subject);
  const isGenerated = plan.path === undefined;

  return compact([
    rolledOutWorkloads.length > 0 &&
      replacedWorkloads.size > 1 &&
      `\`kubectl apply\` starts the rollout of ${rolledOutWorkloads.join(' and ')} at once, but here each workload waits for its turn. Change one at a time.`,
    isGenerated &&
      [...added, ...removed].some(({ host }) => pods.has(host)) &&
      'The plan changes the lists of members one daemon at a time, but the manifests of NEW change them all at once. Applying a manifest also adds and removes its pods at once.',
  ]);
}
