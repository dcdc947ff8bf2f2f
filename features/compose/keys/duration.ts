/** Compose's durations, such as `1m30s`. */

import type { ComposeField } from '../fields/field.ts';

const UNIT_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

export const DURATION = /^(0|(\d+(\.\d+)?([num]?s|[mhd]))+)$/;

export function millisOf({ text }: ComposeField): number | undefined {
  if (text === undefined) return undefined;
  const parts = [...text.matchAll(/([\d.]+)([num]?s|[mhd])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit!]!, 0);
}
