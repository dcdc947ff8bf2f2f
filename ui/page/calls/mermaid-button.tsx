/** Copies the rows of a sequence diagram as Mermaid. Of a long diagram, it copies those around the view. */

import { useEffect, useState } from 'preact/hooks';
import { t } from '../language/language.ts';
import { copyToClipboard } from '../parts/copy.ts';
import { useHostNames } from '../parts/host-names.ts';
import type { Lifeline } from './lifelines.ts';
import { MAX_MERMAID_ROWS, toMermaid } from './mermaid.ts';
import type { DiagramRow } from './rows.ts';

interface MermaidButtonProps {
  readonly rows: readonly DiagramRow[];
  readonly lifelines: readonly Lifeline[];
  /** The index of the row in the middle of the view. */
  middle(): number;
}

const NOTICE_MS = 4_000;

export function MermaidButton({ rows, lifelines, middle }: MermaidButtonProps) {
  const names = useHostNames();
  const [notice, setNotice] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setNotice(undefined), NOTICE_MS);
    return () => clearTimeout(timer);
  }, [notice]);

  const copy = async () => {
    const first = Math.max(
      0,
      Math.min(middle() - MAX_MERMAID_ROWS / 2, rows.length - MAX_MERMAID_ROWS),
    );
    const copied = rows.slice(first, first + MAX_MERMAID_ROWS);
    await copyToClipboard(toMermaid(copied, lifelines, names));

    const counts = { count: copied.length, all: rows.length };
    setNotice(
      copied.length < rows.length ? t('Copied {count} of {all} rows', counts) : t('Copied'),
    );
  };

  return (
    <button
      type="button"
      class="mermaid"
      aria-live="polite"
      onClick={() => copy().catch(() => setNotice(t('The browser did not allow copying')))}
    >
      {notice ?? t('Copy as Mermaid')}
    </button>
  );
}
