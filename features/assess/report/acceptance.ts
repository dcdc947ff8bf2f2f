/** Describes accepted risks for all report formats. A service that never recovers is always mentioned. */

import { compact } from '../../../core/base/util/lists.ts';
import { joinNames, roundDuration } from '../../../report/document/wording.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { Acceptance, Row } from '../assessment.ts';
import { isWithinStatedLength, neverRecovers } from '../comparison/policy.ts';

const MAX_NAMED_ROWS = 2;

/** Returns undefined if the configuration file accepts nothing for this row. */
export function describeAcceptance(row: Row): string | undefined {
  const { accepted } = row;
  const reasonOnly: Acceptance[] = accepted === undefined ? [] : [{ reason: accepted }];
  const { acceptances = reasonOnly } = row;
  if (acceptances.length === 0) return undefined;
  const entries = acceptances.map(describeEntry).join(' ');
  if (accepted === undefined) return `it exceeds what is ${entries}`;
  return isOpenEnded(row)
    ? `${entries} (It never recovers, and the entry sets no \`limit\`.)`
    : entries;
}

/** Returns the verdict's clause about accepted risks, if there are any. */
export function describeAcceptedRows(rows: readonly Row[]): string | undefined {
  const accepted = rows.filter((row) => row.accepted !== undefined);
  if (accepted.length === 0) return undefined;
  const unrecoveredNames = accepted.filter(neverRecovers).map(({ name }) => name);
  const predicate = accepted.length === 1 ? 'is an accepted risk' : 'are accepted risks';
  const caveat =
    unrecoveredNames.length > 0
      ? `, although a service never recovers when ${joinNames(unrecoveredNames, MAX_NAMED_ROWS)}`
      : '';
  return `${pluralize(accepted.length, 'failure')} ${predicate}${caveat}`;
}

function describeEntry({ service, limitMs, isUnlimited, reason }: Acceptance): string {
  const scope = [
    service && `for ${service}`,
    limitMs && `up to ${roundDuration(limitMs)}`,
    isUnlimited && 'without a limit',
  ];
  return `${compact(['accepted', ...scope]).join(' ')}: ${reason}`;
}

function isOpenEnded(row: Row): boolean {
  return neverRecovers(row) && !isWithinStatedLength(row);
}
