/** Lists the acknowledged values that a workload has lost, each with the faults at the time. */

import type { LostValue } from '../../../core/result/history-result.ts';
import { t } from '../language/language.ts';
import { TableHead } from '../parts/table-head.tsx';
import { Timestamp } from '../real/timestamp.tsx';

export function LostValues({ lost }: { lost: readonly LostValue[] }) {
  if (lost.length === 0) return null;
  const titles = [
    t('lost value'),
    t('acknowledged at'),
    t('acknowledged by'),
    t('missing on'),
    t('faults at that time'),
  ];

  return (
    <table class="records">
      <TableHead titles={titles} />
      <tbody>
        {lost.map(({ key, value, acknowledgedMs, server, missingOn, faults }, at) => (
          <tr key={at}>
            <td>
              {key !== undefined && `${JSON.stringify(key)}: `}
              {JSON.stringify(value)}
            </td>
            <td>
              <Timestamp atMs={acknowledgedMs} />
            </td>
            <td>{server}</td>
            <td>{missingOn.join(', ')}</td>
            <td>{faults.join('; ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
