/** Errors in the files, with their places. */

import type { Problem } from '../../../core/plugin/source.ts';
import { t, told } from '../language/language.ts';
import { Marked } from '../parts/marked.tsx';

/** Defects in the code of a plugin are for its author, and have no translation. */
function toldUnlessOfPlugin(code: string, text: string): string {
  return code.startsWith('plugin/') ? text : told(text);
}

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
            <Marked text={toldUnlessOfPlugin(code, message)} />
            {hint && (
              <>
                {': '}
                <Marked text={toldUnlessOfPlugin(code, hint)} />
              </>
            )}{' '}
            <small>{code}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}
