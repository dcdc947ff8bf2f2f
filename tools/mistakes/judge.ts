/**
 * Decides whether a failure screen names a planted mistake before any innocent fault.
 *
 * The screen is read from the top, as data. It names a mistake if its marked line or the place of a fact lies in a changed
 * step, or if a fact mentions one of the mistake's subjects. A dropped step has no place, so only its direct effect can be
 * shown: the failure of the very next step, a fact about what it would have touched or, for a `heal`, the fault that is
 * still in force. A fault is innocent
 * unless it was changed, and it counts from the first fact that points to its line.
 */

import { english } from '../../core/base/errors/message.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { PlayedRun } from '../../features/test-api/index.ts';
import { factsOnScreen } from '../../report/failure/fit-report.ts';
import { markedPlace } from '../../report/failure/interrupted-steps.ts';
import { type ReportFact, SECTIONS, withoutDetails } from '../../report/failure/model/fact.ts';
import { failureReport } from '../../report/failure/model/report.ts';
import type { Mistake, PlainStep } from './plant.ts';

const DAEMON_CHANGES: readonly string[] = [
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.state,
];

export type Verdict = 'named' | 'after-fault' | 'missing';

export interface PlantedRun {
  readonly mistake: Mistake;
  readonly result: ScenarioResult;
  /** The run without the mistake, and its steps. */
  readonly original: { readonly run: PlayedRun; readonly timeline: readonly PlainStep[] };
  /** The position in the timeline of the step that has this line. */
  stepAt(line: number): number | undefined;
}

export function judge(run: PlantedRun): Verdict {
  const { mistake, result, stepAt } = run;
  const failure = result.failure!;
  const { at } = markedPlace(failure);
  const stepOf = (place: ReportFact['place']) =>
    place?.file === result.file ? (stepAt(place.line) ?? -1) : -1;
  if ([...mistake.changed, mistake.dropped].includes(stepOf(at))) return 'named';

  const report = failureReport(failure, result, 'screen');
  const facts = SECTIONS.filter(
    (section) => section !== 'expected' || mistake.dropped !== undefined,
  )
    .flatMap((section) => factsOnScreen(section, report[section]))
    .flatMap((fact) => [fact, ...withoutDetails(fact.effects)]);

  const isFault = ({ place }: ReportFact) =>
    'fault' in (mistake.scenario.timeline[stepOf(place)] ?? {});
  const subjects = [...mistake.subjects, ...(droppedStep(run)?.hit ?? [])];
  const daemons = daemonsOfDroppedStep(run);
  const isOtherStep = ({ kind, place }: ReportFact) => kind === 'step' && stepOf(place) >= 0;
  const isUnhealed = (fact: ReportFact) =>
    'heal' in (run.original.timeline[mistake.dropped ?? -1] ?? {}) && isFault(fact);
  const namesMistake = (fact: ReportFact) =>
    mistake.changed.includes(stepOf(fact.place)) ||
    isUnhealed(fact) ||
    (!isOtherStep(fact) && mentions(fact, subjects)) ||
    daemons.some(
      ({ role, host }) => fact.kind !== 'step' && mentions(fact, [role]) && mentions(fact, [host]),
    );

  // The dropped step would have disturbed a daemon, and the screen says that nothing has.
  const disturbs =
    daemons.length > 0 || 'fault' in (run.original.timeline[mistake.dropped ?? -1] ?? {});
  if (disturbs && failure.daemons?.recovery?.length === 0) return 'named';

  const position = facts.findIndex(namesMistake);
  if (position < 0) return 'missing';
  return facts.slice(0, position).some(isFault) ? 'after-fault' : 'named';
}

function droppedStep({ mistake: { dropped = -1 }, original }: PlantedRun): StepResult | undefined {
  return original.run.steps.find(({ path }) => path === String(dropped + 1));
}

/** The daemons that the step started, stopped or changed in the original run. */
function daemonsOfDroppedStep(run: PlantedRun): { role: string; host: string }[] {
  const { startMs = 0, endMs = -1 } = droppedStep(run) ?? {};
  const { trace } = run.original.run;
  const changes = trace.filter(
    ({ kind, time }) =>
      DAEMON_CHANGES.includes(kind) && time >= startMs * 1_000 && time <= endMs * 1_000,
  );

  return trace
    .filter(({ kind, data }) => kind === EVENT_KIND.started && data.role)
    .filter((start) => changes.some(({ host, pid }) => host === start.host && pid === start.pid))
    .map(({ data, host }) => ({ role: String(data.program), host }));
}

function mentions({ text, gist, note = '' }: ReportFact, subjects: readonly string[]): boolean {
  const shown = `${gist ?? english(text)} ${english(note)}`.toLowerCase();
  return subjects.some((subject) => shown.includes(subject.toLowerCase()));
}
