/**
 * The servers' states can rule out a write, but only a client can show that one succeeds. So clients confirm `cluster:
 * serving` in replays (core/runner/clients/confirmed-run.ts). That code observes a moment that remains untested,
 * because the budget of replays is spent or a replay gave no answer.
 *
 * A run that cannot be replayed, as with real processes, has no such clients at all. Its note only informs, because a
 * strict run then gets `check/not-verified`.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `why` says why the clients gave no answer. It is undefined if the run cannot be replayed. */
    'serving-untested': { why: Text | undefined };
  }
}

export const servingUnconfirmed: Rule = {
  code: 'check/serving-unconfirmed',
  effect: 'doubts',
  message: 'no client confirmed it for the whole period: {why}',
  hint: 'Add a command or a workload that writes, and waive this note with `without`.',
  judge: {
    'serving-untested'({ why }) {
      if (why !== undefined) return { facts: { why } };

      const noReplay = msg`[run-not-replayable] this run cannot be replayed, so only the servers were checked`;
      return { facts: { why: noReplay }, isMinor: true };
    },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'a replay gave no answer',
      observation: { kind: 'serving-untested', why: 'the replay ended early' },
      gives: { says: 'whole period: the replay ended early' },
    },
    {
      shows: 'without replays, it only informs',
      observation: { kind: 'serving-untested', why: undefined },
      gives: { says: 'cannot be replayed', isMinor: true },
    },
  ];
}
