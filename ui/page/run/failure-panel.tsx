/** Explains why a run failed: the message, the expected and actual values, the source location and the causes. */

import { type ComponentChildren, Fragment } from 'preact';
import { compact } from '../../../core/base/util/lists.ts';
import { markedPlace } from '../../../core/report/failure/interrupted-steps.ts';
import { longOutages } from '../../../core/report/failure/outage.ts';
import type { LoggedCall } from '../../../core/scenario/call-log.ts';
import type { CauseLink, Failure } from '../../../core/scenario/result.ts';
import { type PageText, t, translate, translateField } from '../language/language.ts';
import { repeatsActual } from '../overview/failure-summary.ts';
import { useHostNames } from '../parts/host-names.ts';
import { InlineMarkup, Paragraph } from '../parts/inline-markup.tsx';
import { SourceLink } from '../source/source-link.tsx';
import { CauseList } from './cause-list.tsx';
import { Comparison } from './comparison.tsx';
import { Excerpt } from './excerpt.tsx';
import { ExperimentResult } from './experiment-result.tsx';
import { FailingCalls, WaitingRoles } from './failing-calls.tsx';
import { HistoryPicture } from './history-picture.tsx';
import { OutageList } from './outage-list.tsx';

interface FailurePanelProps {
  readonly failure: Failure;
  /** The text of the file, if the page has it. */
  readonly source: string | undefined;
  /** From a longer run: the time-outs that the failed step was waiting for. */
  readonly timeOuts: readonly CauseLink[];
  /** Shown below the failed check, before its causes. */
  readonly children: ComponentChildren;
  onMoment(timeMs: number): void;
  onCall(call: LoggedCall): void;
}

export function FailurePanel({
  failure,
  source,
  timeOuts,
  children,
  onMoment,
  onCall,
}: FailurePanelProps) {
  const { causes, evidence = [], said = [], log, state, detail, replay } = failure;
  const { at } = markedPlace(failure);
  const remark =
    at === failure.at
      ? translateField(failure, 'remark')
      : t('an invariant was violated during this step');
  const names = useHostNames();
  const events = (title: PageText, links: readonly CauseLink[], note?: string) =>
    links.length > 0 && (
      <>
        <h3>{t(title)}</h3>
        {note && <small>{note}</small>}
        <CauseList links={links} onMoment={(timeMs) => onMoment(Math.min(timeMs, failure.atMs))} />
      </>
    );
  const age = isOld(failure) ? t('All of these happened before the first check.') : undefined;
  return (
    <section class="failure" aria-labelledby="failure">
      <h2 id="failure">
        <InlineMarkup text={names.inText(translateField(failure, 'message'))} />
      </h2>
      <Paragraph text={translateField(failure, 'cure')} />
      <Comparison failure={repeatsActual(failure) ? { ...failure, actual: undefined } : failure} />
      {longOutages(failure).map((outage) => (
        <OutageList key={outage.workload} outage={outage} />
      ))}
      {failure.history && <HistoryPicture operations={failure.history} />}
      {source !== undefined && <Excerpt text={source} at={at} remark={remark} />}
      {failure.otherFailures?.map((other) => (
        <Fragment key={`${other.at.line}:${other.at.column}`}>
          <h3>{t('Also fails: {check}', { check: translateField(other, 'title') })}</h3>
          <Comparison failure={{ ...other, comparable: false }} />
        </Fragment>
      ))}
      {detail && <pre class="detail">{detail}</pre>}
      {failure.warning && (
        <p class="note">
          <InlineMarkup
            text={compact([failure.warning.message, failure.warning.hint]).join('. ')}
          />{' '}
          <SourceLink place={failure.warning.at} />
        </p>
      )}
      <FailingCalls calls={failure.calls ?? []} onCall={onCall} />
      <WaitingRoles awaits={failure.awaits ?? []} />
      {children}
      <ExperimentResult failure={failure} />
      {events('Contributing events', evidence)}
      {events('Why operations failed', said)}
      {events(causes.at(-1)?.isCause ? 'Causes' : 'What led up to it', causes, age)}
      {events('Last change to the znode', failure.lastChange ? [failure.lastChange] : [])}
      {events('Failed commands and unread edits', failure.actions ?? [])}
      {events('Logged errors', failure.daemonErrors ?? [])}
      {events('Other faults', failure.faults ?? [])}
      {events('Events from your roles', failure.ownEvents ?? [])}
      {events('Recent edits', failure.suspects ?? [])}
      {events('Timeouts in a longer run', timeOuts)}
      {causes.length === 0 && events('Last events', failure.lastEvents.toReversed())}
      {log && (
        <>
          <h3>{t('Last warnings from {who}', { who: `${names.of(log.host)} ${log.process}` })}</h3>
          <pre class="detail">{log.lines.join('\n')}</pre>
        </>
      )}
      {state.length > 0 && (
        <details>
          <summary>{t('Cluster state')}</summary>
          <ul class="plain">
            {translate(failure.messages?.state ?? state.join('\n'))
              .split('\n')
              .map((line) => (
                <li key={line}>{names.inText(line)}</li>
              ))}
          </ul>
        </details>
      )}
      {replay && (
        <details>
          <summary>{t('Reproduce it on the command line')}</summary>
          <pre class="detail">{replay}</pre>
        </details>
      )}
    </section>
  );
}

/** Whether all causes happened before the first attempt of a repeated check. */
function isOld({ causes: [latest], looks }: Failure): boolean {
  return !!latest && !!looks && looks.times > 1 && latest.timeMs < looks.firstMs;
}
