/** Injects one fault in each intermediate state of a rollout, then halts the rollout, as an operator would. */

import { groupBy } from '../../../core/base/util/lists.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { ROW_NAMES, TRIAL_NAMES } from '../../trials/identifiers.ts';
import type { DaemonSpan } from '../../trials/measurements.ts';
import { servicesWithFailedClients, type TestedService } from '../../trials/services.ts';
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
import type { FaultResult } from '../rehearsal.ts';
import {
  daemonsRunningAt,
  findTrialProblems,
  isDataProblem,
  longestOutagePerService,
  outagesByStep,
  processEvents,
  stepTimes,
} from './outcome.ts';
import {
  clientProgressSteps,
  type RehearsalContext,
  type RehearsalTrial,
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
  const { subject } = context;
  const masters = masterRoleQuorums(subject.cluster.registry.plugins);
  const changing = rolesGainingOrLosingDaemons(subject);
  // Every step of a rolling restart begins in the same state, so earlier steps can be skipped.
  const isRestart = !subject.next && plan.path === undefined;

  return stepTimes(trial).flatMap(({ number, fromMs, toMs }) => {
    const step = plan.steps[number - 1]!;
    const earlier = isRestart ? [] : plan.steps.slice(0, number - 1);

    const inState = (
      role: string,
      down: TrialDaemon | undefined,
      last: PlanStep,
      all: DaemonSpan[],
    ) => {
      const running = subtractDaemons(all, down ? [down] : []);
      const peers = peersOf(context, role, down?.host, running);
      // While a quorum's members or votes change, its members are not interchangeable, so try the loss of each.
      const isChanging =
        changing.includes(role) || peers.some((peer) => new Set(weightsOf(context, peer)).size > 1);
      const tried = masters.get(role) === 'majority' && isChanging ? peers : peers.slice(0, 1);

      return tried.map(({ host }) => ({
        step: number,
        down,
        lost: { host, role },
        steps: [...earlier, last],
        running,
      }));
    };

    const { down } = step;
    const role = step.role ?? roleChangedIn(context, trial, fromMs, toMs);
    if (role === undefined) return [];

    const after = () => inState(role, undefined, step, daemonsRunningAt(trial, toMs));
    if (!down) return after();

    const daemon = { host: down.host, role };
    const untilStop = { ...step, commands: down.commands };
    const during = inState(role, daemon, untilStop, daemonsRunningAt(trial, fromMs));
    const returns = daemonsRunningAt(trial, toMs).some(
      (other) => daemonId(other) === daemonId(daemon),
    );
    return [...during, ...(returns && masters.has(role) && changing.includes(role) ? after() : [])];
  });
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
    const { context, plan } = this;
    const { step, down, lost, steps, running } = injection;
    const isWholeHost = await this.survivesLossOf(lost.host);
    const faultName = isWholeHost
      ? ROW_NAMES.powerOff(lost.host)
      : TRIAL_NAMES.kill(lost.role, lost.host);
    const name = TRIAL_NAMES.atStep(down ? 'in' : 'after', step, faultName);

    const fault = isWholeHost
      ? [{ fault: 'power-off', host: lost.host }]
      : [{ fault: 'kill', process: lost.role, host: lost.host, 'if possible': true }];
    const failing = splitAtClientStart([...steps, { title: 'the failure', commands: fault }]);
    const script = { name, plan, ...failing, isTolerant: true };

    const { limitMs } = context;
    const needs = masterRoleQuorums(context.roles.registry.plugins).get(lost.role);
    const countVoters = (daemons: readonly TrialDaemon[]) =>
      daemons.filter((daemon) => daemon.role === lost.role && !isObserver(context, daemon)).length;
    const left = countVoters(running.filter(({ host }) => host !== lost.host));
    const missing = countVoters(down ? [lost, down] : [lost]);
    const losesMajority = needs === 'majority' && left <= missing;

    const repair = [
      { wait: formatMillis(limitMs) },
      ...(isWholeHost ? [{ heal: 'all' }] : []),
      ...restartAllSteps(context, running),
    ];
    const runWithRepair = () =>
      runTrial(context, { ...script, name: TRIAL_NAMES.repaired(name), ending: repair });
    const ending = clientProgressSteps(context, formatMillis(limitMs), 'fault');

    // A lost majority never recovers by itself, so go straight to the run with a repair, which also shows the outage.
    const halted = await (losesMajority
      ? runWithRepair()
      : runTrial(context, { ...script, ending }));
    const outages = longestOutagePerService(
      outagesByStep(halted).filter((outage) => (outage.step ?? 0) >= steps.length),
    ).map((outage) =>
      losesMajority && outage.ms > limitMs ? { ...outage, isOpen: true } : outage,
    );

    const { failure } = halted.result;
    const waiting = failure ? servicesWithFailedClients(halted.services, failure) : [];
    const isStopped = (service: TestedService) =>
      waiting.includes(service) ||
      outages.some((outage) => outage.service === service.name && outage.ms > limitMs);
    const stopped = halted.services.filter(isStopped).map((service) => service.name);

    // Blocked clients cannot verify their data, so repeat a failed run with a repair, unless an invariant broke.
    const needsRepair = failure && failure.kind !== 'invariant' && !losesMajority;
    const last = needsRepair ? await runWithRepair() : halted;
    const harmIn = (trial: RehearsalTrial) =>
      findTrialProblems(trial, context.limitMs).find(isDataProblem);
    const harmed = [halted, last].find(harmIn);
    const harm = harmed && harmIn(harmed);
    const endsQuorum = losesMajority && stopped.length > 0;
    const recovers = last.result.passed || harm !== undefined;
    const scenario = (harmed ?? halted).save();

    return {
      step,
      down,
      lost,
      isWholeHost,
      endsQuorum,
      outages,
      stopped,
      recovers,
      harm: harm && { ...harm, step },
      scenario,
    };
  }

  /** Whether the old cluster survives losing the host. If not, an outage from that loss is not the plan's fault. */
  private survivesLossOf(host: string): Promise<boolean> {
    const { context } = this;
    const known = this.survivals.get(host);
    if (known) return known;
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

  const staying = intersectDaemons(before, after);
  const others = subtractDaemons(intersectDaemons(running, [...before, ...after]), staying);
  const byHost = groupBy(roles.sorted([...staying, ...others]), ({ host }) => host);
  const starts = byHost.map((daemons) => ({
    steps: daemons.map((daemon) => roles.startIfDownStep(daemon)),
  }));
  const round = { steps: [{ wait: '20s' }, { parallel: starts }], repeat: 2 };
  return [round, ...clientProgressSteps(context, roles.checkTimeout)];
}
