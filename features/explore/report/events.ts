/** Names the events of the user's plugins that the search has not tested. */

import type { Coverage, EventCounts } from '../exploration.ts';

export function describeUntestedEvents({ events = {} }: Coverage): string[] {
  const namesOf = (isListed: (counts: EventCounts) => boolean) =>
    Object.entries(events)
      .filter(([, counts]) => isListed(counts))
      .map(([name]) => `\`${name}\``)
      .join(', ');

  const absent = namesOf(({ seen }) => seen === 0);
  // Clients are never crashed, so their events do not count.
  const uncrashed = namesOf(({ seenInDaemon, crashed }) => seenInDaemon > 0 && crashed === 0);
  return [
    ...(absent ? [`Events that never occurred: ${absent}.`] : []),
    ...(uncrashed ? [`Events at which no kill or power failure struck: ${uncrashed}.`] : []),
  ];
}
