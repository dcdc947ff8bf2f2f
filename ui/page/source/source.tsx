/** Shows a scenario's files and the user's plugins, at the selected line or else at the current step. */

import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { SourceLine } from '../../../core/simulator/host/system.ts';
import { t } from '../language/language.ts';
import { HighlightedLine } from './highlight.tsx';
import { SourceViewerContext } from './source-link.tsx';

interface SourceProps {
  /** The first is shown until another is chosen. */
  readonly files: Readonly<Record<string, string>>;
  readonly step?: SourceLine | undefined;
}

export function Source({ files, step }: SourceProps) {
  const selected = useContext(SourceViewerContext)?.line;
  const [shownFile, setShownFile] = useState(selected?.file ?? Object.keys(files)[0] ?? '');
  useLayoutEffect(() => {
    if (selected) setShownFile(selected.file);
  }, [selected]);

  const frame = useRef<HTMLPreElement>(null);
  const line = [selected, step].find((place) => place?.file === shownFile)?.line;
  useLayoutEffect(() => {
    const { current } = frame;
    const currentLine = current?.querySelector<HTMLElement>('[aria-current]');
    // Uses `scrollTo`, because `scrollIntoView` would scroll the whole page in the narrow layout.
    current?.scrollTo({
      top: currentLine ? currentLine.offsetTop - current.clientHeight / 2.5 : 0,
    });
  }, [line, shownFile, selected]);

  const text = files[shownFile];
  const lines = useMemo(() => {
    const isScript = /\.[cm]?[jt]s$/.test(shownFile);
    const parts = text?.trimEnd().split(/\r?\n/);
    return parts?.map((part, at) => <HighlightedLine key={at} text={part} isScript={isScript} />);
  }, [text, shownFile]);
  if (!lines) return <p class="empty">{t('This page does not include the file.')}</p>;

  return (
    <div class="source">
      <select
        aria-label={t('File')}
        value={shownFile}
        onChange={({ currentTarget }) => setShownFile(currentTarget.value)}
      >
        {Object.keys(files).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard */}
      <pre ref={frame} tabIndex={0}>
        {lines.map((content, at) => (
          <span key={at} aria-current={at + 1 === line ? 'step' : undefined}>
            {content}
            {'\n'}
          </span>
        ))}
      </pre>
    </div>
  );
}
