/** Lists what each fault did to the real processes. A fault's title may name only a selector, such as `any leader`. */

import { t } from '../language/language.ts';
import { TableHead } from '../parts/table-head.tsx';
import { useRealProcesses } from './real-run.ts';
import { Timestamp } from './timestamp.tsx';

export function FaultTable() {
  const faults = useRealProcesses()?.faults ?? [];
  if (faults.length === 0) return null;

  return (
    <table class="records">
      <TableHead titles={[t('fault began'), t('fault ended'), t('effect')]} />
      <tbody>
        {faults.map(({ startMs, endMs, effect }, at) => (
          <tr key={at}>
            <td>
              <Timestamp atMs={startMs} />
            </td>
            <td>{endMs !== undefined && <Timestamp atMs={endMs} />}</td>
            <td lang="en">{effect}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
