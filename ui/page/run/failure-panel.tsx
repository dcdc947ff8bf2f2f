/** Shows the report of a failure: what failed and why, what is wrong now, what to try next, and then the evidence. */

import type { ComponentChildren } from 'preact';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { markedPlace } from '../../../report/failure/interrupted-steps.ts';
import type { FactKind, ReportFact } from '../../../report/failure/model/fact.ts';
import { type FailedRun, failureReport } from '../../../report/failure/model/report.ts';
import { eventFact } from '../../../report/failure/model/wording.ts';
import { type PageText, t, translateField } from '../language/language.ts';
import { repeatsActual } from '../overview/failure-summary.ts';
import { useHostNames } from '../parts/host-names.ts';
import { InlineMarkup } from '../parts/inline-markup.tsx';
import { Comparison } from './comparison.tsx';
import { Excerpt } from './excerpt.tsx';
import { ExperimentResult } from './experiment-result.tsx';
import { type FactActions, FactList } from './fact-list.tsx';
import { HistoryPicture } from './history-picture.tsx';
import { outputGist } from './output-gist.ts';

/** The evidence that `Comparison` and `HistoryPicture` show. The rest is listed. */
const DRAWN_KINDS: readonly FactKind[] = ['actual', 'diff', 'attempts', 'history'];

interface FailurePanelProps extends FactActions {
  readonly failure: Failure;
  readonly run: FailedRun;
  /** The text of the file, if the page has it. */
  readonly source: string | undefined;
  /** From the page's own longer run: the timeouts that the failed step was waiting for. */
  readonly timeOuts: readonly CauseLink[];
  /** What the reader can do on the page. */
  readonly children: ComponentChildren;
}

export function FailurePanel({
  failure,
  run,
  source,
  timeOuts,
  children,
  onMoment,
  onCall,
}: FailurePanelProps) {
  const report = failureReport(failure, run);
  const { at } = markedPlace(failure);
  const remark =
    at === failure.at
      ? translateField(failure, 'remark')
      : t('an invariant was violated during this step');
  const names = useHostNames();

  const list = (facts: readonly ReportFact[]) => (
    <FactList
      facts={facts}
      onMoment={(timeMs) => onMoment(Math.min(timeMs, failure.atMs))}
      onCall={onCall}
    />
  );

  const section = (title: PageText, facts: readonly ReportFact[]) =>
    facts.length > 0 && (
      <>
        <h3>{t(title)}</h3>
        {list(facts)}
      </>
    );

  return (
    <section class={failure.isUnknown ? 'failure unknown' : 'failure'} aria-labelledby="failure">
      <h2 id="failure">
        <InlineMarkup text={names.inText(translateField(failure, 'message'))} />
      </h2>
      <Comparison
        failure={repeatsActual(failure) ? { ...failure, actual: undefined } : failure}
        gist={outputGist(failure, run, report)}
      />
      {failure.history && <HistoryPicture operations={failure.history} />}
      {source !== undefined && <Excerpt text={source} at={at} remark={remark} />}
      {list(report.saw.filter(({ kind }) => !DRAWN_KINDS.includes(kind)))}
      {section('Commands that failed', report.commands)}
      {/* A terminal is read from its end, but a page from its top. So the conclusions come before the long lists. */}
      {section('Cause', report.cause)}
      {section('Where the time went', report.waited)}
      {section('The cluster now', report.now)}
      <ExperimentResult failure={failure} />
      {section('What to try next', report.next)}
      {children}
      {section('What the timeline did', report.timeline)}
      {section('Calls that failed or stalled', report.calls)}
      {section('Errors', report.errors)}
      {section(
        'Timeouts in a longer run',
        timeOuts.map((link) => eventFact(link)),
      )}
      {failure.replay && (
        <details>
          <summary>
            {t(
              run.realProcesses
                ? 'Run it again (the result may differ)'
                : 'Reproduce it on the command line',
            )}
          </summary>
          <pre class="detail">{failure.replay}</pre>
        </details>
      )}
    </section>
  );
}
