/** Diagnoses a failed plan: finds the step that loses data and the setting at fault. */

import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { changesBetween, settingId, withEdits } from '../../changes/settings.ts';
import { hostNamed } from '../../changes/subject.ts';
import { TRIAL_NAMES } from '../../trials/identifiers.ts';
import { findLastPassingIndex } from '../../trials/threshold-search.ts';
import { createMemberListTest, makePlan } from '../plan/make-plan.ts';
import { listDaemons, type Plan, type PlanStep } from '../plan/plan.ts';
import type { ChangedSetting, StepReport } from '../rehearsal.ts';
import { restartAllSteps } from './faults.ts';
import {
  daemonsRunningAt,
  findTrialProblems,
  isDataProblem,
  longestOutagePerService,
  outagesByStep,
  stepTimes,
} from './outcome.ts';
import {
  type RehearsalContext,
  type RehearsalTrial,
  runTrial,
  splitAtClientStart,
} from './trial.ts';

/** Finds the step that loses data by running prefixes of the plan, since clients verify data only at the end. */
export async function findDataLossStep(
  context: RehearsalContext,
  plan: Plan,
  trial: RehearsalTrial,
): Promise<number | undefined> {
  const { seed } = trial.script;
  const times = stepTimes(trial);
  // The whole plan is known to lose data, so only shorter prefixes are tried, starting with the longest.
  const lastSafe = await findLastPassingIndex(times.length - 1, times.length - 2, async (at) => {
    const { number, toMs } = times[at]!;
    const ending = restartAllSteps(context, daemonsRunningAt(trial, toMs));
    const steps = splitAtClientStart(plan.steps.slice(0, number));
    const name = TRIAL_NAMES.partOfPlan;
    const partialTrial = await runTrial(context, {
      name,
      plan,
      ...steps,
      ending,
      isTolerant: true,
      seed,
    });
    return !findTrialProblems(partialTrial, context.limitMs).some(isDataProblem);
  });
  return times[lastSafe + 1]?.number;
}

export type PlanTest = (context: RehearsalContext, plan: Plan) => Promise<boolean>;

/**
 * Bisects the changed settings for the first that makes `fails` true, and names it only if the plan `passes` with
 * all others. Every attempt restarts the same daemons, so that a restart that fails is not blamed on a setting.
 */
export async function findBreakingSetting(
  context: RehearsalContext,
  changes: readonly ChangedSetting[],
  { fails, passes }: Record<'fails' | 'passes', PlanTest>,
): Promise<ChangedSetting | undefined> {
  const { subject, roles } = context;
  const { hosts } = subject.cluster.model;
  const isMemberList = createMemberListTest(subject, roles);
  const ordinary = changes.filter((change) => !hosts.some((host) => isMemberList(change, host)));
  const ids = [...new Set(ordinary.map(settingId))];
  if (ids.length === 0) return undefined;

  const readers = listDaemons(hosts).filter(({ role }) =>
    ordinary.some(({ restart }) => restart.includes(role)),
  );

  const targetWithout = (dropped: readonly string[]): ClusterPlan => ({
    ...subject.target,
    hosts: subject.target.hosts.map((host) => {
      const undone = changesBetween(host.conf, hostNamed(hosts, host.name)!.conf, roles.registry);
      const reverted = undone.filter((change) => dropped.includes(settingId(change)));
      return { ...host, conf: withEdits(host.conf, reverted) };
    }),
  });

  const tryWithout = (dropped: readonly string[], test: PlanTest) => {
    const partial = { ...subject, target: targetWithout(dropped) };
    return test({ ...context, subject: partial }, makePlan(partial, roles, readers));
  };

  const lastGood = await findLastPassingIndex(
    ids.length,
    Math.floor(ids.length / 2),
    async (count) => !(await tryWithout(ids.slice(count), fails)),
  );

  // `lastGood` is how many settings can be applied without the failure, and so also the index of the one that causes
  // it. It is -1 if the plan fails without any of them.
  const id = ids[lastGood];
  if (id === undefined || !(await tryWithout([id], passes))) return undefined;
  return ordinary.find((change) => settingId(change) === id);
}

/** Reports each step with its longest duration and outages across the trials. */
export function stepReports(
  steps: readonly PlanStep[],
  trials: readonly RehearsalTrial[],
): StepReport[] {
  const [times, outages] = [trials.flatMap(stepTimes), trials.flatMap(outagesByStep)];
  return steps.map(
    ({ title, why, commands: allCommands, typed, losses = [], preparesClients, pod }, at) => {
      // For a pod replacement, list only the checks: the others stand in for Kubernetes or Docker.
      const commands = allCommands.filter(
        ({ within }) => pod === undefined || within !== undefined,
      );
      const number = at + 1;
      const durations = times.flatMap((time) =>
        time.number === number ? time.toMs - time.fromMs : [],
      );
      const durationMs =
        durations.length > 0 || preparesClients ? Math.max(0, ...durations) : undefined;
      const longest = longestOutagePerService(outages.filter(({ step }) => step === number));
      return { number, title, why, commands, typed, losses, durationMs, outages: longest };
    },
  );
}
