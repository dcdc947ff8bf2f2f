/** Shows the times of a run in seconds or, for real processes, as the times of day that their logs have. */

import { timeOfDayAt, timestampAt, utcOffsetOf } from '../../../core/result/wall-clock.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import { useStore } from '../parts/hooks.ts';
import { Store } from '../store.ts';
import { useRealProcesses } from './real-run.ts';

const showsTimeOfDay = new Store(false);

export function Timestamp({ atMs }: { atMs: number }) {
  const clock = useRealProcesses()?.clock;
  const isTimeOfDay = useStore(showsTimeOfDay);
  if (clock && isTimeOfDay) return <TimeOfDay atMs={atMs} />;

  return <time title={clock && timestampAt(clock, atMs)}>{formatTimestamp(atMs)}</time>;
}

/** Empty if the run has no wall clock. */
export function TimeOfDay({ atMs }: { atMs: number }) {
  const clock = useRealProcesses()?.clock;
  if (!clock) return null;

  return <time title={timestampAt(clock, atMs)}>{timeOfDayAt(clock, atMs)}</time>;
}

export function TimeOfDaySwitch() {
  const clock = useRealProcesses()?.clock;
  const isChecked = useStore(showsTimeOfDay);
  if (!clock) return null;

  return (
    <label>
      <input type="checkbox" checked={isChecked} onChange={() => showsTimeOfDay.set(!isChecked)} />{' '}
      {t('Times of day (UTC{offset})', { offset: utcOffsetOf(clock) })}
    </label>
  );
}
