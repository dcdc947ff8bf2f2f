/** The `master-status` web page, which lists RegionServers and tables under the same headings as in HBase. */

import { javaDate } from '../../../core/stdlib/java/index.ts';
import { escapeMarkup, htmlTable, tableRows } from '../../hadoop-common/api.ts';
import { HBASE_VERSION } from '../conf/places.ts';
import { serverAddress } from '../protocols/names.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import type { HMaster } from './master.ts';

type Row = readonly (string | number)[];

export function statusPage(master: HMaster): string {
  const { server, times } = master;
  const isActive = times.active > 0;
  const attributes = tableRows([
    ['HBase Version', HBASE_VERSION],
    ['ZooKeeper Quorum', quorumOf(server.conf)],
    ['HMaster Start Time', startOf(server.serverName)],
    ...(isActive ? [['HMaster Active Time', javaDate(times.active)] as const] : []),
  ]);

  return [
    `<h1>${isActive ? 'Master' : 'Backup Master'} <small>${server.sys.host.name}</small></h1>\n`,
    ...(isActive ? cluster(master) : []),
    htmlTable('Software Attributes', attributes),
  ].join('');
}

function cluster({ servers, assignment: { states } }: HMaster): string[] {
  const live = servers.online().map((name) => [name, startOf(name), states.on(name).length]);
  const names = [...new Set(states.all().map(({ info }) => info.tableName))].sort();
  const tables = names.map((name) => {
    const regions = states.ofTable(name);
    const open = regions.filter(({ state }) => state === 'OPEN').length;
    return [name, open, regions.length - open];
  });

  const moving = states
    .inTransition()
    .map(({ info, state, server = '' }) => [info.encodedName, info.tableName, state, server]);
  const dead = servers.dead.map((name) => [name]);

  return [
    ...(moving.length > 0
      ? [grid('Regions in Transition', ['Region', 'Table', 'State', 'Server'], moving)]
      : []),
    grid('Region Servers', ['ServerName', 'Start time', 'Num. Regions'], live),
    ...(dead.length > 0 ? [grid('Dead Region Servers', ['ServerName'], dead)] : []),
    grid('Tables', ['Name', 'OPEN', 'Other'], tables),
  ];
}

function startOf(serverName: string): string {
  return javaDate(serverAddress(serverName).startCode);
}

function grid(title: string, heads: Row, rows: readonly Row[]): string {
  const line = (tag: string, cells: Row) =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeMarkup(String(cell))}</${tag}>`).join('')}</tr>\n`;
  return htmlTable(title, line('th', heads) + rows.map((row) => line('td', row)).join(''));
}
