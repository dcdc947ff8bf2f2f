/** The Operations tab: a latency plot for each workload, with its legend and what its history has shown. */

import type { OperationSeries, RunChart } from '../../../core/result/chart.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { WorkloadResult } from '../../../core/result/result.ts';
import { describeHistory } from '../../../report/summary/history.ts';
import { t, translate } from '../language/language.ts';
import { FaultTable } from '../real/fault-table.tsx';
import { hasFailedLatencyCheck, missedLatencyLimits } from './latency-checks.ts';
import { LatencyPlot } from './latency-plot.tsx';
import { LostValues } from './lost-values.tsx';
import { MARK_ORDER, MARKS, type Mark } from './marks.ts';

export interface OperationsPanelProps {
  readonly chart: RunChart;
  /** A lab has no results yet. */
  readonly workloads?: readonly WorkloadResult[];
  readonly failure?: Failure | undefined;
  readonly setupEndMs: number;
  readonly momentMs: number;
  onMoment(timeMs: number): void;
}

export function OperationsPanel(props: OperationsPanelProps) {
  const { chart, workloads, failure, setupEndMs, momentMs, onMoment } = props;
  const { operations = [] } = chart;
  // All plots share one time axis, which skips the cluster's setup.
  const fromMs = operations
    .flatMap(({ series }) => series)
    .reduce((ms, { points }) => Math.min(ms, ...points.map(([startMs]) => startMs)), setupEndMs);
  const failedFirst = operations.toSorted(
    (a, b) =>
      Number(hasFailedLatencyCheck(failure, b.workload)) -
      Number(hasFailedLatencyCheck(failure, a.workload)),
  );

  return (
    <div class="operations">
      {failedFirst.map(({ workload, series }) => {
        const result = workloads?.find(({ name }) => name === workload);
        const lost = result?.history?.collection?.lost;
        const limits = missedLatencyLimits(failure, workload);

        return (
          <figure key={workload}>
            <figcaption>
              <strong>{workload}</strong>{' '}
              {t(series.length > 0 ? 'latency by start time' : 'no operation was started')}
              {describeHistory(result?.history).map((line) => ` · ${translate(line)}`)}
            </figcaption>
            {series.length > 0 && (
              <>
                <LatencyPlot {...{ chart, series, lost, limits, fromMs, momentMs, onMoment }} />
                <Counts series={series} result={result} />
                <FaultTable />
                {lost && <LostValues lost={lost} />}
              </>
            )}
          </figure>
        );
      })}
    </div>
  );
}

function Counts({
  series,
  result,
}: {
  series: readonly OperationSeries[];
  result: WorkloadResult | undefined;
}) {
  const total = series.reduce((sum, { count }) => sum + count, 0);
  const shown = series.reduce((sum, { points }) => sum + points.length, 0);
  const marked = result?.history?.collection?.lost.length ?? 0;
  const lost = Math.max(marked, result?.measures.lost?.value ?? 0);

  const legendEntries = ({ isFaint }: { isFaint: boolean }) =>
    MARK_ORDER.flatMap((mark) =>
      series
        .filter(
          ({ outcome, isHistoryOnly = false }) => outcome === mark && isHistoryOnly === isFaint,
        )
        .map(({ count }) => <Count key={mark} {...{ mark, count, isFaint }} />),
    );

  const faint = legendEntries({ isFaint: true });
  return (
    <ul class="symbols" aria-label={t('Legend')}>
      {legendEntries({ isFaint: false })}
      {lost > 0 && <Count mark="lost" count={lost} />}
      {marked < lost && <li>{t('({count} not marked)', { count: lost - marked })}</li>}
      {faint.length > 0 && <li>{t('Not in the metrics (pinned clients, final reads):')}</li>}
      {faint}
      {shown < total && (
        <li>
          {t('Showing {shown} of {all} operations: similar ones share a point.', {
            shown,
            all: total,
          })}
        </li>
      )}
    </ul>
  );
}

function Count({ mark, count, isFaint }: { mark: Mark; count: number; isFaint?: boolean }) {
  return (
    <li>
      <svg width="12" height="12" aria-hidden="true">
        <path
          class={`plot-mark is-${mark}${isFaint ? ' is-faint' : ''}`}
          d={`M6 6${MARKS[mark].shape}`}
        />
      </svg>
      {t(MARKS[mark].name)} <b>{count}</b>
    </li>
  );
}
