/** Keeps the reason, the cost and the caveat that `assess` gives for a change, so that they reach whoever signs the runbook. */

import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { KeyChange } from '../../../core/plugin/declarations/failure-mode.ts';
import type { SettingChange } from '../../../core/plugin/declarations/procedure.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { listFailureModes, UNDER_LOAD } from '../../trials/failure-modes.ts';

/** Returns one text for each set of changed keys that is a known fix for a failure of OLD. */
export function adviceTexts(
  settings: readonly SettingChange[],
  { registry, model }: LoadedCluster,
): string[] {
  const fixes = listFailureModes(registry, model)
    .map((mode) => ({
      ...mode,
      set: (mode.set ?? []).filter((hint) => settings.some((change) => follows(change, hint))),
    }))
    .filter(({ set }) => set.length > 0);

  return groupBy(fixes, ({ set }) => String(set.map(({ key }) => key))).map((modes) => {
    const { set, why } = modes[0]!;
    const costs = unique(compact(modes.map(({ cost }) => cost)));
    const sentences = [`Why change ${joinNames(set.map(({ key }) => `\`${key}\``))}: ${why}`];
    if (costs.length > 0) sentences.push(`Cost: ${costs.join(' ')}`);
    if (set.some(({ floor }) => floor)) sentences.push(UNDER_LOAD);
    return sentences.join(' ');
  });
}

/**
 * Whether the change follows the advice. For a timeout or retry count, any positive value below the current one does.
 */
function follows({ key, after }: SettingChange, hint: KeyChange): boolean {
  if (key !== hint.key || after === undefined) return false;
  const isLowered =
    hint.floor !== undefined && Number(after) > 0 && Number(after) < hint.floor.present;
  return isLowered || after.trim() === hint.value;
}
