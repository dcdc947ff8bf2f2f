/** Shows the expected and the actual value of a failure, as two fields or as a line diff. */

import type { Failure } from '../../../core/result/failure.ts';
import { seenField } from '../../../report/failure/model/check.ts';
import { lineDiff } from '../../../report/text/line-diff.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t, translateField } from '../language/language.ts';

const MARKS = { both: '  ', expected: '- ', actual: '+ ' } as const;

type Compared = Pick<
  Failure,
  'expected' | 'actual' | 'nearest' | 'matched' | 'comparable' | 'looks' | 'messages'
>;

export function Comparison({ failure }: { failure: Compared }) {
  const { expected, actual, comparable, looks } = failure;
  if (comparable && expected?.includes('\n') && actual?.includes('\n')) {
    return (
      <>
        <p class="legend">{t('- expected, + last seen')}</p>
        <pre class="diff">
          {lineDiff(expected, actual).map(({ side, text }, at) => (
            <span key={at} class={side}>
              {MARKS[side]}
              {text}
              {'\n'}
            </span>
          ))}
        </pre>
      </>
    );
  }

  return (
    <dl class="facts">
      {expected !== undefined && (
        <Value name={t('expected')} text={translateField(failure, 'expected')} />
      )}
      {actual !== undefined && (
        <Value name={t('last seen')} text={translateField(failure, seenField(failure))} />
      )}
      {looks && looks.times > 1 && (
        <>
          <dt>{t('checked')}</dt>
          <dd>
            {t('{count} times, {from} s to {to} s', {
              count: looks.times,
              from: formatTimestamp(looks.firstMs),
              to: formatTimestamp(looks.lastMs),
            })}
            , {t(looks.same ? 'always with the same result' : 'with varying results')}
          </dd>
        </>
      )}
    </dl>
  );
}

function Value({ name, text }: { name: string; text: string }) {
  return (
    <>
      <dt>{name}</dt>
      <dd>
        <code>{text === '' ? t('(nothing)') : text}</code>
      </dd>
    </>
  );
}
