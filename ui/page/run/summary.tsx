/** What a run that held measured. */

import { caveatText } from '../../../core/report/outcome.ts';
import { duration } from '../../../core/report/units.ts';
import type { ScenarioResult } from '../../../core/scenario/result.ts';

export function Summary({ result }: { result: ScenarioResult }) {
  const { measures, workloads, takeovers = [], skipped, brokeAsTold } = result;
  const measured = [
    ...Object.entries(measures),
    ...workloads.flatMap(({ name, measures }) =>
      Object.entries(measures).map(([measure, one]) => [`${name}.${measure}`, one] as const),
    ),
  ].filter(([, { value }]) => value !== 0);
  return (
    <section class="summary" aria-label="Result">
      <h2>{skipped === undefined ? 'Everything held' : 'Skipped'}</h2>
      {skipped && <p>{skipped}</p>}
      {brokeAsTold && <p>It failed as the scenario requires: {brokeAsTold.message}.</p>}
      {result.caveats?.map((caveat) => (
        <p key={caveat.name}>
          <strong>Note:</strong> {caveatText(caveat)}
        </p>
      ))}
      {takeovers.length > 0 && <h3>Takeovers</h3>}
      <ul class="plain">
        {takeovers.map(({ of, before, after, fromMs, toMs }) => (
          <li key={`${of} ${fromMs}`}>
            {of}: {before} to {after}, {duration(toMs - fromMs)} without one
          </li>
        ))}
      </ul>
      {measured.length > 0 && <h3>Measures</h3>}
      <dl class="facts">
        {measured.map(([name, { text }]) => (
          <>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </>
        ))}
      </dl>
    </section>
  );
}
