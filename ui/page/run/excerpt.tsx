/** The lines of a file around a failure, with the failed part marked. */

import type { Span } from '../../../core/plugin/values/source.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { SourceLink } from '../source/source-link.tsx';

interface ExcerptProps {
  readonly text: string;
  readonly at: Span;
  readonly remark?: string | undefined;
}

const CONTEXT_LINES = 2;

export function Excerpt({ text, at, remark }: ExcerptProps) {
  const lines = text.split(/\r?\n/);
  if (at.line < 1 || at.line > lines.length) return null;

  const first = Math.max(1, at.line - CONTEXT_LINES);
  return (
    <figure class="excerpt">
      <figcaption>
        <SourceLink place={at} />
      </figcaption>
      <pre>
        {lines.slice(first - 1, at.line + CONTEXT_LINES).map((line, offset) => (
          <Line key={offset} line={line} number={first + offset} at={at} />
        ))}
      </pre>
      <Paragraph text={remark} />
    </figure>
  );
}

function Line({ line, number, at }: { line: string; number: number; at: Span }) {
  const isMarked = number === at.line;
  const start = at.column - 1;

  return (
    <span class={isMarked ? 'meant' : undefined}>
      <i>{String(number).padStart(4)} </i>
      {isMarked ? (
        <>
          {line.slice(0, start)}
          <mark>{line.slice(start, start + at.length)}</mark>
          {line.slice(start + at.length)}
        </>
      ) : (
        line
      )}
      {'\n'}
    </span>
  );
}
