/** The warnings of an interactive session: an internal error, steps that cannot be stored, or the end of the run. */

import { t, translate, translateField } from '../language/language.ts';
import { useStore } from '../parts/hooks.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import type { LabSession } from './session.ts';

export function Notices({ session }: { session: LabSession }) {
  const problem = useStore(session.problem);
  const isKept = useStore(session.isSaved);
  const result = useStore(session.result);

  return (
    <>
      {problem && <p class="note bad">{translate(problem)}</p>}
      {!isKept && (
        <p class="note bad">
          {t('This browser cannot store your steps. Save them to a file before you leave.')}
        </p>
      )}
      {result && (
        <section class="note" role="status">
          <h2>{t('The run has ended')}</h2>
          {result.failure && <Paragraph text={translateField(result.failure, 'message')} />}
          <p>{t('Use Undo to return to the previous step.')}</p>
        </section>
      )}
    </>
  );
}
