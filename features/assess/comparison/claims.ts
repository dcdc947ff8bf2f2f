/** What an assessment states, as the input of its verdict. */

import type { Harm } from '../../trials/harm.ts';
import type { ReportClaim } from '../../trials/verdict.ts';
import type { BrokenService } from '../../trials/working-services.ts';
import { missingFailures } from '../account.ts';
import type { Assessment, Finding, Row, RowOutcome } from '../assessment.ts';
import { truthOfOutcome } from '../rows/outcome.ts';

const UNKNOWN: ReportClaim = { holds: 'unknown' };

export function claimsOf({
  account,
  findings = [],
  broken,
  withoutFault,
  rows,
  interrupted,
  unknownWithoutFault,
}: Pick<
  Assessment,
  | 'account'
  | 'findings'
  | 'broken'
  | 'withoutFault'
  | 'rows'
  | 'interrupted'
  | 'unknownWithoutFault'
>): ReportClaim[] {
  const faultFree = broken.map(claimOfBrokenService);
  if (withoutFault) faultFree.push(claimOfRow(withoutFault));

  return [
    ...(interrupted ? [UNKNOWN] : []),
    ...faultFree.map((claim) => (unknownWithoutFault ? { ...claim, ...UNKNOWN } : claim)),
    ...rows.map(claimOfRow),
    ...missingFailures(account).map(() => UNKNOWN),
    ...findings.filter(isUndecidedLoss).map(() => UNKNOWN),
  ];
}

/**
 * A cluster can survive the replacement of one container because the others have copies, but a deployment replaces them
 * all. If a row has confirmed the loss, that row decides.
 */
function isUndecidedLoss({ kind, harm, status }: Finding): boolean {
  return kind === 'lost-folder' && harm === 'data-loss' && status !== 'confirmed';
}

function claimOfRow(row: Row): ReportClaim {
  return { holds: row.accepted !== undefined || truthOfOutcome(row), shows: shownBy(row) };
}

function claimOfBrokenService({ harms, isNotSimulated }: BrokenService): ReportClaim {
  return { holds: isNotSimulated ? 'unknown' : false, shows: harms };
}

function shownBy({ harms = [], down = [] }: RowOutcome): Harm[] {
  return [
    ...harms,
    ...down.map(({ role }): Harm => ({ kind: 'abort', of: role, amount: 1, text: '' })),
  ];
}
