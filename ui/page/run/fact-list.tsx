/** Lists the facts of one section of a failure report. Clicking a fact selects its time or its call. */

import type { LoggedCall } from '../../../core/result/call-log.ts';
import type { ReportFact } from '../../../report/failure/model/fact.ts';
import { t, translate } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { InlineMarkup } from '../parts/inline-markup.tsx';
import { Timestamp } from '../real/timestamp.tsx';
import { SourceLink } from '../source/source-link.tsx';

export interface FactActions {
  onMoment(timeMs: number): void;
  onCall(call: LoggedCall): void;
}

export function FactList({ facts, ...actions }: FactActions & { facts: readonly ReportFact[] }) {
  if (facts.length === 0) return null;
  return (
    <ol class="causes">
      {facts.map((fact, at) => (
        <li key={at} class={`fact is-${fact.kind}${fact.isDetail ? ' is-detail' : ''}`}>
          <Fact fact={fact} {...actions} />
          <SourceLink place={fact.place} />
          <FactList facts={fact.effects ?? []} {...actions} />
        </li>
      ))}
    </ol>
  );
}

function Fact({ fact, onMoment, onCall }: FactActions & { fact: ReportFact }) {
  const { kind, note, call, atMs = call?.startMs } = fact;
  const names = useHostNames();
  const translated = translate(fact.text);
  if (kind === 'log' || kind === 'stack') return <pre class="detail">{translated}</pre>;

  // Keep full host names in errors and warnings, which may be about the name itself.
  const text = kind === 'error' || kind === 'warning' ? translated : names.inText(translated);
  if (kind === 'state') {
    return (
      <details>
        <summary>{t('Cluster state')}</summary>
        <span>{text}</span>
      </details>
    );
  }

  const content = (
    <span>
      {kind === 'fix' || kind === 'warning' ? <InlineMarkup text={text} /> : text}{' '}
      {note && <small>{translate(note)}</small>}
    </span>
  );
  if (atMs === undefined) return <p>{content}</p>;

  return (
    <button
      type="button"
      title={call && t('Show it in the Calls view')}
      onClick={() => (call ? onCall(call) : onMoment(atMs))}
    >
      <Timestamp atMs={atMs} />
      {content}
    </button>
  );
}
