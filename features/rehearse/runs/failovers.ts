/** Tests failover after the plan: kills each master daemon once, while clients use the new configuration. */

import { groupBy } from '../../../core/base/util/lists.ts';
import { every, type Truth } from '../../../core/base/util/truth.ts';
import type { ClusterPlan, HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { unfinishedReason } from '../../trials/facts.ts';
import { type Harm, isCoveredBy, isSevere } from '../../trials/harm.ts';
import { STEP_NAMES, TRIAL_NAMES } from '../../trials/identifiers.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { listDaemons, type Plan, type PlanStep } from '../plan/plan.ts';
import { formatMillis, type RoleCatalog } from '../plan/roles.ts';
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

/** The daemons of a role that stand in for each other, such as the NameNodes of one nameservice. */
interface MasterGroup {
  readonly role: string;
  readonly hosts: readonly HostPlan[];
  readonly cluster: ClusterPlan;
}

interface ComparedFailover {
  readonly result: FailoverResult;
  readonly blamed: readonly RehearsalProblem[];
  readonly harms: readonly Harm[];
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
  const failovers = failoversOf(context, context.subject.target).filter(
    ({ role }) => !roles || roles.includes(role),
  );

  // One run is enough if all goes well. Otherwise each role needs its own, since a loss shows only at the end.
  const combined = await runFailovers(context, failovers, plan);
  const problems = findTrialProblems(combined, context.limitMs);
  const { hasNewClients = false } = combined.script;

  if (problems.length === 0) {
    const results = passedResults(failovers, plan, combined);
    return { failovers: results, problems, preexistingHarms: [], hasNewClients };
  }

  const failsBeforeAnyKill = failovers.length === 0 || !hasTrialStarted(combined);
  if (failsBeforeAnyKill) {
    combined.save();
    return { failovers: [], problems, preexistingHarms: [], hasNewClients };
  }

  const compared = await compareEachWithOld(context, plan, failovers, combined);
  const preexisting = compared.filter(({ result }) => result.failsBefore);
  return {
    failovers: compared.map(({ result }) => result),
    problems: compared.flatMap(({ blamed }) => blamed),
    preexistingHarms: preexisting.flatMap(({ harms }) => harms),
    hasNewClients,
  };
}

function passedResults(
  failovers: readonly Failover[],
  plan: Plan,
  trial: RehearsalTrial,
): FailoverResult[] {
  const trialOutages = outagesByStep(trial);

  return failovers.map(({ role, hosts }, at) => {
    const stepNumber = plan.steps.length + at + 1;
    const outages = longestOutagePerService(trialOutages.filter(({ step }) => step === stepNumber));
    return { role, hosts, outages, problem: undefined, failsBefore: false, scenario: trial.save() };
  });
}

/** @param combined the failed run of all `failovers` */
async function compareEachWithOld(
  context: RehearsalContext,
  plan: Plan,
  failovers: readonly Failover[],
  combined: RehearsalTrial,
): Promise<ComparedFailover[]> {
  const compared = await Promise.all(
    failovers.map(async (failover) => {
      const trial =
        failovers.length === 1 ? combined : await runFailovers(context, [failover], plan);
      return compareWithOld(context, plan, [failover], trial);
    }),
  );

  const isReproduced = (harm: Harm) => compared.some(({ harms }) => isCoveredBy(harm, harms));
  const hasProblem = compared.some(({ result }) => result.problem);
  if (hasProblem && combined.harms.filter(isSevere).every(isReproduced)) return compared;

  // The problem needs consecutive failovers, so report the combined run too.
  return [...compared, await compareWithOld(context, plan, failovers, combined)];
}

/** Runs the failovers after `plan`, or on the old cluster if there is no plan. */
async function runFailovers(
  context: RehearsalContext,
  steps: readonly PlanStep[],
  plan: Plan | undefined,
  overrides?: Pick<RehearsalTrialSpec, 'ending' | 'isTolerant'>,
): Promise<RehearsalTrial> {
  const name = TRIAL_NAMES.failovers(plan ? 'after' : 'before');
  const side = plan ? { plan, stage: plan.steps, hasNewClients: true } : { isOld: true };
  const trial = await runTrial(context, { name, steps, ...side, ...overrides });
  const hasSetupFailed = trial.result.steps.some(({ setup, passed }) => setup && !passed);
  if (plan?.path === undefined || !hasSetupFailed) return trial;
  // The plan passed under load but fails without clients, so it needs their data (a log to move, say). Rerun it under
  // load.
  return runTrial(context, { name, plan, steps: [...plan.steps, ...steps], ...overrides });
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
): Promise<ComparedFailover> {
  const roles = [...new Set(failovers.map(({ role }) => role))];
  const newRun = await measure(context, failovers, plan, trial);
  const oldFailovers = failoversOf(context, context.subject.cluster.model).filter(({ role }) =>
    roles.includes(role),
  );

  let preexisting: readonly Truth[] = [];
  if (newRun.problems.length > 0) {
    const oldTrial = await runFailovers(context, oldFailovers, undefined);
    const oldRun = await measure(context, oldFailovers, undefined, oldTrial);
    preexisting = arePreexisting(newRun, oldRun, context.limitMs);
  }

  const worse = newRun.problems.filter((_, at) => preexisting[at] === false);
  const shown = (worse.length > 0 ? worse : newRun.problems).map((problem) => ({
    ...problem,
    step: undefined,
  }));

  const role = joinNames(roles);
  const result: FailoverResult = {
    role,
    hosts: [...new Set(failovers.flatMap(({ hosts }) => hosts))],
    outages: newRun.outages,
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
  return { result, blamed, harms: newRun.problems.flatMap(({ harms = [] }) => harms) };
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

  const failedStep = trial.result.steps.find(({ passed }) => !passed);
  return {
    problems: problems.toSorted((a, b) => Number(isDataProblem(b)) - Number(isDataProblem(a))),
    outages: longestOutagePerService(outagesByStep(trial)),
    stoppedAt: failedStep && (failedStep.name ?? failedStep.verb),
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
  const quorums = masterRoleQuorums(roles.registry.plugins);
  const groups = roles.order.flatMap((role) => redundantGroups(role, cluster, roles));

  return groups.map((group, number) => {
    const { role } = group;
    const [leaderState] = leadingStates(roles.registry.roles.get(role)!.definition);
    const handle = `killed-${number}`;
    const commands =
      quorums.get(role) === 'one' && leaderState
        ? killEachLeaderSteps(context, group, leaderState, handle)
        : killEachMemberSteps(context, group, handle);

    const hosts = group.hosts.map(({ name }) => name);
    return { title: `Kill each ${role} once`, role, hosts, commands, firstKill: commands[0]! };
  });
}

function redundantGroups(role: string, cluster: ClusterPlan, roles: RoleCatalog): MasterGroup[] {
  const { plugins } = roles.registry;
  const needs = masterRoleQuorums(plugins).get(role);
  if (needs === undefined || needs === 'all') return [];

  const members = cluster.hosts
    .filter((host) => host.roles.includes(role))
    // Skip daemons that can never lead, or killing the leaders in turn would leave only such a daemon to take over.
    .filter((host) => needs !== 'one' || voteOf(host, role, plugins).weight > 0);
  const minSize = needs === 'one' ? 2 : 3;

  return groupBy(members, (host) => roles.procedureOf(role)?.group?.(host) ?? '')
    .filter((hosts) => hosts.length >= minSize)
    .map((hosts) => ({ role, hosts, cluster }));
}

function killEachMemberSteps(
  context: RehearsalContext,
  group: MasterGroup,
  handle: string,
): Plain[] {
  return group.hosts.flatMap((host, at) => [
    { fault: 'kill', process: group.role, host: host.name },
    ...clientProgressSteps(context, recoveryTimeout(context), 'fault', `${handle}-${at}`),
    ...restartSteps({ ...group, hosts: [host] }, context.roles),
  ]);
}

/** Leaves killed daemons down until only one remains, so that each daemon becomes the leader once. */
function killEachLeaderSteps(
  context: RehearsalContext,
  group: MasterGroup,
  leaderState: string,
  handle: string,
): Plain[] {
  return group.hosts.flatMap((_, at) => {
    const needsRestart = at >= group.hosts.length - 2;
    return [
      ...killLeaderSteps(context, group, leaderState),
      ...clientProgressSteps(context, recoveryTimeout(context), 'fault', `${handle}-${at}`),
      ...(needsRestart ? restartSteps(group, context.roles) : []),
    ];
  });
}

/** Kills the leader, wherever it is, and waits for its successor. */
function killLeaderSteps(
  context: RehearsalContext,
  { role, hosts }: MasterGroup,
  leaderState: string,
): Plain[] {
  const names = hosts.map(({ name }) => name);
  const process = `${leaderState} ${role}`;
  const hasClients = servicesForTrial(context.subject, false).some(
    ({ plugin }) => plugin.roles?.[role],
  );

  return [
    { parallel: names.map((host) => ({ fault: 'kill', process, host, 'if possible': true })) },
    { wait: '1s' },
    {
      name: STEP_NAMES.takeover(role),
      expect: { any: names.map((host) => ({ role, host, is: leaderState })) },
      within: hasClients ? recoveryTimeout(context) : formatMillis(context.limitMs),
    },
  ];
}

function restartSteps({ role, hosts, cluster }: MasterGroup, roles: RoleCatalog): Plain[] {
  const daemons = hosts.map(({ name }) => ({ host: name, role }));
  const checks = hosts.flatMap((host) => roles.procedureOf(role)?.checks(host, cluster) ?? []);

  return [
    ...daemons.map((daemon) => roles.startIfDownStep(daemon)),
    { expect: roles.readyChecks(daemons), within: roles.checkTimeout },
    ...checks.map(({ shows: _, limitMs: __, ...check }) =>
      plainStep({ ...check, isRepeated: true }, roles),
    ),
  ];
}

/** Exceeds the limit, so that a long outage is measured in full and the clients can verify their data. */
function recoveryTimeout({ limitMs }: RehearsalContext): string {
  return formatMillis(Math.max(MIN_TIMEOUT_MS, 2 * limitMs));
}
