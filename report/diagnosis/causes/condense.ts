/** Shortens a chain of causes, keeping the most informative events. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { EventHints } from '../../../core/plugin/declarations/event-hints.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { messageSignature } from '../../../core/timeline/workloads/error-messages.ts';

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
  const merged = mergeRepeats(chain);
  const kept = new Set(
    merged.length > maxLength ? mostInformativeFirst(merged).slice(0, maxLength) : merged,
  );

  const links: L[] = [];
  let omitted = 0;
  for (const ranked of merged) {
    if (kept.has(ranked)) {
      links.push(omitted === 0 ? ranked.link : { ...ranked.link, between: omitted });
      omitted = 0;
    } else omitted++;
  }

  return links;
}

/** The chain starts at the failure. Important events count from its other end, since they explain more there. */
function mostInformativeFirst(chain: readonly RankedLink[]): RankedLink[] {
  const ends = [chain[0], chain.at(-1)];
  const essential = chain.filter((ranked) => ends.includes(ranked) || isImportantLoop(ranked));
  const candidates = chain.filter(({ importance }) => importance !== 'low');

  return unique([
    ...essential,
    ...candidates.filter(({ isUsers }) => isUsers),
    ...candidates.filter(({ importance }) => importance === 'high').reverse(),
    ...candidates,
  ]);
}

function isImportantLoop({ importance, link: { times = 1 } }: RankedLink): boolean {
  return importance === 'high' && times >= MIN_LOOP_REPEATS;
}

/**
 * Merges repeats of an event in the same process into its first occurrence, with a count.
 *
 * Sentences must be equal, except in a retry loop, where their numbers may differ. A link that has a source location or
 * no sentence never absorbs later ones.
 */
function mergeRepeats<L extends CauseLink>(chain: readonly RankedLink<L>[]): RankedLink<L>[] {
  const loops = retryLoops(chain);
  const merged: RankedLink<L>[] = [];
  const firstIndexes = new Map<string, number>();

  for (const ranked of chain) {
    const { link } = ranked;
    const signature = signatureOf(ranked);
    const key = loops.has(signature) ? signature : `${signature}\n${link.sentence}`;

    const firstIndex = firstIndexes.get(key);
    if (firstIndex !== undefined) {
      merged[firstIndex] = withRepeat(merged[firstIndex]!, link);
      continue;
    }

    if (link.place === undefined && link.sentence !== '') firstIndexes.set(key, merged.length);
    merged.push(ranked);
  }

  return merged;
}

/** Returns the signatures of the events that repeat often. */
function retryLoops(chain: readonly RankedLink[]): Set<string> {
  const loops = groupBy(chain, signatureOf).filter(({ length }) => length >= MIN_LOOP_REPEATS);
  return new Set(loops.map((repeats) => signatureOf(repeats[0]!)));
}

/** Equal for events of one process whose sentences differ only in numbers. */
function signatureOf({ link: { host, process, sentence } }: RankedLink): string {
  return `${host}\n${process}\n${messageSignature(sentence)}`;
}

function withRepeat<L extends CauseLink>(ranked: RankedLink<L>, repeat: L): RankedLink<L> {
  const { times = 1, sentence } = ranked.link;
  const count = { times: times + 1, ...(repeat.sentence !== sentence && { countsSimilar: true }) };
  return { ...ranked, link: { ...ranked.link, ...count } };
}
