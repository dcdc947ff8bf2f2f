/** What an assessment states, as the input of its verdict. */

import type { Harm } from '../../trials/harm.ts';
import type { Claim } from '../../trials/verdict.ts';
import { missingFailures } from '../account.ts';
import type { Assessment, Outcome, Row } from '../assessment.ts';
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
>): Claim[] {
  const claimOf = (row: Row): Claim => ({
    holds: row.accepted !== undefined || truthOfOutcome(row),
    shows: shownBy(row),
  });
  const atRest: Claim[] = [
    ...broken.map(
      ({ harms, isNotSimulated }): Claim => ({
        holds: isNotSimulated ? 'unknown' : false,
        shows: harms,
      }),
    ),
    ...(withoutFault ? [claimOf(withoutFault)] : []),
  ];
  return [
    ...(interrupted ? [{ holds: 'unknown' } as const] : []),
    ...atRest.map((claim): Claim => (unknownWithoutFault ? { ...claim, holds: 'unknown' } : claim)),
    ...rows.map(claimOf),
    ...missingFailures(account).map((): Claim => ({ holds: 'unknown' })),
  ];
}

function shownBy({ harms = [], down = [] }: Outcome): Harm[] {
  return [
    ...harms,
    ...down.map(({ role }): Harm => ({ kind: 'abort', of: role, amount: 1, text: '' })),
  ];
}
