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
import type { DiagramEntries } from './entries.ts';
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
  const { log, momentMs, filter, onFilter, onPick } = props;
  const sourceViewer = useContext(SourceViewerContext);
  const middleRow = useRef(0);

  const { unfiltered, entries } = useEntries(props);
  const { rows, isFolding, setFolding, toggleFold } = useFoldedRows(entries);
  const { selected, step, isAtStep, select, clear } = useRowSelection(rows, props);
  const selectedRow = rows[selected];
  useWantedCall(rows, select, props);

  const toggle = (row: DiagramRow, fold: Fold) => {
    toggleFold(fold);
    select(row.isFolded ? row : firstRowOf(fold, entries));
  };

  const activate = (row: DiagramRow) => {
    const { place } = row.entry;
    if (place) sourceViewer?.open(place);
    causesHandler(row, onPick)?.();
  };

  const isEveryCallHidden = entries.calls.length === 0 && unfiltered.calls.length > 0;
  return (
    <section class="calls" aria-label={t('Calls')}>
      <CallFilters entries={unfiltered} {...{ filter, onFilter }}>
        <label title={t('Show repeats and quorum calls as one row each')}>
          <input
            type="checkbox"
            checked={isFolding}
            onChange={({ currentTarget }) => setFolding(currentTarget.checked)}
          />
          {t('collapse')}
        </label>
        <small role="status">{describeCount(entries.calls.length, unfiltered.calls.length)}</small>
        <MermaidButton rows={rows} lifelines={entries.lifelines} middle={() => middleRow.current} />
      </CallFilters>

      {isEveryCallHidden && <HiddenCallsNote calls={unfiltered.calls} {...{ filter, onFilter }} />}
      {log.dropped && (
        <p class="note">
          {t('The log dropped {count} calls, most recently at {time} s.', {
            count: log.dropped.calls.toLocaleString('en'),
            time: formatTimestamp(log.dropped.untilMs),
          })}
        </p>
      )}

      <Diagram
        {...{ entries, rows, selected, step, isAtStep }}
        current={selectedRow?.timeMs === momentMs ? selected : rowIndexAt(rows, momentMs)}
        onSelect={select}
        onToggle={toggle}
        onActivate={activate}
        onClear={clear}
        onView={(index) => {
          middleRow.current = index;
        }}
      />
      {selectedRow && (
        <RowDetails
          row={selectedRow}
          onCauses={causesHandler(selectedRow, onPick)}
          onClose={clear}
        />
      )}
      <Legend entries={LEGEND} />
    </section>
  );
}

function HiddenCallsNote({
  calls,
  filter,
  onFilter,
}: Pick<DiagramEntries, 'calls'> & Pick<CallsViewProps, 'filter' | 'onFilter'>) {
  const areHiddenAsPeriodic = calls.every(({ isRoutine }) => isRoutine) && !showsPeriodic(filter);
  const showEveryCall = () => onFilter({ ...NO_FILTER, withPeriodic: true });

  return (
    <p class="note">
      {t(
        areHiddenAsPeriodic
          ? 'All calls are periodic, and succeeded.'
          : 'No calls match the filter.',
      )}{' '}
      <button type="button" class="link" onClick={showEveryCall}>
        {t('Show all calls')}
      </button>
    </p>
  );
}

function useEntries(props: CallsViewProps): Record<'unfiltered' | 'entries', DiagramEntries> {
  const { log, events, chart, steps, failure, filter } = props;
  const unfiltered = useMemo(
    () => classifyCalls(collectEntries(props)),
    [log, events, chart, steps, failure],
  );
  const entries = useMemo(() => filterEntries(unfiltered, filter), [unfiltered, filter]);
  return { unfiltered, entries };
}

function useFoldedRows(entries: DiagramEntries) {
  const [isFolding, setIsFolding] = useState(true);
  /** The groups that the user has toggled: expanded while `isFolding` is on, and collapsed while it is off. */
  const [toggled, setToggled] = useState<readonly Fold[]>([]);

  const series = useMemo(() => findSeries(mergeBundles(entries)), [entries]);
  const rows = useMemo(() => {
    const isOpen = (fold: Fold) => toggled.includes(fold) === isFolding;
    return layOutDiagram(entries, series, isOpen);
  }, [series, toggled, isFolding]);

  return {
    rows,
    isFolding,
    setFolding(isOn: boolean) {
      setIsFolding(isOn);
      setToggled([]);
    },
    toggleFold(fold: Fold) {
      if (toggled.includes(fold)) setToggled(toggled.filter((candidate) => candidate !== fold));
      else setToggled([...toggled, fold]);
    },
  };
}

/** The selected row, and the highlighted step: that of the row, or the one that was chosen in the list of steps. */
function useRowSelection(
  rows: readonly DiagramRow[],
  { listedStep, momentMs, onMoment }: CallsViewProps,
) {
  const sourceViewer = useContext(SourceViewerContext);
  const [step, setStep] = useState<StepSpan>();
  const [selection, setSelection] = useState<DiagramRow>();
  const selected = useMemo(() => (selection ? indexOfRow(rows, selection) : -1), [rows, selection]);

  useLayoutEffect(() => {
    setStep(listedStep);
    setSelection(undefined);
  }, [listedStep]);

  return {
    selected,
    step: step && coversTime(step, momentMs) ? step : undefined,
    isAtStep: !selection && step === listedStep && step?.endMs === momentMs,
    select(row: DiagramRow) {
      setSelection(row);
      setStep(stepOf(row) ?? step);
      onMoment(row.timeMs);
      sourceViewer?.mark(row.entry.place);
    },
    clear: () => setSelection(undefined),
  };
}

/** Selects the call that another panel asks for. */
function useWantedCall(
  rows: readonly DiagramRow[],
  select: (row: DiagramRow) => void,
  { wanted, filter, onFilter, onWantedShown }: CallsViewProps,
): void {
  useLayoutEffect(() => {
    if (!wanted) return;

    const row = findRowOfCall(rows, wanted);
    // The call may be hidden because it is periodic. Showing those calls changes `filter`, so this effect runs again.
    if (!row && !filter.withPeriodic) return onFilter({ ...filter, withPeriodic: true });

    if (row) select(row);
    onWantedShown?.();
  }, [wanted, filter]);
}

function firstRowOf(fold: Fold, { calls }: DiagramEntries): DiagramRow {
  const entry = 'timeMs' in fold ? fold : calls.find(({ bundle }) => bundle === fold)!;
  return { entry, timeMs: entry.timeMs, part: 'whole' };
}

/** Returns undefined if the row shows no event of the trace. */
function causesHandler(
  { entry }: DiagramRow,
  onPick: CallsViewProps['onPick'],
): (() => void) | undefined {
  if (!('on' in entry) || !entry.event) return undefined;
  const { on, timeMs, event } = entry;
  return () => onPick({ host: on.host, process: on.role, timeMs, event });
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
