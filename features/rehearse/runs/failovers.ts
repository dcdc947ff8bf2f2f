/** Tests failover after the plan: kills each master daemon once, while clients use the new configuration. */

import { groupBy } from '../../../core/base/util/lists.ts';
import { every } from '../../../core/base/util/truth.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { unfinishedReason } from '../../trials/facts.ts';
import { type Harm, isCoveredBy, isSevere } from '../../trials/harm.ts';
import { STEP_NAMES, TRIAL_NAMES } from '../../trials/identifiers.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { listDaemons, type Plan, type PlanStep } from '../plan/plan.ts';
import { formatMillis } from '../plan/roles.ts';
import type { FailoverResult, RehearsalProblem } from '../rehearsal.ts';
import { plainStep } from '../runbook/shell-commands.ts';
import { restartAllSteps } from './faults.ts';
import {
  findTrialProblems,
  hasTrialStarted,
  isDataProblem,
  longestOutagePerService,
  outagesByStep,
  unverifiedServices,
} from './outcome.ts';
import { arePreexisting, type MeasuredRun } from './regressions.ts';
import {
  clientProgressSteps,
  type RehearsalContext,
  type RehearsalTrial,
  type RehearsalTrialSpec,
  runTrial,
  servicesForTrial,
} from './trial.ts';

const MIN_TIMEOUT_MS = 300_000;

interface Failover extends PlanStep {
  readonly role: string;
  readonly hosts: readonly string[];
  readonly firstKill: Plain;
}

export interface PostPlanFailovers {
  readonly failovers: readonly FailoverResult[];
  /** Problems of newly started clients, and failovers that are worse than in the old cluster. */
  readonly problems: readonly RehearsalProblem[];
  /** The harm that the old cluster has too. */
  readonly preexistingHarms: readonly Harm[];
  /** False if the plan needs running clients, which then have the old configuration. */
  readonly hasNewClients: boolean;
}

/**
 * Tests the failover of each master role, or only of `roles` if given.
 *
 * First runs all failovers in one trial. A problem that arises before any kill is reported as it is. After any other
 * problem, each failover runs alone and is compared with the old cluster, so that the plan is blamed only for what it
 * has made worse.
 * @throws Interrupted
 */
export async function failOverMasters(
  context: RehearsalContext,
  plan: Plan,
  roles?: readonly string[],
): Promise<PostPlanFailovers> {
  const all = failoversOf(context, context.subject.target).filter(
    ({ role }) => roles?.includes(role) ?? true,
  );
  // One run is enough if all goes well. Otherwise each role needs its own, since a loss shows only at the end.
  const together = await runFailovers(context, all, plan);
  const problems = findTrialProblems(together, context.limitMs);
  const { hasNewClients = false } = together.script;

  if (problems.length > 0 && (all.length === 0 || !hasTrialStarted(together))) {
    together.save();
    return { failovers: [], problems, preexistingHarms: [], hasNewClients };
  }
  if (problems.length === 0) {
    const failovers = all.map(({ role, hosts }, at) => {
      const own = outagesByStep(together).filter(({ step }) => step === plan.steps.length + at + 1);
      const outages = longestOutagePerService(own);

      return {
        role,
        hosts,
        outages,
        problem: undefined,
        failsBefore: false,
        scenario: together.save(),
      };
    });
    return { failovers, problems, preexistingHarms: [], hasNewClients };
  }

  const compared = await Promise.all(
    all.map(async (failover) => {
      const trial = all.length === 1 ? together : await runFailovers(context, [failover], plan);
      return compareWithOld(context, plan, [failover], trial);
    }),
  );

  // If the per-role runs do not reproduce the problem, it needs consecutive failovers, so report the combined run too.
  const isExplained =
    together.harms
      .filter(isSevere)
      .every((harm) => compared.some(({ harms }) => isCoveredBy(harm, harms))) &&
    compared.some(({ result }) => result.problem);
  if (!isExplained) compared.push(await compareWithOld(context, plan, all, together));

  return {
    failovers: compared.map(({ result }) => result),
    problems: compared.flatMap(({ blamed }) => blamed),
    preexistingHarms: compared.flatMap(({ result, harms }) => (result.failsBefore ? harms : [])),
    hasNewClients,
  };
}

/** Runs the failovers after `plan`, or on the old cluster if there is no plan. */
async function runFailovers(
  context: RehearsalContext,
  steps: readonly PlanStep[],
  plan: Plan | undefined,
  more?: Pick<RehearsalTrialSpec, 'ending' | 'isTolerant'>,
): Promise<RehearsalTrial> {
  const name = TRIAL_NAMES.failovers(plan ? 'after' : 'before');
  const side = plan ? { plan, stage: plan.steps, hasNewClients: true } : { isOld: true };
  const trial = await runTrial(context, { name, steps, ...side, ...more });
  const isStuck = trial.result.steps.some(({ setup, passed }) => setup && !passed);
  if (plan?.path === undefined || !isStuck) return trial;
  // The plan passed under load but fails without clients, so it needs their data (a log to move, say). Rerun it under
  // load.
  return runTrial(context, { name, plan, steps: [...plan.steps, ...steps], ...more });
}

/**
 * Judges `trial`, and if it has problems, runs the same roles' failovers on the old cluster. `blamed` has the problems
 * that are certainly new or worse, and `failsBefore` is true only if the old cluster certainly has them all. A problem
 * whose comparison is unknown leads to neither.
 */
async function compareWithOld(
  context: RehearsalContext,
  plan: Plan,
  failovers: readonly Failover[],
  trial: RehearsalTrial,
) {
  const roles = [...new Set(failovers.map(({ role }) => role))];
  const now = await measure(context, failovers, plan, trial);
  const inOld = failoversOf(context, context.subject.cluster.model).filter(({ role }) =>
    roles.includes(role),
  );
  const preexisting =
    now.problems.length === 0
      ? []
      : arePreexisting(
          now,
          await measure(context, inOld, undefined, await runFailovers(context, inOld, undefined)),
          context.limitMs,
        );

  const worse = now.problems.filter((_, at) => preexisting[at] === false);
  const shown = (worse.length > 0 ? worse : now.problems).map((problem) => ({
    ...problem,
    step: undefined,
  }));

  const role = joinNames(roles);
  const result: FailoverResult = {
    role,
    hosts: [...new Set(failovers.flatMap(({ hosts }) => hosts))],
    outages: now.outages,
    problem: shown[0] && { ...shown[0], reason: shown.map(({ reason }) => reason).join('; ') },
    failsBefore: shown.length > 0 && every(preexisting) === true,
    scenario: trial.save(),
  };

  const blamed = shown.slice(0, worse.length).map(
    (problem): RehearsalProblem => ({
      ...problem,
      kind: 'failover',
      reason: `when ${victimOf(trial, role)} is killed, ${problem.reason}`,
    }),
  );
  return { result, blamed, harms: now.problems.flatMap(({ harms = [] }) => harms) };
}

/**
 * Measures a failover run. If it ended before the clients verified their data, reruns it with a repair to check for
 * loss.
 */
async function measure(
  context: RehearsalContext,
  failovers: readonly Failover[],
  plan: Plan | undefined,
  trial: RehearsalTrial,
): Promise<MeasuredRun> {
  const { subject, limitMs } = context;
  const problems = findTrialProblems(trial, limitMs);
  if (unverifiedServices(trial).length > 0 && !problems.some(isDataProblem)) {
    const running = listDaemons((plan ? subject.target : subject.cluster.model).hosts);
    const steps = failovers.map(({ title, firstKill }) => ({
      title,
      commands: [firstKill, { wait: formatMillis(limitMs) }, ...restartAllSteps(context, running)],
    }));
    const repaired = await runFailovers(context, steps, plan, { isTolerant: true });
    const losses = findTrialProblems(repaired, limitMs).filter(isDataProblem);
    if (losses.length > 0) repaired.save();
    problems.push(...losses);
  }

  const failed = trial.result.steps.find(({ passed }) => !passed);
  return {
    problems: problems.toSorted((a, b) => Number(isDataProblem(b)) - Number(isDataProblem(a))),
    outages: longestOutagePerService(outagesByStep(trial)),
    stoppedAt: failed && (failed.name ?? failed.verb),
    isUnfinished: unfinishedReason(trial.result) !== undefined,
  };
}

/** Names the daemon killed last: `NameNode on m1`, or just `a NameNode` if only the final checks failed. */
function victimOf({ chart, result }: RehearsalTrial, role: string): string {
  const [host] = chart?.faults.at(-1)?.hosts ?? [];
  return host && result.failure?.step !== 'end' ? `${role} on ${host}` : `a ${role}`;
}

/**
 * Builds one step for each group of masters that can spare a daemon. That depends on how many daemons the role needs:
 * - `one`: the group needs two. The current leader is killed, as many times as there are daemons.
 * - `majority`: the group needs three. Each daemon is killed and restarted in turn, as it is in a `one` role that has
 *   no leader state.
 * - `all`: no daemon can be spared, so the role is skipped.
 */
function failoversOf(context: RehearsalContext, cluster: ClusterPlan): Failover[] {
  const { roles } = context;
  const masters = masterRoleQuorums(roles.registry.plugins);
  const groups = roles.order.flatMap((role) => {
    if (masters.get(role) === 'all') return [];

    const hosts = cluster.hosts
      .filter((host) => masters.has(role) && host.roles.includes(role))
      // Skip daemons that can never lead, or killing the leaders in turn would leave only such a daemon to take over.
      .filter(
        (host) =>
          masters.get(role) !== 'one' || voteOf(host, role, roles.registry.plugins).weight > 0,
      );
    const needed = masters.get(role) === 'one' ? 2 : 3;

    return groupBy(hosts, (host) => roles.procedureOf(role)?.group?.(host) ?? '')
      .filter((group) => group.length >= needed)
      .map((group) => ({ role, group }));
  });

  return groups.map(({ role, group }, number) => {
    const hosts = group.map(({ name }) => name);
    // Wait beyond the limit, so that a long outage is measured in full and the clients can verify their data.
    const checkTimeout = formatMillis(Math.max(MIN_TIMEOUT_MS, 2 * context.limitMs));
    const goOn = (at: number) =>
      clientProgressSteps(context, checkTimeout, 'fault', `killed-${number}-${at}`);
    const hasClients = servicesForTrial(context.subject, false).some(
      ({ plugin }) => plugin.roles?.[role],
    );
    const within = hasClients ? checkTimeout : formatMillis(context.limitMs);

    const restart = (names: readonly string[]) => [
      ...names.map((host) => roles.startIfDownStep({ host, role })),
      {
        expect: roles.readyChecks(names.map((host) => ({ host, role }))),
        within: roles.checkTimeout,
      },
      ...group
        .filter(({ name }) => names.includes(name))
        .flatMap((host) => roles.procedureOf(role)?.checks(host, cluster) ?? [])
        .map(({ shows: _, limitMs: __, ...check }) =>
          plainStep({ ...check, isRepeated: true }, roles),
        ),
    ];

    const [state] = leadingStates(roles.registry.roles.get(role)!.definition);
    const process = `${state} ${role}`;

    const killLeader = (at: number): Plain[] => [
      { parallel: hosts.map((host) => ({ fault: 'kill', process, host, 'if possible': true })) },
      { wait: '1s' },
      {
        name: STEP_NAMES.takeover(role),
        expect: { any: hosts.map((host) => ({ role, host, is: state })) },
        within,
      },
      ...goOn(at),
    ];

    // Leave killed daemons down until only one remains, so that each daemon becomes the leader once.
    const commands =
      masters.get(role) === 'one' && state
        ? hosts.flatMap((_, at) => [
            ...killLeader(at),
            ...(at >= hosts.length - 2 ? restart(hosts) : []),
          ])
        : hosts.flatMap((host, at) => [
            { fault: 'kill', process: role, host },
            ...goOn(at),
            ...restart([host]),
          ]);
    return { title: `Kill each ${role} once`, role, hosts, commands, firstKill: commands[0]! };
  });
}
