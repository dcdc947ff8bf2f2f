/** Injects one fault in each intermediate state of a rollout, then halts the rollout, as an operator would. */

import { compact, groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { ROW_NAMES, TRIAL_NAMES } from '../../trials/identifiers.ts';
import type { DaemonSpan } from '../../trials/measurements.ts';
import { servicesWithFailedClients } from '../../trials/services.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { rolesGainingOrLosingDaemons } from '../plan/make-plan.ts';
import {
  daemonId,
  intersectDaemons,
  listDaemons,
  type Plan,
  type PlanStep,
  subtractDaemons,
  type TrialDaemon,
} from '../plan/plan.ts';
import { formatMillis } from '../plan/roles.ts';
import type { FaultResult, RehearsalProblem, ServiceOutage } from '../rehearsal.ts';
import {
  daemonsRunningAt,
  findTrialProblems,
  isDataProblem,
  longestOutagePerService,
  outagesByStep,
  processEvents,
  type StepTime,
  stepTimes,
} from './outcome.ts';
import {
  clientProgressSteps,
  type RehearsalContext,
  type RehearsalTrial,
  type RehearsalTrialSpec,
  runTrial,
  splitAtClientStart,
} from './trial.ts';

export interface RolloutFault {
  readonly step: number;
  /** The daemon that the step itself has stopped. Undefined if the fault comes after the step. */
  readonly down: TrialDaemon | undefined;
  /** The daemon that the fault hits. */
  readonly lost: TrialDaemon;
  /** The steps that lead to the state in which the fault is injected. */
  readonly steps: readonly PlanStep[];
  /** The daemons that are running in that state. */
  readonly running: readonly TrialDaemon[];
}

/** A state during or after a step that changes the daemons of `role`. */
interface IntermediateState extends Omit<RolloutFault, 'lost'> {
  readonly role: string;
  readonly running: readonly DaemonSpan[];
}

/**
 * Lists the faults to inject. `trial` is the fault-free run, which shows each state's daemons and leaders.
 *
 * A fault hits the role that the step changes, and prefers its leader. If the step stops a daemon, the fault comes
 * while that daemon is down, and otherwise after the step. Both moments are tried if the step restarts a master whose
 * role gains or loses daemons.
 */
export function listRolloutFaults(
  context: RehearsalContext,
  plan: Plan,
  trial: RehearsalTrial,
): RolloutFault[] {
  return stepTimes(trial)
    .flatMap((time) => statesOfStep(context, plan, trial, time))
    .flatMap((state) => faultsInState(context, state));
}

function statesOfStep(
  context: RehearsalContext,
  plan: Plan,
  trial: RehearsalTrial,
  { number, fromMs, toMs }: StepTime,
): IntermediateState[] {
  const { subject } = context;
  const step = plan.steps[number - 1]!;
  const role = step.role ?? roleChangedIn(context, trial, fromMs, toMs);
  if (role === undefined) return [];

  // Every step of a rolling restart begins in the same state, so earlier steps can be skipped.
  const isRestart = !subject.next && plan.path === undefined;
  const earlierSteps = isRestart ? [] : plan.steps.slice(0, number - 1);
  const after = {
    step: number,
    role,
    down: undefined,
    steps: [...earlierSteps, step],
    running: daemonsRunningAt(trial, toMs),
  };
  if (!step.down) return [after];

  const down = { host: step.down.host, role };
  const during = {
    step: number,
    role,
    down,
    steps: [...earlierSteps, { ...step, commands: step.down.commands }],
    running: subtractDaemons(daemonsRunningAt(trial, fromMs), [down]),
  };

  const comesBack = after.running.some((daemon) => daemonId(daemon) === daemonId(down));
  const isMaster = masterRoleQuorums(subject.cluster.registry.plugins).has(role);
  const changesMembers = rolesGainingOrLosingDaemons(subject).includes(role);
  return comesBack && isMaster && changesMembers ? [during, after] : [during];
}

function faultsInState(
  context: RehearsalContext,
  { step, role, down, steps, running }: IntermediateState,
): RolloutFault[] {
  const { subject } = context;
  const peers = peersOf(context, role, down?.host, running);

  // While a quorum's members or votes change, its members are not interchangeable, so try the loss of each.
  const isQuorum = masterRoleQuorums(subject.cluster.registry.plugins).get(role) === 'majority';
  const isChanging =
    rolesGainingOrLosingDaemons(subject).includes(role) ||
    peers.some((peer) => new Set(weightsOf(context, peer)).size > 1);
  const targets = isQuorum && isChanging ? peers : peers.slice(0, 1);

  return targets.map(({ host }) => ({ step, down, lost: { host, role }, steps, running }));
}

/** Returns the first role whose daemons start or stop in this period. User-written steps declare no role. */
function roleChangedIn(
  { subject, roles }: RehearsalContext,
  trial: RehearsalTrial,
  fromMs: number,
  toMs: number,
) {
  const daemons = listDaemons([...subject.cluster.model.hosts, ...subject.target.hosts]);
  const changed = processEvents(trial).filter(({ atMs }) => fromMs <= atMs && atMs < toMs);
  return roles.sorted(intersectDaemons(changed, daemons))[0]?.role;
}

/** Returns the weight of the daemon's vote in each of OLD and NEW that has the daemon. */
function weightsOf({ subject, roles }: RehearsalContext, { host, role }: TrialDaemon): number[] {
  return [...subject.cluster.model.hosts, ...subject.target.hosts]
    .filter((plan) => plan.name === host && plan.roles.includes(role))
    .map((plan) => voteOf(plan, role, roles.registry.plugins).weight);
}

/** Whether the daemon has no vote throughout the change. */
function isObserver(context: RehearsalContext, daemon: TrialDaemon): boolean {
  const weights = weightsOf(context, daemon);
  return weights.length > 0 && weights.every((weight) => weight === 0);
}

/** Returns the running daemons of the role in the redundancy group of `host`: the leader first, and observers last. */
function peersOf(
  context: RehearsalContext,
  role: string,
  host: string | undefined,
  running: readonly DaemonSpan[],
) {
  const { subject, roles } = context;

  const groupOf = (name: string) => {
    const plan = [...subject.target.hosts, ...subject.cluster.model.hosts].find(
      (candidate) => candidate.name === name && candidate.roles.includes(role),
    );
    return plan && roles.procedureOf(role)?.group?.(plan);
  };

  return running
    .filter((daemon) => daemon.role === role && daemon.host !== subject.client)
    .filter((daemon) => host === undefined || groupOf(daemon.host) === groupOf(host))
    .toSorted((a, b) => Number(isObserver(context, a)) - Number(isObserver(context, b)))
    .toSorted((a, b) => Number(b.standing === 'leads') - Number(a.standing === 'leads'));
}

export class FaultTrials {
  /** Host -> whether the old cluster survives the loss of that host. */
  private readonly survivals = new Map<string, Promise<boolean>>();

  constructor(
    private readonly context: RehearsalContext,
    private readonly plan: Plan,
  ) {}

  /**
   * Powers off the host of `lost`, or kills only that daemon if even the old cluster would not survive losing the host.
   * There are up to two runs: `halted` measures the outage, and a run with a repair shows whether the cluster recovers
   * and has kept its data.
   * @throws Interrupted
   */
  async run(injection: RolloutFault): Promise<FaultResult> {
    const { context } = this;
    const { limitMs } = context;
    const { step, down, lost, steps } = injection;
    const isWholeHost = await this.survivesLossOf(lost.host);
    const { withRepair, withoutRepair } = this.trialSpecs(injection, isWholeHost);

    // A lost majority never recovers by itself, so go straight to the run with a repair, which also shows the outage.
    const losesMajority = isMajorityLost(context, injection);
    const halted = await runTrial(context, losesMajority ? withRepair : withoutRepair);
    const outages = outagesSinceStep(steps.length, halted).map((outage) =>
      losesMajority && outage.ms > limitMs ? { ...outage, isOpen: true } : outage,
    );
    const stopped = stoppedServices(halted, outages, limitMs);

    // Blocked clients cannot verify their data, so repeat a failed run with a repair, unless an invariant broke.
    const { failure } = halted.result;
    const needsRepair = failure && failure.kind !== 'invariant' && !losesMajority;
    const lastTrial = needsRepair ? await runTrial(context, withRepair) : halted;

    const harmedTrial = [halted, lastTrial].find((trial) => findDataProblem(trial, limitMs));
    const harm = harmedTrial && findDataProblem(harmedTrial, limitMs);

    return {
      step,
      down,
      lost,
      isWholeHost,
      endsQuorum: losesMajority && stopped.length > 0,
      outages,
      stopped,
      recovers: lastTrial.result.passed || harm !== undefined,
      harm: harm && { ...harm, step },
      scenario: (harmedTrial ?? halted).save(),
    };
  }

  private trialSpecs(
    { step, down, lost, steps, running }: RolloutFault,
    isWholeHost: boolean,
  ): Record<'withRepair' | 'withoutRepair', RehearsalTrialSpec> {
    const { context, plan } = this;
    const fault = isWholeHost ? powerOffFault(lost) : killFault(lost);
    const name = TRIAL_NAMES.atStep(down ? 'in' : 'after', step, fault.name);
    const untilFault = splitAtClientStart([
      ...steps,
      { title: 'the failure', commands: fault.inject },
    ]);
    const spec = { name, plan, ...untilFault, isTolerant: true };

    const limit = formatMillis(context.limitMs);
    const repair = [{ wait: limit }, ...fault.heal, ...restartAllSteps(context, running)];
    return {
      withRepair: { ...spec, name: TRIAL_NAMES.repaired(name), ending: repair },
      withoutRepair: { ...spec, ending: clientProgressSteps(context, limit, 'fault') },
    };
  }

  /** Whether the old cluster survives losing the host. If not, an outage from that loss is not the plan's fault. */
  private survivesLossOf(host: string): Promise<boolean> {
    const { context } = this;
    const cached = this.survivals.get(host);
    if (cached) return cached;
    const steps = [{ title: 'the failure', commands: [{ fault: 'power-off', host }] }];
    const ending = clientProgressSteps(context, formatMillis(context.limitMs), 'fault');
    const script = { name: ROW_NAMES.powerOff(host), steps, ending, isTolerant: true, isOld: true };
    const survives = runTrial(context, script).then(
      (trial) =>
        trial.result.passed && outagesByStep(trial).every(({ ms }) => ms <= context.limitMs),
    );
    this.survivals.set(host, survives);
    return survives;
  }
}

interface FaultSteps {
  readonly name: string;
  readonly inject: readonly Plain[];
  readonly heal: readonly Plain[];
}

function powerOffFault({ host }: TrialDaemon): FaultSteps {
  const inject = [{ fault: 'power-off', host }];
  return { name: ROW_NAMES.powerOff(host), inject, heal: [{ heal: 'all' }] };
}

function killFault({ host, role }: TrialDaemon): FaultSteps {
  const inject = [{ fault: 'kill', process: role, host, 'if possible': true }];
  return { name: TRIAL_NAMES.kill(role, host), inject, heal: [] };
}

function isMajorityLost(context: RehearsalContext, { down, lost, running }: RolloutFault): boolean {
  if (masterRoleQuorums(context.roles.registry.plugins).get(lost.role) !== 'majority') return false;

  const isVoter = (daemon: TrialDaemon) =>
    daemon.role === lost.role && !isObserver(context, daemon);
  const surviving = running.filter(({ host }) => host !== lost.host);

  // A user's plan may have stopped a member in an earlier step.
  const stopped = subtractDaemons(stayingDaemons(context), running);
  const missing = uniqueBy(compact([lost, down, ...stopped]), daemonId);

  return surviving.filter(isVoter).length <= missing.filter(isVoter).length;
}

/** The daemons that both OLD and NEW have. */
function stayingDaemons({ subject }: RehearsalContext): TrialDaemon[] {
  return intersectDaemons(
    listDaemons(subject.cluster.model.hosts),
    listDaemons(subject.target.hosts),
  );
}

function outagesSinceStep(stepNumber: number, trial: RehearsalTrial): ServiceOutage[] {
  return longestOutagePerService(outagesByStep(trial).filter(({ step = 0 }) => step >= stepNumber));
}

/** Names the services whose clients failed, or waited for longer than the limit. */
function stoppedServices(
  { services, result }: RehearsalTrial,
  outages: readonly ServiceOutage[],
  limitMs: number,
): string[] {
  const waiting = result.failure ? servicesWithFailedClients(services, result.failure) : [];
  const overLimit = outages.filter(({ ms }) => ms > limitMs).map(({ service }) => service);
  return services
    .filter((service) => waiting.includes(service) || overLimit.includes(service.name))
    .map(({ name }) => name);
}

function findDataProblem(trial: RehearsalTrial, limitMs: number): RehearsalProblem | undefined {
  return findTrialProblems(trial, limitMs).find(isDataProblem);
}

/**
 * Returns steps that start the `running` daemons and every daemon common to the old and new clusters.
 * Each daemon is started twice, because some abort on the first try if their dependencies are not up yet.
 */
export function restartAllSteps(
  context: RehearsalContext,
  running: readonly TrialDaemon[],
): Plain[] {
  const { subject, roles } = context;
  const [before, after] = [
    listDaemons(subject.cluster.model.hosts),
    listDaemons(subject.target.hosts),
  ];

  const staying = stayingDaemons(context);
  const addedOrRemoved = subtractDaemons(intersectDaemons(running, [...before, ...after]), staying);
  const byHost = groupBy(roles.sorted([...staying, ...addedOrRemoved]), ({ host }) => host);
  const starts = byHost.map((daemons) => ({
    steps: daemons.map((daemon) => roles.startIfDownStep(daemon)),
  }));
  const round = { steps: [{ wait: '20s' }, { parallel: starts }], repeat: 2 };
  return [round, ...clientProgressSteps(context, roles.checkTimeout)];
}
