/** The Calls view: a sequence diagram with its filters. Holds the selection and the unfolded repeats. */

import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import type { SelectedEvent } from '../chart/picking.ts';
import { t } from '../language/language.ts';
import { Legend, type LegendEntry } from '../parts/legend.tsx';
import { SourceViewerContext } from '../source/source-link.tsx';
import { classifyCalls, mergeBundles } from './bundles.ts';
import { CallFilters } from './call-filters.tsx';
import { Diagram } from './diagram.tsx';
import {
  collectEntries,
  type DiagramEntry,
  type DiagramInput,
  membersOf,
  type StepSpan,
} from './entries.ts';
import { type DiagramFilter, filterEntries, NO_FILTER, showsPeriodic } from './filter.ts';
import { MermaidButton } from './mermaid-button.tsx';
import { findSeries } from './repeats.ts';
import { RowDetails } from './row-details.tsx';
import { callsOf, type DiagramRow, type Fold, layOutDiagram, rowIndexAt } from './rows.ts';
import { coversTime, stepOf } from './step-span.ts';

export interface CallsViewProps extends DiagramInput {
  readonly momentMs: number;
  readonly filter: DiagramFilter;
  /** The step that was last selected in the list of steps. */
  readonly listedStep: StepSpan | undefined;
  /** A call to select. */
  readonly wanted?: LoggedCall | undefined;
  onWantedShown?(): void;
  onFilter(filter: DiagramFilter): void;
  onMoment(timeMs: number): void;
  onPick(pick: SelectedEvent): void;
}

const LEGEND: readonly LegendEntry[] = [
  ['request', 'request'],
  ['reply', 'reply'],
  ['notification', 'notification'],
  ['failed', 'failed or lost'],
  ['pending', 'no answer yet'],
  ['leads', 'leader or active'],
  ['ended', 'not running'],
  ['now', 'selected time'],
];

export function CallsView(props: CallsViewProps) {
  const { log, events, chart, steps, failure, momentMs, filter, wanted, onFilter, onMoment } =
    props;
  const sourceViewer = useContext(SourceViewerContext);
  const [isFolding, setFolding] = useState(true);
  /** The groups that the user has toggled: expanded while `isFolding` is on, and collapsed while it is off. */
  const [toggled, setToggled] = useState<readonly Fold[]>([]);
  const [step, setStep] = useState<StepSpan>();
  const [selection, setSelection] = useState<DiagramRow>();
  const middle = useRef(0);

  const all = useMemo(
    () => classifyCalls(collectEntries(props)),
    [log, events, chart, steps, failure],
  );
  const entries = useMemo(() => filterEntries(all, filter), [all, filter]);
  const series = useMemo(() => findSeries(mergeBundles(entries)), [entries]);
  const rows = useMemo(() => {
    const isOpen = (fold: Fold) => toggled.includes(fold) === isFolding;
    return layOutDiagram(entries, series, isOpen);
  }, [series, toggled, isFolding]);
  const selected = useMemo(() => (selection ? indexOfRow(rows, selection) : -1), [rows, selection]);
  const chosen = rows[selected];

  const select = (row: DiagramRow) => {
    setSelection(row);
    setStep(stepOf(row) ?? step);
    onMoment(row.timeMs);
    sourceViewer?.mark(row.entry.place);
  };
  const toggle = (row: DiagramRow, fold: Fold) => {
    setToggled(
      toggled.includes(fold) ? toggled.filter((other) => other !== fold) : [...toggled, fold],
    );
    const first = 'timeMs' in fold ? fold : entries.calls.find(({ bundle }) => bundle === fold)!;
    select(row.isFolded ? row : { entry: first, timeMs: first.timeMs, part: 'whole' });
  };
  const causesOf = ({ entry }: DiagramRow) => {
    if (!('on' in entry) || !entry.event) return undefined;
    const { on, timeMs, event } = entry;
    return () => props.onPick({ host: on.host, process: on.role, timeMs, event });
  };
  const activate = (row: DiagramRow) => {
    const place = row.entry.place;
    if (place) sourceViewer?.open(place);
    causesOf(row)?.();
  };
  useLayoutEffect(() => {
    setStep(props.listedStep);
    setSelection(undefined);
  }, [props.listedStep]);
  useLayoutEffect(() => {
    if (!wanted) return;
    const row = findRowOfCall(rows, wanted);
    // The call may be hidden because it is periodic. Showing those calls changes `filter`, so this effect runs again.
    if (!row && !filter.withPeriodic) return onFilter({ ...filter, withPeriodic: true });
    if (row) select(row);
    props.onWantedShown?.();
  }, [wanted, filter]);

  return (
    <section class="calls" aria-label={t('Calls')}>
      <CallFilters entries={all} {...{ filter, onFilter }}>
        <label title={t('Show repeats and quorum calls as one row each')}>
          <input
            type="checkbox"
            checked={isFolding}
            onChange={({ currentTarget }) => {
              setFolding(currentTarget.checked);
              setToggled([]);
            }}
          />
          {t('collapse')}
        </label>
        <small role="status">{describeCount(entries.calls.length, all.calls.length)}</small>
        <MermaidButton rows={rows} lifelines={entries.lifelines} middle={() => middle.current} />
      </CallFilters>
      {entries.calls.length === 0 && all.calls.length > 0 && (
        <p class="note">
          {t(
            all.calls.every(({ isRoutine }) => isRoutine) && !showsPeriodic(filter)
              ? 'All calls are periodic, and succeeded.'
              : 'No calls match the filter.',
          )}{' '}
          <button
            type="button"
            class="link"
            onClick={() => onFilter({ ...NO_FILTER, withPeriodic: true })}
          >
            {t('Show all calls')}
          </button>
        </p>
      )}
      {log.dropped && (
        <p class="note">
          {t('The log dropped {count} calls, most recently at {time} s.', {
            count: log.dropped.calls.toLocaleString('en'),
            time: formatTimestamp(log.dropped.untilMs),
          })}
        </p>
      )}
      <Diagram
        {...{ entries, rows, selected }}
        current={chosen?.timeMs === momentMs ? selected : rowIndexAt(rows, momentMs)}
        step={step && coversTime(step, momentMs) ? step : undefined}
        isAtStep={!selection && step === props.listedStep && step?.endMs === momentMs}
        onSelect={select}
        onToggle={toggle}
        onActivate={activate}
        onClear={() => setSelection(undefined)}
        onView={(index) => {
          middle.current = index;
        }}
      />
      {chosen && (
        <RowDetails
          row={chosen}
          onCauses={causesOf(chosen)}
          onClose={() => setSelection(undefined)}
        />
      )}
      <Legend entries={LEGEND} />
    </section>
  );
}

/** Rows are laid out anew after each change, so they are compared by what they show. */
function indexOfRow(rows: readonly DiagramRow[], { entry, part, timeMs }: DiagramRow): number {
  const firstOf = (shown: DiagramEntry) => membersOf(shown)[0] ?? shown;
  for (let at = rowIndexAt(rows, timeMs); rows[at]?.timeMs === timeMs; at--) {
    const row = rows[at]!;
    if (firstOf(row.entry) === firstOf(entry) && (row.part === 'end') === (part === 'end'))
      return at;
  }
  return -1;
}

/** Returns the last row that shows a report's call. Compares fields, since the replay creates new call objects. */
function findRowOfCall(rows: readonly DiagramRow[], call: LoggedCall): DiagramRow | undefined {
  const isSame = (entry: LoggedCall) =>
    entry.startMs === call.startMs &&
    entry.method === call.method &&
    entry.from.host === call.from.host &&
    entry.to.host === call.to.host;
  return rows.findLast((row) => callsOf(row).some(isSame));
}

function describeCount(shown: number, all: number): string {
  const counts = { count: shown.toLocaleString('en'), all: all.toLocaleString('en') };
  return t(shown === all ? 'calls: {all}' : 'calls: {count} of {all}', counts);
}
