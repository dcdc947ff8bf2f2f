/** Decides which exits of members the scenario has asked for. */

import type { ProcessView } from '../../../core/plugin/declarations/define.ts';
import { allSteps, type ScenarioModel } from '../../../core/scenario/model.ts';
import { type Check, leaves } from '../../../core/scenario/step-parts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { checksOf } from '../../../core/timeline/assertions/check-needs.ts';
import { CheckRun } from '../../../core/timeline/assertions/check-run.ts';
import { stepsAfterSetup } from '../../../core/timeline/assertions/step-order.ts';
import { isStepError } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { StepView } from '../../../core/timeline/view/step-view.ts';
import { INSTANT_US } from '../../../core/timeline/watch/durations.ts';
import type { Action } from '../../../core/timeline/watch/record.ts';

/** The checks that can see an exit. They ask no host, so they can be evaluated at once. */
const SEES_EXITS = ['process', 'role', 'count', 'event'];
const EXIT_KINDS = ['node/quit', 'node/crashed', EVENT_KIND.exited];

export type Cause = Pick<Action, 'beganUs' | 'endedUs' | 'isHeal' | 'isQuery'>;

export interface ExitedMember {
  readonly process: ProcessView;
  /**
   * The states that the process could be in by now, had it not exited. Empty if a later step might have ended it
   * anyway.
   */
  possibleStates: readonly ProcessView['state'][];
}

/** Whether any check could turn out to expect an exit. */
export function mayExpectExits(scenario: ScenarioModel): boolean {
  const steps = allSteps(stepsAfterSetup(scenario));
  const monitored = [scenario, ...steps.filter((step) => step.verb === 'steps')].flatMap(
    ({ whenever = [] }) => whenever.flatMap(({ answer }) => answer),
  );
  return checksThatSeeExits([...steps.flatMap(checksOf), ...monitored]).length > 0;
}

/**
 * An exit is expected if a check has passed because of it: the check is evaluated again as if the process were still
 * there, and holds in none of the states that the process could have. So `is: gone` expects the exit, whereas
 * `count: leader Etcd, is: 1` does not, since it would hold with one more follower. Where any of several exits would do,
 * none is expected, since the check does not say which.
 * @param world the view in which `checks` have just passed
 */
export function findExpected(
  timelineRun: TimelineRun,
  checks: readonly Check[],
  world: StepView,
  exited: readonly ExitedMember[],
): ExitedMember[] {
  if (exited.length === 0) return [];
  const holding = checksThatSeeExits(checks).filter((check) =>
    holds(timelineRun, check, world.copy()),
  );
  const needsExit = (check: Check, member: ExitedMember) =>
    !viewsWithoutExit(world, member).some((view) => holds(timelineRun, check, view));
  return exited.filter((member) => holding.some((check) => needsExit(check, member)));
}

/**
 * Returns when the steps began whose effect a check asserts: the last actions in a row, up to the moment that the check
 * counts from. A heal or a query stops no member, so the check is about what came before those.
 */
export function causeBeganUs(actions: readonly Cause[], untilUs: number): number {
  const causes = actions.filter(
    ({ beganUs, isHeal, isQuery }) => beganUs <= untilUs && !isHeal && !isQuery,
  );
  const earliestCause = causes.findLast(
    ({ beganUs }, at) => at === 0 || beganUs > causes[at - 1]!.endedUs + INSTANT_US,
  );
  return earliestCause?.beganUs ?? Number.NEGATIVE_INFINITY;
}

function checksThatSeeExits(checks: readonly Check[]): Check[] {
  return checks.flatMap((check) => {
    if (check.kind === 'all') return checksThatSeeExits(check.checks);
    return leaves([check]).every(({ expectation }) => SEES_EXITS.includes(expectation))
      ? check
      : [];
  });
}

function holds(timelineRun: TimelineRun, check: Check, world: StepView): boolean {
  world.isQuiet = true;
  let run: CheckRun | undefined;
  try {
    run = new CheckRun(timelineRun, [check], world, { onQuietAnswer: () => {} });
    return run.evaluate().holds === true;
  } catch (error) {
    if (isStepError(error)) return false;
    throw error;
  } finally {
    run?.close();
  }
}

/** A process that has been started again is not brought back, or it would be counted twice. */
function viewsWithoutExit(world: StepView, { process, possibleStates }: ExitedMember): StepView[] {
  const isReplaced = world
    .processesOn(process.host, process.program)
    .some(({ pid }) => pid >= process.pid);
  if (isReplaced || possibleStates.length === 0) return [withoutExit(world.copy(), process, [])];
  return possibleStates.map((state) => withoutExit(world.copy(), process, [{ ...process, state }]));
}

function withoutExit(
  world: StepView,
  undone: ProcessView,
  revived: readonly ProcessView[],
): StepView {
  const overrides: Partial<StepView> = {
    processes: (program) => [
      ...world.processes(program),
      ...revived.filter((process) => (program ?? process.program) === process.program),
    ],
    processesOn: (host, program) =>
      overrides.processes!(program).filter((process) => process.host === host),
    eventsOfRun: (kind) =>
      world.eventsOfRun(kind).filter(({ host, pid }) => {
        const isUndoneExit =
          EXIT_KINDS.includes(kind) && host === undone.host && pid === undone.pid;
        return !isUndoneExit;
      }),
  };
  return Object.assign(Object.create(world), overrides);
}
