/** The summary of a passed run: caveats, notes about checks, takeovers and measures. */

import { programsOf } from '../../../core/result/caveats.ts';
import { IDLE } from '../../../core/result/note.ts';
import type { CaveatResult, ScenarioResult } from '../../../core/result/result.ts';
import { decidingWaivedNotes, readNotes } from '../../../core/result/stored-notes.ts';
import { describeCapped } from '../../../report/failure/capped.ts';
import { describeDecisiveSettings } from '../../../report/summary/decisive-settings.ts';
import { formatTimestamp, humanDuration } from '../../../report/text/units.ts';
import { t, translate, translateField, translateTerm } from '../language/language.ts';
import { listHosts, useHostNames } from '../parts/host-names.ts';
import { InlineMarkup } from '../parts/inline-markup.tsx';
import { SourceLink } from '../source/source-link.tsx';

/** More caveats than this are folded. */
const MAX_OPEN_CAVEATS = 3;

export function Summary({ result }: { result: ScenarioResult }) {
  const { skipped, expectedFailure } = result;
  const verdict = skipped === undefined ? 'All checks passed' : 'Skipped';

  return (
    <section class="summary" aria-label={t('Result')}>
      <h2>{t(result.interrupted ? 'Interrupted' : verdict)}</h2>
      {skipped && <p>{skipped}</p>}
      {expectedFailure && (
        <p>
          {t('It failed as expected: {why}.', {
            why: translateField(expectedFailure, 'message'),
          })}
        </p>
      )}
      <SettingNotes result={result} />
      <Caveats caveats={result.caveats ?? []} />
      {[...decidingWaivedNotes(result), ...readNotes(result)].map(
        (note) =>
          note.code !== IDLE &&
          note.at && (
            <p key={`${note.code} ${note.at.line}:${note.at.column}`}>
              <strong>{t(note.waiver ? 'Waived:' : 'Note:')}</strong> <code>{note.subject}</code>:{' '}
              <InlineMarkup
                text={`${translate(note.message)}. ${note.waiver?.because ?? translate(note.hint ?? '')}`}
              />{' '}
              <code>{note.code}</code> <SourceLink place={note.at} />
            </p>
          ),
      )}
      <Takeovers result={result} />
      <Metrics result={result} />
    </section>
  );
}

function Takeovers({ result }: { result: ScenarioResult }) {
  const { takeovers = [] } = result;
  const names = useHostNames();

  return (
    <>
      {takeovers.length > 0 && <h3>{t('Takeovers')}</h3>}
      <ul class="plain">
        {takeovers.map(({ of, before, after, fromMs, toMs }) => (
          <li key={`${of} ${fromMs}`}>
            {t('{of}: {before} to {after}, {time} without one', {
              of: translateTerm(of),
              before: names.of(before),
              after: names.of(after),
              time: humanDuration(toMs - fromMs),
            })}
          </li>
        ))}
      </ul>
    </>
  );
}

function Metrics({ result }: { result: ScenarioResult }) {
  const { measures, workloads } = result;
  const measured = [
    ...Object.entries(measures),
    ...workloads.flatMap(({ name, measures }) =>
      Object.entries(measures).map(([key, measure]) => [`${name}.${key}`, measure] as const),
    ),
  ].filter(([, { value }]) => value !== 0);

  return (
    <>
      {measured.length > 0 && <h3>{t('Metrics')}</h3>}
      <dl class="facts">
        {measured.map(([name, measure]) => (
          <>
            <dt>{translateTerm(name)}</dt>
            <dd>{translateField(measure, 'text')}</dd>
          </>
        ))}
      </dl>
    </>
  );
}

/** The notes about what a setting did to the run. */
export function SettingNotes({ result }: { result: ScenarioResult }) {
  const { capped = [] } = result;
  const notes = [...capped.map(describeCapped), ...describeDecisiveSettings(result)];
  const texts = notes.map((note) => translate(note));
  return (
    <>
      {texts.map((text) => (
        <p key={text}>
          <strong>{t('Note:')}</strong> <InlineMarkup text={text} />
        </p>
      ))}
    </>
  );
}

function Caveats({ caveats }: { caveats: readonly CaveatResult[] }) {
  const names = useHostNames();
  const notes = caveats.map((caveat) => (
    <p key={caveat.name}>
      <strong>{t('Note:')}</strong> {translateField(caveat, 'text')}{' '}
      <small>
        {t('{programs}, at {time} s', {
          programs: programsOf(caveat)
            .map(({ program, hosts }) =>
              t('{program} on {hosts}', { program, hosts: listHosts(hosts.toSorted(), names) }),
            )
            .join('; '),
          time: formatTimestamp(caveat.atMs),
        })}
      </small>
    </p>
  ));
  if (caveats.length <= MAX_OPEN_CAVEATS) return <>{notes}</>;

  return (
    <details>
      <summary>
        {t('{count} notes on how the real software may differ', { count: caveats.length })}
      </summary>
      {notes}
    </details>
  );
}
