/** Steers a client's random choice of a server, so that successive probes can each begin with another one. */

import { runtimeTrace } from '../../simulator/host/event-writer.ts';
import type { Random, System } from '../../simulator/host/system.ts';

export const SERVER_CHOSEN = 'client/server-chosen';

/** An integer from a larger range is an ID or a delay. */
const MAX_SERVERS = 9;

/**
 * Each shuffle of the process counts as a choice of a server, and so does its very first draw. Later draws stay random,
 * so that the client can fail over. Without `firstServer`, the choices are only reported.
 */
export function steerServerChoice(
  sys: System,
  system: string,
  firstServer: number | undefined,
): void {
  const streamOf = sys.random.bind(sys);
  let draws = 0;
  const choose = (servers: number): number | undefined => {
    if (servers < 2) return undefined;
    runtimeTrace(sys).observe(SERVER_CHOSEN, { system, servers });
    return firstServer === undefined ? undefined : firstServer % servers;
  };
  const chooseIfFirst = (servers: number) => {
    const isFirstDraw = draws === 0;
    draws++;
    return isFirstDraw && servers <= MAX_SERVERS ? choose(servers) : undefined;
  };

  sys.random = (label): Random => {
    const stream = streamOf(label);
    return {
      chance: (ppm) => stream.chance(ppm),
      bytes: (length) => stream.bytes(length),
      int(min, max) {
        const index = chooseIfFirst(max - min + 1);
        return index === undefined ? stream.int(min, max) : min + index;
      },
      pick(items) {
        const index = chooseIfFirst(items.length);
        return index === undefined ? stream.pick(items) : items[index]!;
      },
      shuffle(items) {
        draws++;
        const index = choose(items.length);
        if (index === undefined) return stream.shuffle(items);
        return [...items.slice(index), ...items.slice(0, index)];
      },
    };
  };
}
