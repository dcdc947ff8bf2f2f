/**
 * Shares what clients have found between a run and the replays of its watch, so that each instant is probed once.
 *
 * An answer is valid in a replay only if the replay was still equal to the run at that instant: it had not yet stopped
 * or varied the timeline, and it had assumed the same changes. If a run confirms `cluster: serving` at 10 s and 50 s, a
 * replay that stops the timeline at 20 s may use the first answer, but must probe at 50 s itself.
 */

import type { ClientAnswer, ClientChange } from '../../timeline/assertions/client-evidence.ts';
import type { Instant } from '../../timeline/temporal/client-moments.ts';
import { INSTANT_US } from '../../timeline/watch/durations.ts';

type Question = Omit<ClientAnswer, 'outcome'>;

export function questionAt(
  { atUs, actionsBefore = 0 }: Instant,
  changes: readonly ClientChange[],
): Question {
  return { atUs, actionsBefore, changes: changes.filter((change) => change.atUs <= atUs) };
}

export function findAnswer(
  answers: readonly ClientAnswer[],
  question: Question,
): ClientAnswer | undefined {
  return answers.find(
    (answer) => isSameInstant(answer, question) && haveSameChanges(answer, question),
  );
}

/** The watch of a check begins a round trip after its step. Without an action in between, that is no new instant. */
function isSameInstant(earlier: Question, { atUs, actionsBefore }: Question): boolean {
  const toleranceUs = actionsBefore > 0 ? INSTANT_US : 0;
  const isClose = atUs >= earlier.atUs && atUs <= earlier.atUs + toleranceUs;
  return isClose && actionsBefore === earlier.actionsBefore;
}

function haveSameChanges({ changes: first }: Question, { changes: second }: Question): boolean {
  const isInSecond = ({ atUs, holds }: ClientChange, at: number) =>
    second[at]!.atUs === atUs && second[at]!.holds === holds;
  return first.length === second.length && first.every(isInSecond);
}
