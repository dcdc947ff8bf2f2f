/** All that is known of the selected row of a sequence diagram, without the cuts that its label needs. */

import { compact } from '../../../core/base/util/lists.ts';
import type { CallParty } from '../../../core/result/call-log.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { SourceLink } from '../source/source-link.tsx';
import type { CallEntry } from './entries.ts';
import type { DiagramRow } from './rows.ts';
import { describeValues, valuesOf } from './values.ts';
import {
  describeBundle,
  describeDuration,
  describeNote,
  describeOutcome,
  describeParties,
  describeParty,
  describeRequest,
  describeResult,
} from './wording.ts';

interface RowDetailsProps {
  readonly row: DiagramRow;
  /** Undefined if the row has no event whose causes could be shown. */
  readonly onCauses: (() => void) | undefined;
  onClose(): void;
}

export function RowDetails({ row, onCauses, onClose }: RowDetailsProps) {
  const names = useHostNames();
  const { entry } = row;

  return (
    <section class="row-details" aria-label={t('Selected row')}>
      <div>
        {entry.kind === 'call' ? (
          <CallDetails row={row} call={entry} />
        ) : (
          <p class="said">{describeNote(entry, names)}</p>
        )}
        <p>
          {entry.kind === 'call' && <Parties call={entry} />}
          {'on' in entry && <small>{describeParty(entry.on, names)}</small>}
          <small>{describeRepeats(row) || describeTimes(row)}</small>
          <SourceLink place={entry.place} />
          {onCauses && (
            <button type="button" class="link" onClick={onCauses}>
              {t('Why?')}
            </button>
          )}
        </p>
      </div>
      <button type="button" class="quiet" aria-label={t('Close')} onClick={onClose}>
        ×
      </button>
    </section>
  );
}

function CallDetails({ row, call }: { row: DiagramRow; call: CallEntry }) {
  const names = useHostNames();
  const args = describeValues(valuesOf(row, 'args'));
  const returned = describeValues(valuesOf(row, 'result'));
  const problems = call.members && describeResult(row, call, names);

  return (
    <p>
      <code>{describeRequest(call)}</code>
      {args && <span>{args}</span>}
      {returned && <span>⇒ {returned}</span>}
      {problems ? (
        <span class="outcome">{problems}</span>
      ) : (
        <span class={`outcome is-${call.outcome}`}>{describeOutcome(call)}</span>
      )}
    </p>
  );
}

function Parties({ call }: { call: CallEntry }) {
  const names = useHostNames();
  if (call.members) return <small>{describeParties(call, names)}</small>;
  const describe = (party: CallParty) => {
    const { pid, port } = party;
    const numbers = compact([pid && `pid ${pid}`, port && t('port {port}', { port })]).join(', ');
    return describeParty(party, names) + (numbers && ` (${numbers})`);
  };
  return <small>{`${describe(call.from)} → ${describe(call.to)}`}</small>;
}

function describeRepeats({ series, isFolded }: DiagramRow): string | undefined {
  if (!isFolded || !series) return undefined;
  return t('{count} times, {from} s to {to} s', {
    count: series.length,
    from: formatTimestamp(series[0]!.timeMs),
    to: formatTimestamp(series.at(-1)!.timeMs),
  });
}

function describeTimes({ entry }: DiagramRow): string {
  const time = formatTimestamp(entry.timeMs);
  if (entry.kind === 'call' && entry.members) return `${time} s, ${describeBundle(entry)}`;
  if (entry.kind !== 'call' || entry.endMs === undefined || entry.isNotification)
    return `${time} s`;
  return t('{time} s, took {duration}', {
    time,
    duration: describeDuration(entry.endMs - entry.startMs),
  });
}
