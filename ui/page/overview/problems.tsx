/** Lists the errors in the files, each with its location. */

import type { Problem } from '../../../core/plugin/values/source.ts';
import { t, translateField } from '../language/language.ts';
import { InlineMarkup } from '../parts/inline-markup.tsx';

export function Problems({ problems }: { problems: readonly Problem[] }) {
  if (problems.length === 0) return null;

  return (
    <section class="problems" aria-labelledby="problems">
      <h2 id="problems">
        {t('Errors')} <small>{problems.length}</small>
      </h2>
      <ul>
        {problems.map((problem, index) => (
          <li key={index}>
            <code>
              {problem.at.file}:{problem.at.line}:{problem.at.column}
            </code>{' '}
            <InlineMarkup text={translateField(problem, 'message')} />
            {problem.hint && (
              <>
                {': '}
                <InlineMarkup text={translateField(problem, 'hint')} />
              </>
            )}{' '}
            <small>{problem.code}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
