/** Shortens a chain of causes, keeping the most informative events. */

import type { EventHints } from '../../core/plugin/declarations/event-hints.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import { messageSignature } from '../../core/timeline/workloads/error-messages.ts';

const MAX_CAUSES = 10;
/** Events that repeat at least this many times, ignoring numbers in their text, are treated as a retry loop. */
const MIN_LOOP_REPEATS = 5;

export interface RankedLink<L extends CauseLink = CauseLink>
  extends Pick<EventHints, 'importance'> {
  readonly link: L;
  /** Whether the event comes from user code. */
  readonly isUsers?: boolean;
}

/**
 * Shortens a long causal chain. Drops events of low importance, then keeps, in order of priority: the first and last
 * event and important retry loops, events from user code, other important events, and events nearest to the failure.
 */
export function condenseCauseChain<L extends CauseLink>(
  chain: readonly RankedLink<L>[],
  maxLength = MAX_CAUSES,
): L[] {
  const all = fold(chain);
  const isLong = all.length > maxLength;
  const last = all.length - 1;

  // The lowest numbers are kept. `at` is 0 at the failure, and grows towards the root cause. User events rank between 0
  // and 1, nearest to the failure first; important events between 1 and 2, nearest to the root cause first; and the
  // rest above 2, nearest to the failure first.
  const priority = ({ importance, link, isUsers }: RankedLink<L>, at: number) => {
    const isLoop = importance === 'high' && (link.times ?? 1) >= MIN_LOOP_REPEATS;
    if (at === 0 || at === last || isLoop) return 0;
    if (isUsers) return at / all.length;
    return importance === 'high' ? 1 + (last - at) / all.length : 2 + at;
  };

  const kept = [...all.keys()]
    .filter((at) => !isLong || at === 0 || at === last || all[at]!.importance !== 'low')
    .sort((a, b) => priority(all[a]!, a) - priority(all[b]!, b))
    .slice(0, maxLength)
    .sort((a, b) => a - b);

  return kept.map((at, index) => {
    const between = at - (kept[index - 1] ?? -1) - 1;
    return between === 0 ? all[at]!.link : { ...all[at]!.link, between };
  });
}

/**
 * Merges repeats of an event in the same process into its first occurrence, with a count.
 *
 * Sentences must be equal, except in a retry loop, where their numbers may differ. A link that has a source location or
 * no sentence never absorbs later ones.
 */
function fold<L extends CauseLink>(chain: readonly RankedLink<L>[]): RankedLink<L>[] {
  const kindOf = ({ host, process, sentence }: L) =>
    `${host}\n${process}\n${messageSignature(sentence)}`;
  const rounds = new Map<string, number>();
  for (const { link } of chain) rounds.set(kindOf(link), (rounds.get(kindOf(link)) ?? 0) + 1);

  const folded: RankedLink<L>[] = [];
  /** For each key, the index in `folded` of the link that absorbs its repeats. */
  const known = new Map<string, number>();
  for (const ranked of chain) {
    const { link } = ranked;
    const kind = kindOf(link);
    const key = rounds.get(kind)! >= MIN_LOOP_REPEATS ? kind : `${kind}\n${link.sentence}`;
    const same = known.get(key);
    const before = same === undefined ? undefined : folded[same];
    if (before) {
      const repeats = {
        times: (before.link.times ?? 1) + 1,
        ...(link.sentence !== before.link.sentence && { countsSimilar: true }),
      };
      folded[same!] = { ...before, link: { ...before.link, ...repeats } };
      continue;
    }

    if (link.place === undefined && link.sentence !== '') known.set(key, folded.length);
    folded.push(ranked);
  }

  return folded;
}
