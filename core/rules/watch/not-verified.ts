/**
 * The watch could not tell whether a check lasts. What was not observed is unknown, so that is no pass: a replay has
 * ended early, the run has failed after its last step, or it has real processes, and so cannot be replayed.
 *
 * Decided in core/timeline/watch/judge/notes.ts and core/timeline/watch/recorder/run-watch.ts.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `error` is why the replay has ended, if that is known. */
    'replay-incomplete': { error: Text | undefined };
    /** The run has gone on for the watch, and has failed then, or could not evaluate a check. */
    'watch-failed': { error: Text; isFailureOfRun: boolean };
    /** A note or a check needs a replay, and the run has real processes, or follows the wall clock. */
    'replay-impossible': { hasRealProcesses: boolean; needsClients?: boolean };
  }
}

export const notVerified: Rule = {
  code: 'check/not-verified',
  effect: 'doubts',
  message: 'it could not be confirmed: {why}',
  hint: 'Fix the cause, or waive this note with `without`.',
  judge: {
    'replay-incomplete': (check) => ({
      facts: { why: check.error ?? msg`[replay-ended-early] the replay ended early` },
    }),

    'watch-failed'({ error, isFailureOfRun }) {
      if (!isFailureOfRun) return { facts: { why: error } };
      return {
        message: msg`[failed-after-last-step] the run failed after its last step: ${error}`,
        hint: msg`[end-with-wait] To see why, end the timeline with \`wait: 30s\`.`,
        isRefutation: true,
      };
    },

    'replay-impossible': ({ hasRealProcesses, needsClients }) => ({
      facts: {
        why: hasRealProcesses
          ? msg`[real-processes-not-replayable] a run with real processes cannot be replayed`
          : msg`[live-not-replayable] a served or interactive run is not replayed`,
      },
      hint: needsClients
        ? msg`[write-for-serving] Replace \`cluster: serving\` with a command or a workload that writes.`
        : msg`[add-for] Add \`for\` to show that the check stays true, and wait for any background job.`,
    }),
  },
};

export function examples(): Example[] {
  const replay = {
    kind: 'replay-incomplete',
    error: undefined,
  } as const;
  const failed = {
    kind: 'watch-failed',
    error: 'm1 threw',
    isFailureOfRun: true,
  } as const;
  return [
    {
      shows: 'a replay has ended without a result',
      observation: replay,
      gives: { says: 'confirmed: the replay ended early' },
    },
    {
      shows: 'the run fails after its last step',
      observation: failed,
      gives: { says: 'failed after its last step: m1 threw', isRefutation: true },
    },
    {
      shows: 'a check throws while it is watched',
      observation: { ...failed, isFailureOfRun: false },
      gives: { says: 'confirmed: m1 threw' },
    },
    {
      shows: 'real processes have no replay',
      observation: { kind: 'replay-impossible', hasRealProcesses: true },
      gives: { says: 'cannot be replayed' },
    },
  ];
}
