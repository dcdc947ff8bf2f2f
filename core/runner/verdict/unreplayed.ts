/** Settles the notes of a run that needs a replay, but cannot have one because its processes are real. */

import { msg } from '../../base/errors/message.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { EarlyCheck, ScenarioResult } from '../../scenario/result.ts';
import { toNote } from '../../scenario/strict.ts';
import { JOB_RUNNING } from '../../timeline/assertions/job-harm.ts';
import { watchableChecks } from '../../timeline/assertions/watch/watchable-checks.ts';
import { NOT_VERIFIED, TOO_SOON } from './too-soon.ts';

const OPEN_NOTES: readonly unknown[] = [TOO_SOON, JOB_RUNNING, 'check/serving-unconfirmed'];

export function needsReplay({ vacuous }: ScenarioResult, early: readonly EarlyCheck[]): boolean {
  return early.length > 0 || vacuous.some(({ code }) => OPEN_NOTES.includes(code));
}

/** The notes stand, as on real hosts. */
export function withRealProcesses(
  result: ScenarioResult,
  early: readonly EarlyCheck[],
  scenario: ScenarioModel,
): ScenarioResult {
  const why = msg`[real-processes-not-replayable] a run with real processes cannot be replayed; add \`for\` to show that the check stays true`;
  const { vacuous } = result;
  if (scenario.silencedNotes?.includes(NOT_VERIFIED)) return result;
  const open = vacuous.find(({ code }) => OPEN_NOTES.includes(code));
  const { title, at } = open
    ? { title: open.check, at: open.at ?? scenario.at }
    : watchableChecks(scenario)[early[0]!.id]!.check;
  return { ...result, vacuous: [...vacuous, toNote(title, warning(NOT_VERIFIED, { why }, at))] };
}
