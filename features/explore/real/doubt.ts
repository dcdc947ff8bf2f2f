/** Decides whether a run is evidence about the service. One with real processes has more reasons not to be. */

import { english } from '../../../core/base/errors/message.ts';
import type { Note } from '../../../core/result/note.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { readNotes } from '../../../core/result/stored-notes.ts';
import { isStepGap, scriptIncomplete } from '../../../core/rules/commands/script-incomplete.ts';
import { unreadServer } from '../../../core/rules/histories/unread-server.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { dataOutsideDisk } from '../../services/rules/data-outside-disk.ts';
import { memberExited } from '../../services/rules/member-exited.ts';
import { MAX_LOAD } from '../../services/sharing/machine-load.ts';
import { type Diagnostic, diagnostic } from '../../trials/diagnostic.ts';

/** Why a run counts neither as a pass nor as a finding. */
export type Doubt =
  | { readonly kind: 'slow-machine'; readonly load: number; readonly lagMs: number }
  | { readonly kind: 'no-verdict'; readonly why: string; readonly hint?: string | undefined };

/** Each start of a host or member causes a little lag, on any machine. */
const MAX_LAG_MS = 2_000;
/** A run that fails this quickly has waited for nothing, and starting it keeps any machine busy. */
const MIN_MEASURED_MS = 5_000;
/** With these notes, a run has passed without checking all that it should. */
const UNCHECKED = [unreadServer.code, scriptIncomplete.code, dataOutsideDisk.code];

/**
 * Returns why the run's verdict cannot be trusted, if there is a reason: it passed with a check left undone, it ended
 * with an error instead of an ordinary failure (exit code 1), or a slow machine or a note could explain its
 * failure. `load` is the machine's load during the run, from 0 to 1.
 */
export function doubtAbout(result: ScenarioResult, load: number): Doubt | undefined {
  const { failure, interrupted, realProcesses, virtualTimeMs } = result;
  if (interrupted) return undefined;
  if (!failure) return doubtAboutPass(result);
  if (failure.kind === 'machine/program-threw') return undefined;
  if (failure.exit !== 1) return { kind: 'no-verdict', why: failure.message, hint: failure.hint };

  const lagMs = realProcesses?.lagMs ?? 0;
  const isSlow = lagMs > MAX_LAG_MS || (load > MAX_LOAD && virtualTimeMs >= MIN_MEASURED_MS);
  if (isSlow && !isWrongAtAnySpeed(result)) return { kind: 'slow-machine', load, lagMs };

  const possibleCause = readNotes(result).find(({ mayCauseFailure }) => mayCauseFailure);
  return possibleCause && doubtFromNote(possibleCause);
}

export function doubtIfUnknown({ failure }: ScenarioResult): Doubt | undefined {
  return failure?.isUnknown
    ? { kind: 'no-verdict', why: failure.message, hint: failure.hint }
    : undefined;
}

function doubtAboutPass(result: ScenarioResult): Doubt | undefined {
  const note = readNotes(result).find(
    // A step may well call an optional tool, so its gaps are only reported.
    (note) => UNCHECKED.includes(note.code) && !isStepGap(note) && note.effect !== 'informs',
  );
  return note && doubtFromNote(note);
}

function doubtFromNote({ message, hint }: Note): Doubt {
  return { kind: 'no-verdict', why: english(message), hint: hint && english(hint) };
}

/**
 * A slow machine can make a correct service miss a limit, lose its session and exit, or lag behind on one replica. It
 * cannot make a history wrong: a late answer only widens the time in which its operation may have taken effect. So a
 * stale read counts on any machine, and so does a write that every server lacks, but not one that a replica still has.
 */
export function isWrongAtAnySpeed({ failure, workloads }: ScenarioResult): boolean {
  if (failure!.by !== LOST_WRITES) return failure!.by === 'linearizability';
  return workloads.some(({ history }) => {
    const { lost = [], finalReads = [] } = history?.collection ?? {};
    const answeredReads = finalReads.filter(({ answeredKeys }) => answeredKeys > 0);
    return lost.some(({ missingOn }) =>
      answeredReads.every(({ server }) => missingOn.includes(server)),
    );
  });
}

interface DoubtedStorm {
  readonly number: number;
  readonly result: ScenarioResult;
  readonly logs: string | undefined;
}

export function noteOnDoubt(doubt: Doubt, { number, result, logs }: DoubtedStorm): Diagnostic {
  const run = number === 0 ? 'The run without a storm' : `Storm ${number}`;
  const logsHint = logs === undefined ? '' : ` Its logs are in \`${logs}\`.`;

  if (doubt.kind === 'no-verdict') {
    const text = `${run} is inconclusive: ${doubt.why}.${doubt.hint ? ` ${doubt.hint}` : ''}`;
    return diagnostic('explore/no-verdict', { storm: number }, text + logsHint);
  }

  const { load, lagMs } = doubt;
  const evidence =
    lagMs > MAX_LAG_MS
      ? `Quorate fell ${humanDuration(lagMs)} behind the members`
      : `its processors were ${Math.round(load * 100)}% busy`;
  const { actual, message } = result.failure!;
  const text = `${run} is inconclusive, because the machine was too slow: ${evidence}. That may be why it failed (${(actual ?? message).split('\n')[0]}). Search again on an idle machine, or with fewer clients.`;
  return diagnostic('explore/machine-too-slow', { storm: number }, text + logsHint);
}

export function noteOnPassAlone({ number, result, logs }: DoubtedStorm): Diagnostic {
  const outcome = result.failure ? `failed (${result.failure.message})` : 'was inconclusive';
  const logsHint = logs === undefined ? '' : ` The logs of the first run are in \`${logs}\`.`;
  const text = `Storm ${number} ${outcome} beside other storms, and then passed alone.${logsHint}`;
  return diagnostic('explore/passed-alone', { storm: number }, text);
}

export function noteOnUnconfirmed(failure: string, { number, logs }: DoubtedStorm): Diagnostic {
  const logsHint = logs === undefined ? '' : ` Its logs are in \`${logs}\`.`;
  const text = `Storm ${number} failed beside other storms (${failure}), and no run alone has confirmed that.${logsHint}`;
  return diagnostic('explore/unconfirmed-failure', { storm: number }, text);
}

/**
 * Reports what would go unnoticed: a clean exit or an accepted crash fails no storm, and healing hides it. Nor does a
 * command that could not run.
 */
export function notesOnExits(result: ScenarioResult): Diagnostic[] {
  return readNotes(result)
    .filter(
      (note) => (note.code === memberExited.code || isStepGap(note)) && note.effect !== 'informs',
    )
    .map(({ code, message }) =>
      diagnostic(code, { why: english(message) }, `${english(message)}.`),
    );
}
