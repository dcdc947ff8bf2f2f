/** Shows who waited how long, and which time-outs the time went to. */

import type { OutageResult } from '../../../core/result/outage.ts';
import { outageRemainder } from '../../../report/failure/outage.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';

export function OutageList({ outage }: { readonly outage: OutageResult }) {
  const { workload, subject, fromMs, toMs, isOpen, spent } = outage;
  const facts = { subject: useHostNames().inText(subject), time: humanDuration(toMs - fromMs) };
  const rest = outageRemainder(outage);

  return (
    <>
      <h3>{t('Outage of {workload}', { workload })}</h3>
      <p>
        {t(
          isOpen ? '{subject} has waited {time} and is still waiting' : '{subject} waited {time}',
          facts,
        )}
      </p>
      <ul class="plain">
        {spent.map(({ ms, what, key, limitMs }) => (
          <li key={`${what} ${key} ${limitMs}`}>
            <b>{humanDuration(ms)}</b> {what} {key && <code>{key}</code>}{' '}
            {limitMs > 0 && <small>({humanDuration(limitMs)})</small>}
          </li>
        ))}
        {rest && (
          <li>
            <b>{humanDuration(rest.ms)}</b> {t('retry delays and processing time')}
          </li>
        )}
      </ul>
    </>
  );
}
