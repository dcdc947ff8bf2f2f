/** Lists a chain of causes, nearest first. Clicking an event selects its time. */

import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { describeRepeats } from '../../../report/failure/repeats.ts';
import { t, translate, translateField } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { Timestamp } from '../real/timestamp.tsx';
import { SourceLink } from '../source/source-link.tsx';

interface CauseListProps {
  readonly links: readonly CauseLink[];
  onMoment(timeMs: number): void;
}

export function CauseList({ links, onMoment }: CauseListProps) {
  const names = useHostNames();
  return (
    <ol class="causes">
      {links.map((link, at) => (
        <li key={at}>
          {!!link.between && (
            <p class="between">{t('events in between: {count}', { count: link.between })}</p>
          )}
          <button type="button" onClick={() => onMoment(link.timeMs)}>
            <Timestamp atMs={link.timeMs} />
            <span>
              <b>{names.of(link.host)}</b> {link.process}{' '}
              {names.inText(translateField(link, 'sentence'))}
              {!!link.times && link.times > 1 && <small>{translate(describeRepeats(link))}</small>}
              {link.isInferred && <small>{t('(inferred)')}</small>}
              {link.key && <code>{link.key}</code>}
            </span>
          </button>
          <SourceLink place={link.place} />
        </li>
      ))}
    </ol>
  );
}

/** The causes of the event that the user has selected. */
export function SelectedCauses({ onClose, ...list }: CauseListProps & { onClose(): void }) {
  return (
    <section class="chosen" aria-live="polite">
      <h2>
        {t('Why?')}
        <button type="button" class="quiet" aria-label={t('Close')} onClick={onClose}>
          ×
        </button>
      </h2>
      <CauseList {...list} />
    </section>
  );
}
