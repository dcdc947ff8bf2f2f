/** The longest outages that are allowed: one for all services, and those that single services have instead. */

export interface OutageLimits {
  readonly limitMs: number;
  /** By the name of the service. */
  readonly serviceLimitsMs?: Readonly<Record<string, number>> | undefined;
}

export function limitOf({ limitMs, serviceLimitsMs }: OutageLimits, service: string): number {
  return serviceLimitsMs?.[service] ?? limitMs;
}

/** An outage that is longer than this fails a run of these services, whichever of them has it. */
export function highestLimitOf(
  limits: OutageLimits,
  services: readonly { readonly name: string }[],
): number {
  const all = services.map(({ name }) => limitOf(limits, name));
  return all.length > 0 ? Math.max(...all) : limits.limitMs;
}
