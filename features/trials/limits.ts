/** The longest allowed outages: a default limit, and per-service overrides. */

export interface OutageLimits {
  readonly limitMs: number;
  /** By the name of the service. */
  readonly serviceLimitsMs?: Readonly<Record<string, number>> | undefined;
}

export function limitOf({ limitMs, serviceLimitsMs }: OutageLimits, service: string): number {
  return serviceLimitsMs?.[service] ?? limitMs;
}

/** Returns the highest limit among these services. A longer outage fails the run, whichever service it affects. */
export function highestLimitOf(
  limits: OutageLimits,
  services: readonly { readonly name: string }[],
): number {
  const limitsMs = services.map(({ name }) => limitOf(limits, name));
  return limitsMs.length > 0 ? Math.max(...limitsMs) : limits.limitMs;
}
