/** Commands that take RegionServers out of service for maintenance, and back. */

import { argumentError, isTrue } from '../arguments.ts';
import type { CommandGroup } from '../command.ts';
import {
  inspect,
  isList,
  rubyClassName,
  rubyToString,
  toBytes,
  type Value,
} from '../ruby/values.ts';
import { serversNamed } from './server-names.ts';

export const decommission: CommandGroup = {
  decommission_regionservers: {
    takes: [1, 2],
    about:
      'Give no more regions to these RegionServers, named by host, or by host and port. With true as\nsecond parameter, their regions move away.',
    examples: [
      "decommission_regionservers 'm3', true",
      "decommission_regionservers ['m2', 'm3,16020']",
    ],
    async run(shell, given, offload?: Value) {
      if (!isList(given) && typeof given !== 'string') throw wrongType(given, 'Array/String');
      const names = isList(given) ? given : [given];
      const serverNames = await serversNamed(shell, names);
      if (serverNames.length === 0) {
        const which = names.map(rubyToString).join(',');
        throw argumentError(`Could not find any server(s) with specified name(s): ${which}`);
      }
      const params = { serverNames, offload: isTrue(offload) };
      await shell.ask((master) => master.decommissionRegionServers(params));
    },
  },
  recommission_regionserver: {
    takes: [1, 2],
    about: 'Let a decommissioned RegionServer have regions again, and give it these.',
    examples: [
      "recommission_regionserver 'm3'",
      "recommission_regionserver 'm3', ['ENCODED_REGIONNAME']",
    ],
    async run(shell, server, regions?: Value) {
      if (typeof server !== 'string') throw wrongType(server, 'String');
      if (regions !== undefined && !isList(regions)) throw wrongType(regions, 'Array');
      const [serverName] = await serversNamed(shell, [server]);
      if (serverName === undefined) {
        throw argumentError(`Could not find server with name ${rubyToString(server)}`);
      }
      const names = isList(regions) ? regions.map(toBytes) : [];
      await shell.ask((master) => master.recommissionRegionServer({ serverName, regions: names }));
    },
  },
  list_decommissioned_regionservers: {
    about: 'List the decommissioned RegionServers.',
    examples: ['list_decommissioned_regionservers'],
    async run(shell) {
      shell.console.header('DECOMMISSIONED REGION SERVERS');
      const names = await shell.ask((master) => master.listDecommissionedRegionServers({}));
      for (const name of names) shell.console.header(name);
      shell.console.footer(names.length);
    },
  },
};

function wrongType(value: Value, wanted: string): Error {
  return argumentError(`${rubyClassName(value)} of ${inspect(value)} is not of ${wanted} type`);
}
