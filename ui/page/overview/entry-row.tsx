/** One scenario of the overview: its result, its name, and why it failed or which known bugs it met. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { knownBugsOfPass } from '../../../core/result/caveats.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { isRealRun } from '../../../report/outcome.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { toFragment } from '../address.ts';
import { hasFailed, isUnknown, type Run } from '../finished-run.ts';
import { loadWork } from '../lab/saved-work.ts';
import { type PageText, t, translateField } from '../language/language.ts';
import { Badge } from '../parts/badge.tsx';
import { Paragraph } from '../parts/inline-markup.tsx';
import { ReleaseRemarks } from '../parts/release-remarks.tsx';
import { MeasureDistributions } from './distributions.tsx';
import type { OverviewEntry } from './entries.ts';
import { failureDetails, summarizeFailure } from './failure-summary.ts';

interface EntryRowProps {
  readonly entry: OverviewEntry;
  /** Whether the distribution of the measures starts expanded. */
  readonly showsMeasures: boolean;
}

export function EntryRow({ entry, showsMeasures }: EntryRowProps) {
  const { file, index, name, line, kind, runs } = entry;
  const [run] = runs;
  const screen = kind === 'scenario' || run ? 'run' : 'lab';
  const seed = run && runs.length > 1 ? { seed: run.seed } : {};
  const href = toFragment({ screen, file, index, ...seed });
  const pending =
    screen === 'run' ? (
      <a class="button" href={href}>
        {t('Run')}
      </a>
    ) : (
      <i>{t(progressOf(entry))}</i>
    );

  return (
    <li class="entry">
      <span class="result">{run ? <Badge result={run.result} /> : pending}</span>
      <a href={href}>{name}</a>
      <span class="file">{kind !== 'exercise' && `${file}:${line}`}</span>
      <span
        class="time"
        title={t(run && isRealRun(run.result) ? 'Elapsed time' : 'Simulated time')}
      >
        {runs.length > 1 && run?.result.skipped === undefined
          ? describeSeeds(runs)
          : run && humanDuration(run.result.virtualTimeMs)}
      </span>
      {run && <ReleaseRemarks result={run.result} />}
      {run && <FailureLines result={run.result} />}
      <KnownBugs runs={runs} />
      {runs.length > 1 && (
        <details class="measures" open={showsMeasures}>
          <summary>{t('Metrics')}</summary>
          <MeasureDistributions runs={runs} />
        </details>
      )}
    </li>
  );
}

function describeSeeds(runs: readonly Run[]): string {
  const all = runs.length;
  const failed = runs.filter(hasFailed).length;
  const unknown = runs.filter(isUnknown).length;
  if (failed > 0) return t('{failed} of {all} seeds failed', { failed, all });
  if (unknown > 0) return t('{unknown} of {all} seeds not proved', { unknown, all });
  return t('{all} seeds passed', { all });
}

function FailureLines({ result }: { result: ScenarioResult }) {
  const { failure } = result;
  if (!failure) return null;

  return (
    <>
      <Paragraph class="reason" text={summarizeFailure(failure)} />
      {failure.isUnknown && failure.hint && (
        <Paragraph class="reason" text={translateField(failure, 'hint')} />
      )}
      {failureDetails(failure, result).map((line) => (
        <p key={line} class="reason one-line" title={line}>
          {line}
        </p>
      ))}
    </>
  );
}

/** Covers all seeds, since only some may meet a bug. */
function KnownBugs({ runs }: Pick<OverviewEntry, 'runs'>) {
  const bugs = runs.flatMap(({ result }) => knownBugsOfPass(result));

  return (
    <>
      {uniqueBy(bugs, ({ name }) => name).map((bug) => (
        <p key={bug.name} class="reason">
          <strong class="badge known-bug">{t('known bug')}</strong> {translateField(bug, 'text')}
        </p>
      ))}
    </>
  );
}

function progressOf({ file, index }: OverviewEntry): PageText {
  const { steps, isDone } = loadWork({ screen: 'lab', file, index });
  if (steps.length === 0) return 'try';
  return isDone ? 'solved' : 'begun';
}
