/**
 * An invariant has allowed a loss of data because the scenario asked for it, as with a forced format. The scenario
 * makes no claim about that data, so the note only informs.
 *
 * Decided in core/timeline/assertions/invariants.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `excuse` is the invariant's own account of the loss, if it has allowed one. */
    'invariant-ended': { excuse: Text | undefined };
  }
}

export const lossExcused: Rule = {
  code: 'check/loss-excused',
  effect: 'informs',
  message: 'it allows a data loss that the scenario causes on purpose: {why}',
  hint: 'Check that the data you need still exists.',
  judge: {
    'invariant-ended': ({ excuse }) => excuse !== undefined && { facts: { why: excuse } },
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'edits were discarded on request',
      observation: { kind: 'invariant-ended', excuse: '3 edits were skipped' },
      gives: { says: 'on purpose: 3 edits were skipped' },
    },
    {
      shows: 'nothing was lost',
      observation: { kind: 'invariant-ended', excuse: undefined },
      gives: 'nothing',
    },
  ];
}
