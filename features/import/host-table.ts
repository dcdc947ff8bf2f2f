/** Formats the hosts of an import and their daemons as a table. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { ImportedCluster } from './imported.ts';

/** If more hosts than this have the same daemons, they share one row. */
const MAX_ALIKE = 4;

/** Returns the table's lines. A `?` marks each guessed host or daemon. */
export function formatHostTable({
  hosts,
  client,
}: Pick<ImportedCluster, 'hosts' | 'client'>): string[] {
  const marked = (name: string, isGuessed: boolean) => (isGuessed ? `${name}?` : name);
  const all = hosts.map(({ name, isGuessed, rack = '', daemons }) => {
    const roles = daemons.map(({ role, isGuessed }) => marked(role, isGuessed)).join(', ');
    const isClient = name === client && roles === '';
    return {
      host: marked(name, isGuessed && !isClient),
      rack,
      roles: isClient ? '(added for clients)' : roles || '(none)',
    };
  });
  const kinds = groupBy(all, ({ rack, roles }) => `${rack} ${roles}`);

  const kindOf = new Map(kinds.flatMap((alike) => alike.map((row) => [row, alike] as const)));
  const rows = all.flatMap((row) => {
    const alike = kindOf.get(row)!;
    if (alike.length <= MAX_ALIKE) return [row];
    return alike[0] === row ? [{ ...row, host: `${row.host} and ${alike.length - 1} more` }] : [];
  });
  const table = [{ host: 'host', rack: 'rack', roles: 'daemons' }, ...rows];

  const columns = rows.some(({ rack }) => rack !== '')
    ? (['host', 'rack'] as const)
    : (['host'] as const);
  const widths = columns.map((column) => Math.max(...table.map((row) => row[column].length)));
  const lines = table.map((row) =>
    [...columns.map((column, at) => row[column].padEnd(widths[at]!)), row.roles].join('  '),
  );
  return lines.some((line) => line.includes('?')) ? [...lines, '? marks a guess'] : lines;
}
