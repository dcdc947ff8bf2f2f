/** Errors in the files, with their places. */

import type { Problem } from '../../../core/plugin/source.ts';
import { t, told } from '../language/language.ts';
import { Marked } from '../parts/marked.tsx';

export function Problems({ problems }: { problems: readonly Problem[] }) {
  if (problems.length === 0) return null;
  return (
    <section class="problems" aria-labelledby="problems">
      <h2 id="problems">
        {t('Errors')} <small>{problems.length}</small>
      </h2>
      <ul>
        {problems.map(({ code, message, hint, at }, index) => (
          <li key={index}>
            <code>
              {at.file}:{at.line}:{at.column}
            </code>{' '}
            <Marked text={told(message)} />
            {hint && (
              <>
                {': '}
                <Marked text={told(hint)} />
              </>
            )}{' '}
            <small>{code}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
