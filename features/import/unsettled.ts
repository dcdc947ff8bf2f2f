/** Lists the guesses and substitutes of an import that the user has not settled, for the report of a run. */

import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import { type Assumption, summaryOf } from '../../core/plugin/declarations/assumption.ts';
import type { Unsettled } from '../../core/scenario/cluster-model.ts';
import type { Guess, ImportedCluster } from './imported.ts';
import { PLACEMENT_SUMMARY } from './placement.ts';
import { assumedNames, isStandIn } from './stand-ins.ts';

/** Those that are most likely to change a verdict come first. */
export function listUnsettled({ assumed, guesses }: ImportedCluster): Unsettled {
  const open = uniqueBy(assumed.filter(isStandIn), ({ why }) => why);
  const placement = describePlacement(guesses.filter(({ kind }) => kind !== 'keys'));
  const ofKind = (kind: ReturnType<typeof kindOf>) =>
    open
      .filter((one) => kindOf(one) === kind)
      .map(describe)
      .map((one) =>
        one.summary === PLACEMENT_SUMMARY
          ? { ...one, summary: placement[0]?.summary ?? one.summary }
          : one,
      );
  const uncounted = guesses.filter(({ isCounted }) => !isCounted);
  return {
    assumptions: [...ofKind('doubt'), ...ofKind('guess'), ...placement, ...ofKind('equivalent')],
    guessedRoles: unique(uncounted.flatMap(({ roles }) => roles)),
  };
}

function kindOf({ affects }: Assumption) {
  return affects?.verdicts === 'none' ? affects.because : 'doubt';
}

function describe(assumption: Assumption) {
  const [name, ...others] = assumedNames(assumption);
  const byName =
    name && `a substitute \`${name}\`${others.length > 0 ? ' and related settings' : ''}`;
  return { summary: assumption.summary ?? byName ?? summaryOf(assumption), text: assumption.why };
}

function describePlacement(guesses: readonly Guess[]) {
  if (guesses.length === 0) return [];
  const roles = unique(guesses.flatMap(({ roles }) => roles)).join(', ');
  const text = `The source does not say which hosts run ${roles}. List each host's \`daemons\` in the cluster file.`;
  return [{ summary: `which hosts run ${roles}`, text }];
}
