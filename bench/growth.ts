/** The release check: a case may not take many more instructions than in the last release, unless a reason is stated here. */

export const MAX_RATIO = 1.03;

export interface AcceptedGrowth {
  /** The name of the case. */
  readonly name: string;
  /** The version that it is compared with, so that the entry expires with the next release. */
  readonly since: string;
  readonly maxRatio: number;
  readonly reason: string;
}

const ACCEPTED_GROWTH: readonly AcceptedGrowth[] = [
  {
    name: 'everyday: passing, inline',
    since: '0.1.9',
    maxRatio: 1.08,
    reason: 'a fixed cost in a short run. Half of it came with one module for each strict rule',
  },
];

export interface Growth extends Pick<AcceptedGrowth, 'name' | 'since'> {
  readonly ratio: number;
}

export function judgeGrowth(
  { name, since, ratio }: Growth,
  accepted = ACCEPTED_GROWTH,
): { readonly passed: boolean; readonly reason?: string } {
  if (ratio <= MAX_RATIO) return { passed: true };
  const entry = accepted.find((one) => one.name === name && one.since === since);
  if (entry?.reason.trim() && ratio <= entry.maxRatio)
    return { passed: true, reason: entry.reason };
  return { passed: false };
}
