/** The caveats that keep `quorate run` from passing a trial, and so keep `assess` and `rehearse` from passing too. */

import { compact, unique } from '../../core/base/util/lists.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { CaveatResult } from '../../core/result/result.ts';
import { ignoredProperty } from '../../core/rules/releases/ignored-property.ts';
import { notModelled } from '../../core/rules/releases/not-modelled.ts';
import type { Waiver } from '../../core/rules/waiver.ts';
import type { Secrets } from '../../report/redaction/secrets.ts';
import type { ReportClaim } from './verdict.ts';

export const DOUBT_CODES: readonly string[] = [ignoredProperty.code, notModelled.code];

export interface TrialDoubt {
  /** The code by which the cluster's `without` waives it. */
  readonly code: string;
  readonly text: string;
  /** The reason of that waiver. */
  readonly because?: string;
}

/**
 * Returns at most one doubt for each code. Threads finish in any order, so its parts are sorted.
 * @param unknownNames the unknown properties that the user has written into the cluster file
 */
export function doubtsOf(
  caveats: readonly CaveatResult[],
  unknownNames: readonly string[],
  waivers: readonly Waiver[],
  secrets: Secrets,
): TrialDoubt[] {
  const properties = caveats.filter(({ doubt }) => doubt === 'property');
  const names = unique([...properties.map(({ name }) => name), ...unknownNames]).sort();
  const behaviours = caveats.filter(({ doubt }) => doubt && doubt !== 'property');
  const texts = unique(behaviours.map(({ text }) => text)).sort();

  const doubts = compact([
    names.length > 0 && {
      code: ignoredProperty.code,
      text: `The simulation ignores ${formatList(names)}, so a real cluster may give another result`,
    },
    texts.length > 0 && { code: notModelled.code, text: texts.join('; ') },
  ]);

  return doubts.map(({ code, text }) => {
    const waiver = waivers.find((candidate) => candidate.code === code);
    const because = waiver && secrets.inMessage(waiver.because);
    return { code, text: secrets.inMessage(text), ...(waiver && { because }) };
  });
}

export function openDoubts(doubts: readonly TrialDoubt[] = []): TrialDoubt[] {
  return doubts.filter(({ because }) => because === undefined);
}

export function claimsOfDoubts(doubts: readonly TrialDoubt[] | undefined): ReportClaim[] {
  return openDoubts(doubts).map(() => ({ holds: 'unknown' }));
}

export function describeDoubt({ code, text, because }: TrialDoubt): string {
  return because === undefined
    ? `${text}. To accept the risk, add \`without: { warning: ${code}, because: … }\` to the cluster file, which \`quorate init\` writes.`
    : `${text}. \`${code}\` is waived: ${because}.`;
}

/** Returns the verdict's clauses. */
export function doubtClauses(doubts: readonly TrialDoubt[] = []): string[] {
  const open = openDoubts(doubts);
  const waivedCount = doubts.length - open.length;
  return compact([
    ...open.map(({ code }) =>
      code === ignoredProperty.code
        ? 'the simulation ignores properties that can change the result'
        : 'a run met behaviour that is not modelled',
    ),
    waivedCount > 0 && `${waivedCount} waived`,
  ]);
}
