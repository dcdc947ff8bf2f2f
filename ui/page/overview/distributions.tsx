/** Shows each measure of a scenario over many seeds: a histogram, and four statistics that link to their seeds. */

import { type Distribution, distributions } from '../../../core/scenario/over-seeds.ts';
import { toFragment } from '../address.ts';
import type { Run } from '../finished-run.ts';
import { t, translateField, translateTerm } from '../language/language.ts';
import { TableHead } from '../parts/table-head.tsx';
import { seedLabel } from '../run/seed-label.ts';
import { histogram } from './histogram.ts';

const BINS = 40;
const BIN_WIDTH = 4;
const BAR_WIDTH = 3;
const HEIGHT = 18;
const LABELS = { least: 'min', median: 'median', p99: '99 %', most: 'max' } as const;

export function MeasureDistributions({ runs }: { runs: readonly Run[] }) {
  const measured = [...distributions(runs.map(({ result }) => result))].filter(
    ([, { most }]) => most.value !== 0,
  );
  if (measured.length === 0) return null;

  const labels = Object.values(LABELS).map((label) => t(label));
  return (
    <table class="spread">
      <TableHead titles={[t('metric'), t('{count} seeds', { count: runs.length }), ...labels]} />
      <tbody>
        {measured.map(([measure, distribution]) => (
          <Measure key={measure} measure={measure} distribution={distribution} runs={runs} />
        ))}
      </tbody>
    </table>
  );
}

interface MeasureProps {
  readonly measure: string;
  readonly distribution: Distribution;
  readonly runs: readonly Run[];
}

function Measure({ measure, distribution, runs }: MeasureProps) {
  const [{ file, index }] = runs as [Run];
  return (
    <tr>
      <th scope="row">{translateTerm(measure)}</th>
      <td>
        <Bars measure={measure} runs={runs} />
      </td>
      {(Object.keys(LABELS) as (keyof typeof LABELS)[]).map((statistic) => {
        const { seed } = distribution[statistic];
        return (
          <td key={statistic} data-label={t(LABELS[statistic])}>
            <a
              href={toFragment({ screen: 'run', file, index, seed })}
              title={seedLabel(distribution[statistic])}
            >
              {translateField(distribution[statistic], 'text')}
            </a>
          </td>
        );
      })}
    </tr>
  );
}

function Bars({ measure, runs }: { measure: string; runs: readonly Run[] }) {
  const values = runs.flatMap(({ result }) => {
    const runDistribution = distributions([result]).get(measure);
    return runDistribution ? [{ value: runDistribution.most.value, isFailed: !result.passed }] : [];
  });
  const bins = histogram(values, BINS);
  const maxCount = Math.max(...bins.map(({ count }) => count));
  const barHeight = (count: number) => (count === 0 ? 0 : Math.max(2, (count / maxCount) * HEIGHT));

  return (
    <svg class="bars" viewBox={`0 0 ${BINS * BIN_WIDTH} ${HEIGHT}`} aria-hidden="true">
      {bins.map(({ count, failed }, at) => (
        <g key={at}>
          <rect
            x={at * BIN_WIDTH}
            width={BAR_WIDTH}
            y={HEIGHT - barHeight(count)}
            height={barHeight(count)}
          />
          <rect
            class="failed"
            x={at * BIN_WIDTH}
            width={BAR_WIDTH}
            y={HEIGHT - barHeight(failed)}
            height={barHeight(failed)}
          />
        </g>
      ))}
    </svg>
  );
}
