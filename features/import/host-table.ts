/** Formats the hosts of an import and their daemons as a table. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { ImportedCluster, ImportedHost } from './imported.ts';

/** If more hosts than this have the same daemons, they share one row. */
const MAX_ALIKE = 4;

interface Row {
  readonly host: string;
  readonly rack: string;
  readonly roles: string;
}

const HEADER: Row = { host: 'host', rack: 'rack', roles: 'daemons' };

/** Returns the table's lines. A `?` marks each guessed host or daemon. */
export function formatHostTable({
  hosts,
  client,
}: Pick<ImportedCluster, 'hosts' | 'client'>): string[] {
  const rows = hosts.map((host) => rowOf(host, client));
  const lines = formatRows(mergeAlikeRows(rows));

  const hasGuess = lines.some((line) => line.includes('?'));
  return hasGuess ? [...lines, '? marks a guess'] : lines;
}

function rowOf({ name, isGuessed, rack = '', daemons }: ImportedHost, client: string): Row {
  const roles = daemons.map((daemon) => markGuess(daemon.role, daemon.isGuessed)).join(', ');
  if (name === client && roles === '') return { host: name, rack, roles: '(added for clients)' };
  return { host: markGuess(name, isGuessed), rack, roles: roles || '(none)' };
}

function markGuess(name: string, isGuessed: boolean): string {
  return isGuessed ? `${name}?` : name;
}

/** A merged row takes the position of its first host. */
function mergeAlikeRows(rows: readonly Row[]): Row[] {
  const groups = groupBy(rows, ({ rack, roles }) => `${rack} ${roles}`);
  const groupOfRow = new Map(groups.flatMap((group) => group.map((row) => [row, group] as const)));

  return rows.flatMap((row) => {
    const group = groupOfRow.get(row)!;
    if (group.length <= MAX_ALIKE) return row;
    if (row !== group[0]) return [];
    return { ...row, host: `${row.host} and ${group.length - 1} more` };
  });
}

function formatRows(rows: readonly Row[]): string[] {
  const table = [HEADER, ...rows];
  const hasRacks = rows.some(({ rack }) => rack !== '');
  const hostWidth = Math.max(...table.map(({ host }) => host.length));
  const rackWidth = Math.max(...table.map(({ rack }) => rack.length));

  return table.map(({ host, rack, roles }) => {
    const rackCell = hasRacks ? [rack.padEnd(rackWidth)] : [];
    return [host.padEnd(hostWidth), ...rackCell, roles].join('  ');
  });
}
