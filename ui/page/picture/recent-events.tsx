/** Lists the latest events before the selected time, newest first. */

import type { RunChart } from '../../../core/result/chart.ts';
import { MAX_UNFOLDED_HOSTS } from '../../../report/chart/host-groups.ts';
import { binarySearch } from '../chart/search.ts';
import { t } from '../language/language.ts';
import { listHosts, useHostNames } from '../parts/host-names.ts';
import { Timestamp } from '../real/timestamp.tsx';
import { lastEvents, type PlaybackEvent } from './playback.ts';

interface RecentEventsProps {
  readonly chart: RunChart;
  /** When the setup ended. Its events are hidden once the selected time is past it. By default, none are hidden. */
  readonly setupEndMs?: number;
  readonly story: readonly PlaybackEvent[];
  readonly momentMs: number;
  onMoment(timeMs: number): void;
}

const MAX_SHOWN = 8;

export function RecentEvents(props: RecentEventsProps) {
  const { chart, story, setupEndMs = 0, momentMs, onMoment } = props;
  const names = useHostNames();
  const firstAfter = (timeMs: number) =>
    binarySearch(story.length, (at) => story[at]!.timeMs > timeMs);
  const start = setupEndMs > 0 && momentMs >= setupEndMs ? firstAfter(setupEndMs) : 0;
  const end = firstAfter(momentMs);
  if (end <= start) return null;

  const isLargeCluster = chart.hosts.length > MAX_UNFOLDED_HOSTS;
  const recentEvents = lastEvents(story.slice(start, end), MAX_SHOWN, isLargeCluster);
  const hostOrder = chart.hosts.map(({ name }) => name);

  const describeHosts = (hosts: readonly string[]) =>
    listHosts(
      hosts.toSorted((a, b) => hostOrder.indexOf(a) - hostOrder.indexOf(b)),
      names,
    );

  return (
    <section>
      <h2>{t('Recent events')}</h2>
      <ol class="causes">
        {recentEvents.map(({ timeMs, hosts, role, what }, at) => (
          <li key={end - at}>
            <button type="button" onClick={() => onMoment(timeMs)}>
              <Timestamp atMs={timeMs} />
              <span>
                <b>
                  {names.inText(describeHosts(hosts))} {role}
                </b>{' '}
                {names.inText(what())}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
