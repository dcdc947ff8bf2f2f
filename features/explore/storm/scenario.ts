/** Turns a storm into an ordinary scenario: its actions, then healing, then the checks. */

import { unique } from '../../../core/base/util/lists.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { RECOVERY_US } from '../../../core/rules/histories/audit.ts';
import type { Phase } from '../../trials/facts.ts';
import { namesBoundIn, unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import { allServedChecks, clientsRecoverSteps } from '../../trials/services.ts';
import { withBursts } from '../real/clients.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { paceOf, untilFailover } from './pace.ts';
import type { StormStep } from './step.ts';
import {
  formatStormDuration,
  type Plain,
  pacedWaitsOf,
  RESTART_DAEMONS_ACTION,
  type Storm,
  type StormAction,
  strikesDuringCommand,
} from './storm.ts';

/** Lets daemons finish shutting down, because a restart skips those that are still running. */
const UNTIL_STOPPED = { wait: '30s' };
/**
 * How recovery is checked in each phase. `handles` are the `as` names for the fault or heal, and for the wait after it.
 */
const RECOVERIES = {
  'during-fault': { after: 'fault', cluster: 'led', handles: ['lasting', 'noticed'] },
  'after-healing': { after: 'repair', cluster: 'whole', handles: ['healed', 'back'] },
} as const;
/** A recovery limit below this is checked separately first, because the wait before the usual check could use it up. */
export const SHORT_LIMIT_MICROS = 120e6;

/** Returns the storm's scenario, without `cluster`. Its timeline begins with one step for each action. */
export function stormToScenario(
  storm: Storm,
  subject: ScenarioUnderTest,
): Plain & { timeline: readonly StormStep[] } {
  const isKept = (name: string) => !storm.idle?.includes(name.split('.')[0]!);
  const hasBursts = storm.kind === 'opening' && storm.hasBursts;
  const pace = storm.quietMs && { 'slow-when-quiet': formatStormDuration(storm.quietMs) };
  const workloads = Object.entries(subject.workloads)
    .filter(([name]) => isKept(name))
    .map(([name, entry]) => [name, { ...(hasBursts ? withBursts(entry) : entry), ...pace }]);
  const harms = subject.harms.filter(isKept).map((measure) => ({ measure, is: 0 }));
  const eventually = [...harms, ...subject.eventually];

  return {
    ...subject.head,
    ...(storm.uptimeUs !== undefined && { uptime: formatDuration(storm.uptimeUs) }),
    seed: storm.seed,
    ...(workloads.length > 0 && { workloads: Object.fromEntries(workloads) }),
    timeline: timelineOf(storm, subject).steps,
    ...(eventually.length > 0 && { eventually }),
  };
}

/** Returns the phase of the step at this path, if that step checks the service. */
export function phaseOfStep(
  storm: Storm,
  subject: ScenarioUnderTest,
  path: string | undefined,
): Phase | undefined {
  // A top-level step's path is its 1-based position.
  return timelineOf(storm, subject).phases.get(Number(path) - 1);
}

/**
 * Builds the timeline, and records the phase of each step that checks the service. Each action must give exactly one
 * step, since results are mapped back to actions by position. One of two endings follows, and then the audits:
 * - With a `trigger`: wait for it, inject `lasting` during the command, check the service, and then heal.
 * - Otherwise: heal and check. Then, if there is a `lasting` fault, inject it, check, heal and check again.
 */
function timelineOf(storm: Storm, subject: ScenarioUnderTest): StormTimeline {
  const { actions, lasting, skipsAudits } = storm;
  const timeline = new StormTimeline(storm, subject);
  for (const action of actions) timeline.addAction(action);

  if (!lasting) {
    timeline.healAndUndoCommands();
  } else if (strikesDuringCommand(storm)) {
    timeline.waitForTrigger(storm.trigger);
    timeline.injectLasting(lasting);
    timeline.healAndUndoCommands();
  } else {
    if (actions.some(({ kind }) => kind !== undefined)) timeline.healAndUndoCommands();
    const injections = storm.kind === 'long' && storm.isRepeated ? 2 : 1;
    for (let count = 0; count < injections; count++) {
      timeline.injectLasting(lasting);
      timeline.heal();
    }
  }

  if (storm.awaits) timeline.awaitRecovery(storm.awaits);
  if (!skipsAudits) timeline.addAudits(subject.audits);
  return timeline;
}

/** A timeline under construction. Each public method appends steps. */
class StormTimeline {
  readonly steps: StormStep[] = [];
  /** The index of a step -> its phase. */
  readonly phases = new Map<number, Phase | undefined>();
  /** The time limit of every check. */
  private readonly within: string;
  private readonly clients: readonly { handle: string }[];

  constructor(
    private readonly storm: Storm,
    private readonly subject: ScenarioUnderTest,
  ) {
    this.within = storm.shortLimit ?? formatDuration(subject.nemesis.within);
    this.clients = Object.keys(subject.workloads)
      .filter((handle) => !storm.idle?.includes(handle))
      .map((handle) => ({ handle }));
  }

  addAction(action: StormAction): void {
    this.phases.set(this.steps.length, action.phase);
    this.steps.push(this.stepWithChecks(action));
  }

  waitForTrigger(trigger: StormStep): void {
    if (this.storm.actions.some(({ stops }) => stops))
      this.steps.push(UNTIL_STOPPED, RESTART_DAEMONS_ACTION.step);
    this.steps.push(trigger);
  }

  injectLasting({ step }: StormAction): void {
    this.addWithRecovery(step, 'during-fault');
  }

  heal(): void {
    this.addWithRecovery({ heal: 'everything' }, 'after-healing');
  }

  healAndUndoCommands(): void {
    const audits = this.storm.skipsAudits ? [] : this.commandSteps('audit');
    const undoSteps = this.commandSteps('undo');

    if (undoSteps.length + audits.length > 0) this.steps.push({ heal: 'everything' });
    // Wait for the leaders first, so that an outage does not count as a failed audit.
    if (audits.length > 0) this.addCheck('after-healing', daemonChecks('led', this.subject));
    this.addAudits(audits);

    this.steps.push(...undoSteps);
    this.heal();
  }

  awaitRecovery({ servers, writesOf }: NonNullable<Storm['awaits']>): void {
    const since = unusedName('settled', [...this.subject.takenNames, ...namesBoundIn(this.steps)]);
    const checks = this.clients
      .filter(({ handle }) => writesOf.includes(handle))
      .map(({ handle }) => ({ measure: `${handle}.acknowledged-writes`, since, is: 'at least 1' }));

    this.steps.push({ wait: servers ? formatDuration(RECOVERY_US) : '1s', as: since });
    this.addCheck('after-healing', checks);
  }

  addAudits(audits: readonly StormStep[]): void {
    for (const audit of audits) this.steps.push({ ...audit, within: this.within });
  }

  private stepWithChecks({ step, phase, loss }: StormAction): StormStep {
    const { clients, within } = this;
    if (loss || (phase === 'after-healing' && !step.expect)) {
      const served = allServedChecks(clients, String(step.since));
      const daemons = daemonChecks(loss ? 'led' : 'whole', this.subject);
      return { ...step, expect: [...served, ...daemons], within };
    }

    if (phase === 'before-faults' && !step.expect)
      return { ...step, expect: allServedChecks(clients), within };
    return step;
  }

  /** Adds the step, and the checks that the service returns after it. */
  private addWithRecovery(step: StormStep, phase: keyof typeof RECOVERIES): void {
    const { storm, subject, clients, within } = this;
    const {
      after,
      cluster,
      handles: [stepName, waitName],
    } = RECOVERIES[phase];
    const takenNames = [...subject.takenNames, ...namesBoundIn(this.steps)];
    const stepHandle = unusedName(stepName, takenNames);
    const clusterChecks = daemonChecks(cluster, subject);

    this.steps.push({ ...step, as: stepHandle });
    if (clients.length + clusterChecks.length === 0) return;

    // Without clients, a single check with `since` could be satisfied by the daemons' state before the wait. So check
    // twice.
    const checksTwice = clients.length === 0 || subject.nemesis.within < SHORT_LIMIT_MICROS;
    if (checksTwice || storm.skipsWaits)
      this.addCheck(phase, [...allServedChecks(clients, stepHandle), ...clusterChecks]);
    if (storm.skipsWaits) return;

    const recovery = clientsRecoverSteps(clients, {
      after,
      within,
      as: unusedName(waitName, takenNames),
      also: clusterChecks,
      ...(!checksTwice && { since: stepHandle }),
      name: CHECK_NAMES[phase],
    });
    for (const recoveryStep of recovery) this.add(phase, this.withPacedWait(recoveryStep, after));
  }

  private withPacedWait(step: StormStep, after: 'fault' | 'repair'): StormStep {
    if (!step.wait) return step;

    const { storm, subject } = this;
    const realWait = subject.isReal ? untilFailover(paceOf(subject)).step.wait : undefined;
    return { ...step, wait: pacedWaitsOf(storm)?.[after] ?? realWait ?? step.wait };
  }

  private commandSteps(key: 'audit' | 'undo'): StormStep[] {
    return unique(this.storm.actions.flatMap<StormStep>((action) => action[key] ?? []));
  }

  private addCheck(phase: Phase, expect: readonly Plain[]): void {
    if (expect.length > 0)
      this.add(phase, { name: CHECK_NAMES[phase], expect, within: this.within });
  }

  private add(phase: Phase, step: StormStep): void {
    if (step.expect) this.phases.set(this.steps.length, phase);
    this.steps.push(step);
  }
}

/**
 * Returns the checks that the cluster is `whole` (healthy) or `led` (has its leaders). For real processes, `whole` also
 * gets a check for at most one leader. By itself it does not wait for a deposed leader to step down, and real storms
 * end too soon to rely on that.
 */
function daemonChecks(cluster: string, { isWhole, isReal, targets }: ScenarioUnderTest): Plain[] {
  if (!isWhole) return [];

  const roles = isReal && cluster === 'whole' ? targets.roles : [];
  const counts = roles
    .filter(({ leads, hasOneLeader }) => leads && hasOneLeader)
    .map(({ role, leads }) => ({ count: `${leads} ${role}`, is: 'at most 1' }));
  return [{ cluster }, ...counts];
}
