/** The Commands tab: the command lines of a run's real processes, members first. */

import type { RealCommand } from '../../../core/result/result.ts';
import { t } from '../language/language.ts';
import { TableHead } from '../parts/table-head.tsx';
import { Timestamp } from './timestamp.tsx';

export function CommandsPanel({ commands }: { commands: readonly RealCommand[] }) {
  const membersFirst = commands.toSorted((a, b) => Number(b.isMember) - Number(a.isMember));

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard
    <div class="real-commands" tabIndex={0}>
      <table class="records">
        <caption>
          {t('The command of each member, and the first few commands of each client.')}
        </caption>
        <TableHead titles={[t('started at'), t('process'), t('command line')]} />
        <tbody>
          {membersFirst.map(({ atMs, program, host, address, command }, at) => (
            <tr key={at}>
              <td>
                <Timestamp atMs={atMs} />
              </td>
              <td>{t('{program} on {hosts}', { program, hosts: `${host} (${address})` })}</td>
              <td>
                <code>{command}</code>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
