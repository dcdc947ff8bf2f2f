/** Loads the events in view from the engine, debounced while the view moves. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { ChartEvent, ChartPeriod, EventQuery } from '../../../core/result/chart.ts';

export type ReadEvents = (query: EventQuery) => Promise<readonly ChartEvent[]>;

const DEBOUNCE_MS = 150;
/** Limits the events loaded per host, because more marks would overlap. */
const MAX_PER_HOST = 150;

export function useEvents(
  read: ReadEvents | undefined,
  hosts: readonly string[],
  { fromMs, toMs }: ChartPeriod,
): readonly ChartEvent[] {
  const [events, setEvents] = useState<readonly ChartEvent[]>([]);
  const last = useRef(0);
  useEffect(() => {
    const turn = ++last.current;
    if (!read) return setEvents([]);

    const timer = setTimeout(async () => {
      const queries = hosts.map((host) => read({ host, fromMs, toMs, most: MAX_PER_HOST }));
      const found = (await Promise.all(queries)).flat();
      if (turn === last.current) setEvents(found);
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [read, hosts.join(), fromMs, toMs]);
  return events;
}
