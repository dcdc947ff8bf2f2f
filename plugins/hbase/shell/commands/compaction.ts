/** Commands for the compactions of tables and servers. `compact` and `major_compact` are in regions.ts. */

import { isTrue, tableName } from '../arguments.ts';
import { ANY_NUMBER, type CommandGroup } from '../command.ts';
import type { Value } from '../ruby/values.ts';
import { serversNamed } from './server-names.ts';

export const compaction: CommandGroup = {
  compaction_state: {
    takes: [1, 1],
    about: 'Tell whether a table is being compacted: NONE, MINOR, MAJOR or MAJOR_AND_MINOR.',
    examples: ["compaction_state 't1'"],
    async run(shell, table) {
      const name = tableName(table);
      const admin = await shell.admin();
      await admin.requireTable(name);
      const states = new Set<string>();
      for (const { region, serverName } of await admin.regions(name)) {
        const server = shell.connection.servers.admin(serverName);
        states.add(await server.getCompactionState({ regionName: region.regionName }));
      }
      states.delete('NONE');
      const state = states.size > 1 ? 'MAJOR_AND_MINOR' : ([...states][0] ?? 'NONE');
      shell.console.row(state);
      return state;
    },
  },
  compaction_switch: {
    takes: [1, ANY_NUMBER],
    about: 'Turn compactions on or off, on all RegionServers or on these, until they start again.',
    examples: ['compaction_switch false', "compaction_switch true, 'm1,16020,1700000000000'"],
    async run(shell, value, ...servers) {
      const enabled = isTrue(value);
      const { liveServers } = await shell.clusterStatus();
      const all = liveServers.map(({ serverName }) => serverName);
      const names = servers.length > 0 ? await serversNamed(shell, servers) : all;
      shell.console.line("['SERVER'  'PREV_STATE']");
      for (const name of names) {
        const was = await shell.connection.servers.admin(name).compactionSwitch({ enabled });
        shell.console.row(name, String(was));
      }
      shell.console.footer(names.length);
    },
  },
  compact_rs: {
    takes: [1, 2],
    about: 'Compact all regions of a RegionServer; with true as second parameter, all their files.',
    examples: ["compact_rs 'm1,16020,1700000000000'", "compact_rs 'm1,16020,1700000000000', true"],
    async run(shell, server, major?: Value) {
      for (const name of await serversNamed(shell, [server])) {
        const admin = shell.connection.servers.admin(name);
        for (const regionName of await admin.getOnlineRegion({})) {
          await admin.compactRegion({ regionName, major: isTrue(major) });
        }
      }
    },
  },
};
