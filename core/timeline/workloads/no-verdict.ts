/** Histories that neither pass nor show a violation. */

import { msg } from '../../base/errors/message.ts';
import type { QuorateError } from '../../base/errors/quorate-error.ts';
import type { MissingEvidence } from '../../plugin/history/evidence.ts';
import type { HistoryVerdict } from './recorded.ts';

type Missing = MissingEvidence | 'no-final-read';

export function uncheckedHistory(error: QuorateError, operations: number): HistoryVerdict {
  const { code, message, hint, detail } = error;
  return {
    result: { operations, linearizable: undefined },
    failure: { kind: code, message, hint, detail, exit: 3 },
    lost: msg`[history-has-no-verdict] its history could not be checked`,
  };
}

export function vacuousHistory(
  workload: string,
  missing: Missing,
): Required<Pick<HistoryVerdict, 'failure' | 'lost'>> {
  return {
    failure: { kind: `history/${missing}`, ...describeMissing(workload, missing), exit: 1 },
    lost: msg`[history-proves-nothing] its history proves nothing`,
  };
}

function describeMissing(workload: string, missing: Missing) {
  switch (missing) {
    case 'no-write':
      return {
        message: msg`[history-no-write] no write of \`${workload}\` succeeded, so its history proves nothing`,
        hint: msg`[history-no-write-hint] Check that the service accepts these writes, and that the timeline is long enough for one to complete.`,
      };
    case 'no-read':
      return {
        message: msg`[history-no-read] no read of \`${workload}\` was answered, so its history proves nothing`,
        hint: msg`[history-no-read-hint] Read the data back, and pass the result to \`acknowledged\`.`,
      };
    case 'no-final-read':
      return {
        message: msg`[history-no-final-read] the writes of \`${workload}\` were not read back at the end, so it is unknown whether any are lost`,
        hint: msg`[history-no-final-read-hint] End the timeline with the clients running and a server that answers their reads. A workload with its own \`main\` marks those reads with \`isFinal\`.`,
      };
  }
}
