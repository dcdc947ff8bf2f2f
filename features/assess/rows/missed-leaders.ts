/** Handles runs whose fault was meant for a leader but hit a follower. */

import type { Leaders } from '../../trials/measurements.ts';
import type { Row } from '../assessment.ts';
import type { Injection } from './failures.ts';
import { dependsOn, type TrialConfig } from './scenarios.ts';
import { unknownBecause } from './unknown.ts';
import { unknownReason } from './wordings.ts';

/** Returns the roles whose leader the fault should hit, but whose leader is not on a target host. */
export function missedRoles({ leads, hosts }: Injection, leading: Leaders): string[] {
  return leads.filter((role) => !hosts.some(({ name }) => leading.get(role)?.includes(name)));
}

/**
 * Picks an equivalent host for a retry: the current leader, or else the last host, since elections often favour high
 * ids.
 */
export function nextTarget(
  injection: Injection,
  leading: Leaders,
  { cluster }: TrialConfig,
): Injection | undefined {
  const leads = missedRoles(injection, leading);
  // The cluster of an alternative assumption may have other hosts.
  const candidates = (injection.equivalents ?? []).filter(({ hosts }) =>
    cluster.hosts.some(({ name }) => name === hosts[0]!.name),
  );
  const leader = candidates.find((other) => missedRoles({ ...other, leads }, leading).length === 0);
  return leader ?? candidates.at(-1);
}

/** A row cannot pass for a service whose leader was never hit. What failed anyway still fails. */
export function withMissedLeaders(row: Row, roles: readonly string[], config: TrialConfig): Row {
  if (roles.length === 0) return row;
  const unknown = unknownBecause(unknownReason('missed-leader', { roles }));
  const affected = config.services.map(({ plugin }) =>
    roles.some((role) => dependsOn(plugin, role, config)),
  );
  // If no service is known to depend on these roles, every passing cell becomes unknown.
  const affectsAll = !affected.includes(true);
  const cells = row.cells.map((cell, index) => {
    const isUnproven = cell.holds && (affected[index] || affectsAll);
    return isUnproven ? { ...cell, holds: false, ...unknown } : cell;
  });
  return { ...row, cells, holds: false, ...(row.holds && { isUnplayed: true }) };
}
