/** Shows what `run --why` has found, or else offers its command. */

import { english } from '../../../core/base/errors/message.ts';
import type { Failure } from '../../../core/result/failure.ts';
import { experimentParts } from '../../../report/failure/experiment.ts';
import { t, translate } from '../language/language.ts';

export function ExperimentResult({ failure }: { readonly failure: Failure }) {
  return (
    <>
      {experimentParts(failure).map(({ label, lines, notes }) => (
        <div class="experiment" key={english(label)}>
          <h3>{translate(label)}</h3>
          <ul class="plain">
            {lines.map(({ text, place }) => (
              <li key={`${english(place)} ${text}`}>
                <code>{text}</code> <small>{translate(place)}</small>
              </li>
            ))}
            {notes.map((note) => (
              <li key={english(note)}>{translate(note)}</li>
            ))}
          </ul>
        </div>
      ))}
      {failure.whyCommand && (
        <details>
          <summary>{t('Find the steps and properties that cause it')}</summary>
          <pre class="detail">{failure.whyCommand}</pre>
        </details>
      )}
    </>
  );
}
