/** Turns a storm into an ordinary scenario: its actions, then healing, then the checks. */

import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { Phase } from '../../trials/facts.ts';
import { namesBoundIn, unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import { allServedChecks, clientsRecoverSteps } from '../../trials/services.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { paceOf, untilFailover } from './pace.ts';
import { type Plain, RESTART_DAEMONS_ACTION, type Storm, type StormAction } from './storm.ts';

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
): Plain & { timeline: readonly Plain[] } {
  const isKept = (name: string) => !storm.idle?.includes(name.split('.')[0]!);
  const workloads = Object.entries(subject.workloads).filter(([name]) => isKept(name));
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
function timelineOf(storm: Storm, subject: ScenarioUnderTest) {
  const { actions, lasting, isRepeated, trigger, skipsAudits, skipsWaits } = storm;
  const within = storm.shortLimit ?? formatDuration(subject.nemesis.within);
  const clients = Object.keys(subject.workloads).flatMap((handle) =>
    storm.idle?.includes(handle) ? [] : { handle },
  );
  const realWait = subject.isReal ? untilFailover(paceOf(subject)).step.wait : undefined;
  const served = (since?: string) => allServedChecks(clients, since);
  const ofDaemons = (cluster: string) => (subject.isWhole ? daemonChecks(cluster, subject) : []);
  const steps: Plain[] = actions.map(({ step, phase, loss }) => {
    if (loss)
      return { ...step, expect: [...served(String(step.since)), ...ofDaemons('led')], within };
    if (phase === 'before-faults' && !step.expect) return { ...step, expect: served(), within };
    return step;
  });
  /** The index of a step -> its phase. */
  const phases = new Map(actions.map(({ phase }, at) => [at, phase]));
  const unused = (name: string) =>
    unusedName(name, [...subject.takenNames, ...namesBoundIn(steps)]);
  const add = (phase: Phase, step: Plain) => {
    if (step.expect) phases.set(steps.length, phase);
    steps.push(step);
  };
  const check = (phase: Phase, expect: readonly Plain[]) => {
    if (expect.length > 0) add(phase, { name: CHECK_NAMES[phase], expect, within });
  };
  /** Adds the step, and the checks that the service returns after it. */
  const expectRecovery = (step: Plain, phase: keyof typeof RECOVERIES) => {
    const { after, cluster, handles } = RECOVERIES[phase];
    const [begun, as] = [unused(handles[0]), unused(handles[1])];
    const also = ofDaemons(cluster);
    steps.push({ ...step, as: begun });
    if (clients.length + also.length === 0) return;

    // Without clients, a single check with `since` could be satisfied by the daemons' state before the wait. So check
    // twice.
    const isTwice = clients.length === 0 || subject.nemesis.within < SHORT_LIMIT_MICROS;
    if (isTwice || skipsWaits) check(phase, [...served(begun), ...also]);
    if (skipsWaits) return;

    const recovery = { after, within, as, also, ...(!isTwice && { since: begun }) };
    for (const part of clientsRecoverSteps(clients, { ...recovery, name: CHECK_NAMES[phase] }))
      add(
        phase,
        part.wait ? { ...part, wait: storm.paced?.[after] ?? realWait ?? part.wait } : part,
      );
  };
  const heal = () => expectRecovery({ heal: 'everything' }, 'after-healing');
  const audit = (all: readonly Plain[]) => steps.push(...all.map((step) => ({ ...step, within })));
  const ofCommands = (key: 'audit' | 'undo') => [
    ...new Set(actions.flatMap<Plain>((action) => action[key] ?? [])),
  ];
  /** Heals the cluster, and undoes the operator's commands. */
  const recover = () => {
    const [audits, undone] = [skipsAudits ? [] : ofCommands('audit'), ofCommands('undo')];
    if (undone.length + audits.length > 0) steps.push({ heal: 'everything' });
    // Wait for the leaders first, so that an outage does not count as a failed audit.
    if (audits.length > 0) check('after-healing', ofDaemons('led'));
    audit(audits);
    steps.push(...undone);
    heal();
  };
  const injectLasting = ({ step }: StormAction) => expectRecovery(step, 'during-fault');

  if (lasting && trigger) {
    if (actions.some(({ stops }) => stops)) steps.push(UNTIL_STOPPED, RESTART_DAEMONS_ACTION.step);
    steps.push(trigger);
    injectLasting(lasting);
    recover();
  } else {
    if (!lasting || actions.some(({ kind }) => kind !== undefined)) recover();
    for (let left = isRepeated ? 2 : 1; lasting && left > 0; left--) {
      injectLasting(lasting);
      heal();
    }
  }
  if (!skipsAudits) audit(subject.audits);
  return { steps, phases };
}

/**
 * Returns the checks that the cluster is `whole` (healthy) or `led` (has its leaders). For real processes, `whole` also
 * gets a check for at most one leader. By itself it does not wait for a deposed leader to step down, and real storms
 * end too soon to rely on that.
 */
function daemonChecks(cluster: string, { isReal, targets }: ScenarioUnderTest): Plain[] {
  const roles = isReal && cluster === 'whole' ? targets.roles : [];
  const counts = roles
    .filter(({ leads, hasOneLeader }) => leads && hasOneLeader)
    .map(({ role, leads }) => ({ count: `${leads} ${role}`, is: 'at most 1' }));
  return [{ cluster }, ...counts];
}
