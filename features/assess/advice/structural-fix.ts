/** Builds the cluster on which a structural fix is tested. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { StructuralFix } from '../../../core/plugin/declarations/failure-mode.ts';
import type { ClusterDraft } from '../../trials/cluster-files.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import { unusedName } from '../../trials/handles.ts';
import { type Baseline, baselineWithDraft } from '../rows/baseline.ts';
import { failureModesOf, LOST_FOLDERS } from '../rows/lost-folders.ts';

/** A range that is reserved for documentation. */
const SPARE_NETWORK = '203.0.113';

/**
 * Applies a structural fix and recomputes the failure modes. The fix can enable new modes (only a spare DataNode can be
 * too busy) or change their advice. Unchanged modes keep their object identity, since plans refer to them.
 */
export async function baselineWithStructuralFix(
  baseline: Baseline,
  fixed: ResolvedFailureMode,
): Promise<Baseline> {
  const changed = await baselineWithDraft(
    baseline,
    withStructuralFix(baseline.variant.draft, fixed.structuralFix!),
  );
  const config = { ...changed.config, ...(fixed.id === LOST_FOLDERS && { keepsFolders: true }) };
  const adviceOf = ({ id, set }: ResolvedFailureMode) => JSON.stringify([id, set]);
  const modes = failureModesOf(config).map(
    (mode) =>
      baseline.modes.find((baselineMode) => adviceOf(baselineMode) === adviceOf(mode)) ?? mode,
  );
  return { ...changed, config, modes };
}

function withStructuralFix(
  draft: ClusterDraft,
  { set = [], addedHosts }: StructuralFix,
): ClusterDraft {
  let changed = {
    ...draft,
    edits: [...draft.edits, ...set.map(({ file, key, value }) => ({ file, key, value }))],
  };
  for (let added = 0; addedHosts && added < addedHosts.count; added++)
    changed = { ...changed, ...withSpareHost(changed, addedHosts.role) };
  return changed;
}

function withSpareHost({ hosts, unlistedHosts = [] }: ClusterDraft, role: string) {
  const { aliases: _, ...similar } =
    hosts.findLast(({ roles }) => roles.includes(role)) ?? hosts[0]!;
  const number = unlistedHosts.length + 1;
  const spare: HostPlan = {
    ...similar,
    name: unusedName(
      `spare${number}`,
      hosts.map(({ name }) => name),
    ),
    address: `${SPARE_NETWORK}.${number}`,
    index: hosts.length + 1,
    roles: [role],
  };
  return { hosts: [...hosts, spare], unlistedHosts: [...unlistedHosts, spare.name] };
}
