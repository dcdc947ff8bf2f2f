/** Lists what the user's plugins wrote to `console`, around the selected time. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t, translateField } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { BusyIndicator } from '../parts/progress.tsx';
import { SourceLink } from '../source/source-link.tsx';
import { countUntil } from './sorted.ts';
import type { LoadedCalls } from './use-calls.ts';

interface ConsolePanelProps {
  readonly loaded: LoadedCalls;
  readonly momentMs: number;
  onMoment(timeMs: number): void;
}

/** The list has the block of entries with the selected time, and the blocks before and after it. */
const BLOCK_ENTRIES = 100;

export function ConsolePanel({ loaded: { calls, error }, momentMs, onMoment }: ConsolePanelProps) {
  const names = useHostNames();
  const list = useRef<HTMLOListElement>(null);
  const entries = calls?.log.console ?? [];
  const current = countUntil(entries, momentMs, ({ timeMs }) => timeMs) - 1;
  useLayoutEffect(() => {
    const frame = list.current;
    const line = frame?.querySelector<HTMLElement>('[aria-current]');
    if (!frame || !line) return;
    const bottom = line.offsetTop + line.offsetHeight - frame.clientHeight;
    frame.scrollTop = Math.min(line.offsetTop, Math.max(frame.scrollTop, bottom));
  }, [current, calls]);

  if (error) {
    const why = translateField(error, 'message');
    return <Paragraph class="empty" text={t('The run cannot be replayed here: {why}', { why })} />;
  }
  if (!calls) return <BusyIndicator title={t('Collecting the calls …')} />;
  if (entries.length === 0)
    return <Paragraph class="empty" text={t('No plugin has called `console.log`.')} />;

  const firstShown = Math.max(0, (Math.floor(current / BLOCK_ENTRIES) - 1) * BLOCK_ENTRIES);
  const shown = entries.slice(firstShown, firstShown + 3 * BLOCK_ENTRIES);

  const linkToHiddenEntry = (index: number) =>
    entries[index] && (
      <li>
        <button type="button" class="link" onClick={() => onMoment(entries[index]!.timeMs)}>
          {t(index < firstShown ? 'Earlier output' : 'Later output')}
        </button>
      </li>
    );

  return (
    <ol class="console" ref={list} aria-label={t('Console')}>
      {linkToHiddenEntry(firstShown - 1)}
      {shown.map(({ timeMs, host, role, level, text, place }, at) => (
        <li
          key={firstShown + at}
          class={`is-${level} ${timeMs > momentMs ? 'later' : ''}`}
          aria-current={firstShown + at === current ? 'time' : undefined}
        >
          <button type="button" class="quiet" onClick={() => onMoment(timeMs)}>
            <time>{formatTimestamp(timeMs)}</time>
          </button>
          <code class="at-host">{names.of(host)}</code>
          <small>{role}</small>
          <samp>{text}</samp>
          <SourceLink place={place} />
        </li>
      ))}
      {linkToHiddenEntry(firstShown + shown.length)}
    </ol>
  );
}
