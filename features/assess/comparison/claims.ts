/** What an assessment states, as the input of its verdict. */

import type { Harm } from '../../trials/harm.ts';
import type { ReportClaim } from '../../trials/verdict.ts';
import { missingFailures } from '../account.ts';
import type { Assessment, Row, RowOutcome } from '../assessment.ts';
import { truthOfOutcome } from '../rows/outcome.ts';

export function claimsOf({
  account,
  broken,
  withoutFault,
  rows,
  interrupted,
  unknownWithoutFault,
}: Pick<
  Assessment,
  'account' | 'broken' | 'withoutFault' | 'rows' | 'interrupted' | 'unknownWithoutFault'
>): ReportClaim[] {
  const claimOf = (row: Row): ReportClaim => ({
    holds: row.accepted !== undefined || truthOfOutcome(row),
    shows: shownBy(row),
  });

  const faultFree: ReportClaim[] = [
    ...broken.map(
      ({ harms, isNotSimulated }): ReportClaim => ({
        holds: isNotSimulated ? 'unknown' : false,
        shows: harms,
      }),
    ),
    ...(withoutFault ? [claimOf(withoutFault)] : []),
  ];

  return [
    ...(interrupted ? [{ holds: 'unknown' } as const] : []),
    ...faultFree.map(
      (claim): ReportClaim => (unknownWithoutFault ? { ...claim, holds: 'unknown' } : claim),
    ),
    ...rows.map(claimOf),
    ...missingFailures(account).map((): ReportClaim => ({ holds: 'unknown' })),
  ];
}

function shownBy({ harms = [], down = [] }: RowOutcome): Harm[] {
  return [
    ...harms,
    ...down.map(({ role }): Harm => ({ kind: 'abort', of: role, amount: 1, text: '' })),
  ];
}
