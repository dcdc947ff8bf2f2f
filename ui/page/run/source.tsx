/** Shows the scenario file and the files that it refers to, with the current step highlighted. */

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { StepResult } from '../../../core/scenario/result.ts';
import { t } from '../language/language.ts';
import { collectReferencedFiles } from '../scenario-link.ts';

interface SourceProps {
  readonly file: string;
  readonly files: Readonly<Record<string, string>>;
  readonly step: StepResult | undefined;
}

export function Source({ file, files, step }: SourceProps) {
  const named = useMemo(() => collectReferencedFiles(file, files), [file, files]);
  const [chosen, setChosen] = useState(file);
  const frame = useRef<HTMLPreElement>(null);
  const line = step?.file === chosen ? step.line : undefined;
  useLayoutEffect(() => {
    const { current } = frame;
    const meant = current?.querySelector<HTMLElement>('[aria-current]');
    // Uses `scrollTo`, because `scrollIntoView` would scroll the whole page in the narrow layout.
    current?.scrollTo({ top: meant ? meant.offsetTop - current.clientHeight / 3 : 0 });
  }, [line, chosen]);
  const text = named[chosen];
  if (text === undefined) return <p class="empty">{t('This page does not have the file.')}</p>;
  return (
    <div class="source">
      <select
        aria-label={t('File')}
        value={chosen}
        onChange={({ currentTarget }) => setChosen(currentTarget.value)}
      >
        {Object.keys(named).map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard */}
      <pre ref={frame} tabIndex={0}>
        {text
          .trimEnd()
          .split(/\r?\n/)
          .map((part, at) => (
            <span
              key={at}
              class={/^\s*#/.test(part) ? 'comment' : undefined}
              aria-current={at + 1 === line ? 'step' : undefined}
            >
              {`${part}\n`}
            </span>
          ))}
      </pre>
    </div>
  );
}
