/** What Kubernetes or Docker would do beyond the simulated replacement of a pod, such as kill it for a probe. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { daemonChanges, type RolloutClusters } from '../../changes/subject.ts';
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
  const { pods, sourceChanges } = subject;
  const spans = daemonSpans(trial.chart);
  const podTexts = plan.steps.flatMap(({ pod: host = '' }, at) => {
    const pod = pods.get(host);
    if (!pod) return [];

    const { readiness, isEphemeral, kind, workload } = pod;
    const { name } = workload;
    const { fromMs = Infinity } = stepTimes(trial).find(({ number }) => number === at + 1) ?? {};
    // The states of the pod's daemons since this step began. The pod serves from the first state after its start that
    // is not `seeks` (not ready).
    const since = spans.filter((span) => span.host === host && span.fromMs >= fromMs);
    const startMs =
      since.find(({ state }) => state === 'starting')?.fromMs ?? since[0]?.fromMs ?? 0;
    const servesMs =
      since.find((span) => span.fromMs >= startMs && span.standing !== 'seeks')?.fromMs ?? startMs;

    return compact([
      kind === 'pod' &&
        readiness &&
        !readiness.command &&
        `The readiness probe of ${name} cannot run here, so an operator's checks stand in for it.`,
      isEphemeral &&
        `${name} has no persistent volume, so a real ${kind} comes back without its data. Here it keeps them.`,
      ...workload.unfollowed.map(
        (clause) => `${name} ${clause}. Here one ${kind} is replaced after another.`,
      ),
      ...workload.probes.map((probe, index) => {
        if (probe.command === undefined)
          return `The \`${probe.name}\` of ${name} cannot run here, and may kill its pods.`;

        // The first probe is the startup probe if there is one, and Kubernetes runs no other until it has passed.
        const isTooSlow = index === 0 && servesMs - startMs > probe.limitMs;
        return (
          isTooSlow &&
          `A pod of ${name} takes longer to serve than the ${humanDuration(probe.limitMs)} after which its \`${probe.name}\` may kill it.`
        );
      }),
    ]);
  });

  const rolled = unique(
    plan.steps.flatMap(({ pod = '' }) => {
      const { isRolledOut, name = '' } = pods.get(pod)?.workload ?? {};
      return isRolledOut && sourceChanges.templates.has(name) ? name : [];
    }),
  );

  const replaced = new Set(
    plan.steps.flatMap(({ pod = '' }) => pods.get(pod)?.workload.name ?? []),
  );
  const { added, removed } = daemonChanges(subject);
  const isGenerated = plan.path === undefined;

  return compact([
    ...podTexts,
    rolled.length > 0 &&
      replaced.size > 1 &&
      `\`kubectl apply\` starts the rollout of ${rolled.join(' and ')} at once, but here each workload waits for its turn. Change one at a time.`,
    isGenerated &&
      [...added, ...removed].some(({ host }) => pods.has(host)) &&
      'The plan changes the lists of members one daemon at a time, but the manifests of NEW change them all at once.',
  ]);
}
