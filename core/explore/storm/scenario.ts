/** Turns a storm into an ordinary scenario: its actions, then healing, then the checks. */

import { formatDuration } from '../../plugin/duration.ts';
import {
  CLIENTS_WORK_STEP,
  RECOVERY_AFTER_HEALING_STEP,
  RECOVERY_DURING_FAULT_STEP,
} from '../../trials/facts.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { type Plain, RESTART_DAEMONS_ACTION, type Storm, type StormAction } from './storm.ts';

/** Lets daemons finish shutting down, because a restart skips those that are still running. */
const UNTIL_STOPPED = { wait: '30s' };

/** Returns the storm's scenario, without `cluster`. Its timeline begins with one step for each action. */
export function stormToScenario(
  storm: Storm,
  subject: ScenarioUnderTest,
): Plain & { timeline: readonly Plain[] } {
  const isKept = (name: string) => !storm.idle?.includes(name.split('.')[0]!);
  const workloads = Object.entries(subject.workloads).filter(([name]) => isKept(name));
  const harms = subject.harms.filter(isKept).map((measure) => ({ measure, is: 0 }));
  const eventually = [...harms, ...subject.eventually];
  const clients = workloads.map(([name]) => name);
  return {
    ...subject.head,
    seed: storm.seed,
    ...(workloads.length > 0 && { workloads: Object.fromEntries(workloads) }),
    timeline: timelineOf(storm, subject, clients),
    ...(eventually.length > 0 && { eventually }),
  };
}

function timelineOf(storm: Storm, subject: ScenarioUnderTest, clients: readonly string[]): Plain[] {
  const { actions, lasting, isRepeated, trigger, skipsAudits } = storm;
  const within = formatDuration(subject.nemesis.within);
  const served = (since?: string) =>
    clients.map((name) => ({ measure: `${name}.unserved`, since, is: 0 }));
  const steps: Plain[] = actions.map(({ step }) =>
    step.name === CLIENTS_WORK_STEP ? { ...step, expect: served(), within } : step,
  );
  // Pick handle names that the user's steps do not use. They can collide when a saved finding is explored again.
  const unused = (name: string): string =>
    JSON.stringify(steps).includes(`"as":"${name}"`) ? unused(`${name}-again`) : name;
  const check = (name: string, cluster: string, others: readonly Plain[] = []) => {
    const expect = [...others, ...(subject.isWhole ? [{ cluster }] : [])];
    if (expect.length > 0) steps.push({ name, expect, within });
  };
  const heal = () => {
    const as = unused('healed');
    steps.push({ heal: 'everything', as });
    check(RECOVERY_AFTER_HEALING_STEP, 'whole', served(as));
  };
  const audit = (all: readonly Plain[]) => steps.push(...all.map((step) => ({ ...step, within })));
  const ofCommands = (key: 'audit' | 'undo') => [
    ...new Set(actions.flatMap<Plain>((action) => action[key] ?? [])),
  ];
  /** Heals the cluster, and undoes the operator's commands. */
  const recover = () => {
    const [audits, undone] = [skipsAudits ? [] : ofCommands('audit'), ofCommands('undo')];
    if (undone.length + audits.length > 0) steps.push({ heal: 'everything' });
    // Wait for the leaders first, so that an outage does not count as a failed audit.
    if (audits.length > 0) check(RECOVERY_AFTER_HEALING_STEP, 'led');
    audit(audits);
    steps.push(...undone);
    heal();
  };
  const injectLasting = ({ step }: StormAction) => {
    const as = unused('lasting');
    steps.push({ ...step, as });
    check(RECOVERY_DURING_FAULT_STEP, 'led', served(as));
  };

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
  return steps;
}
