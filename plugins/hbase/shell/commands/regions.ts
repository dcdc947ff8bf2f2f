/** Commands that change regions: flush, compact, split, merge, move, assign, unassign. */

import { msg } from '../../../../core/plugin/internal.ts';
import { JAVA, JavaException, type Remote } from '../../../hadoop-common/api.ts';
import type { RegionLocation } from '../../client/region-locations.ts';
import type { AdminService } from '../../protocols/admin-service.ts';
import type { Bytes } from '../../protocols/bytes.ts';
import { containsRow } from '../../protocols/names.ts';
import { argumentError, bytesArgument, tableName } from '../arguments.ts';
import { ANY_NUMBER, type CommandGroup, type Shell } from '../command.ts';
import { inspect, rubyToString, toBytes, type Value } from '../ruby/values.ts';

export const regions: CommandGroup = {
  flush: {
    takes: [1, 2],
    about: 'Write what a table or region has in memory to store files.',
    examples: ["flush 'TABLENAME'", "flush 'TABLENAME','FAMILYNAME'", "flush 'REGIONNAME'"],
    async run(shell, name, family?: Value) {
      const only = family ? { family: rubyToString(family) } : {};
      await shell.admin();
      if (!(await regionNamed(shell, name)))
        await shell.ask((master) => master.announceFlush({ tableName: tableName(name) }));
      // Real servers get the order to flush a table through ZooKeeper; this calls them directly.
      await onRegions(shell, name, (server, regionName) =>
        server.flushRegion({ regionName, ...only }),
      );
    },
  },
  compact: {
    takes: [1, 3],
    about: 'Join some store files of a table, region or family.',
    examples: ["compact 't1'", "compact 'r1'", "compact 't1', 'c1'"],
    run: (shell, name, family?: Value, type?: Value) => compact(shell, name, family, type, false),
  },
  major_compact: {
    takes: [1, 3],
    about: 'Join all store files of a table, region or family, and drop deleted cells.',
    examples: ["major_compact 't1'", "major_compact 'r1'", "major_compact 't1', 'c1'"],
    run: (shell, name, family?: Value, type?: Value) => compact(shell, name, family, type, true),
  },
  split: {
    takes: [1, 2],
    about: 'Split a region, or each region of a table, in the middle or at a row.',
    examples: ["split 'TABLENAME'", "split 'REGIONNAME'", "split 'ENCODED_REGIONNAME'"],
    async run(shell, name, key?: Value) {
      const splitRow = key ? bytesArgument(key) : undefined;
      const admin = await shell.admin();
      const location = await regionNamed(shell, name);
      const candidates = location ? [location] : await regionsOfTable(shell, name);
      for (const { region } of candidates) {
        if (location || splitRow === undefined || containsRow(region, splitRow)) {
          await admin.ask((master) =>
            master.splitRegion({ regionInfo: region, ...(splitRow !== undefined && { splitRow }) }),
          );
        }
      }
    },
  },
  merge_region: {
    takes: [0, ANY_NUMBER],
    about: 'Make one region of neighbours; with true, also of others.',
    examples: ["merge_region 'FULL_REGIONNAME', 'FULL_REGIONNAME'"],
    async run(shell, ...given) {
      const names = given.flat() as Value[];
      if (names.length < 2) throw argumentError('Must pass at least 2 regions to merge');
      const last = names.at(-1);
      const forcible = names.length > 2 && typeof last === 'boolean' && last;
      const chosen = typeof last === 'boolean' && names.length > 2 ? names.slice(0, -1) : names;
      const wrong = chosen.find((name) => typeof name !== 'string');
      if (wrong !== undefined) throw argumentError(`${inspect(wrong)} is no name of a region`);
      const encoded = chosen.map((name) => encodedName(toBytes(name)));
      await shell.change((master) => master.mergeTableRegions({ regions: encoded, forcible }));
    },
  },
  move: {
    takes: [1, 2],
    about: 'Move a region, by its encoded name, to a server; without one, to any.',
    examples: ["move 'ENCODED_REGIONNAME'", "move 'ENCODED_REGIONNAME', 'SERVER_NAME'"],
    async run(shell, region, server?: Value) {
      const destination = server ? { destServerName: rubyToString(server) } : {};
      return shell.ask((master) => master.moveRegion({ region: toBytes(region), ...destination }));
    },
  },
  assign: {
    takes: [1, 1],
    about: 'Assign a region that is closed, by its full or encoded name.',
    examples: ["assign 'REGIONNAME'", "assign 'ENCODED_REGIONNAME'"],
    run: (shell, region) => shell.ask((master) => master.assignRegion({ region: toBytes(region) })),
  },
  unassign: {
    takes: [1, 2],
    about: 'Unassign a region that is open. Nobody serves it then.',
    examples: ["unassign 'REGIONNAME'", "unassign 'ENCODED_REGIONNAME'"],
    run: (shell, region) =>
      shell.ask((master) => master.unassignRegion({ region: toBytes(region) })),
  },
};

const ENCODED = /^[\da-f]{32}$|^1588230740$/;

/** Looks up a region by its full or encoded name. Returns undefined for any other name, such as a table name. */
async function regionNamed(shell: Shell, name: Value): Promise<RegionLocation | undefined> {
  const text = toBytes(name);
  return text.includes(',') || ENCODED.test(text) ? shell.connection.admin.region(text) : undefined;
}

async function regionsOfTable(shell: Shell, name: Value): Promise<readonly RegionLocation[]> {
  const { admin } = shell.connection;
  const table = tableName(name);
  await admin.requireTable(table);
  return admin.regions(table);
}

/** Calls the server of a region, or of each region of a table. */
async function onRegions(
  shell: Shell,
  name: Value,
  call: (server: Remote<AdminService>, regionName: Bytes) => Promise<void>,
): Promise<void> {
  await shell.admin();
  const location = await regionNamed(shell, name);
  for (const { serverName, region } of location ? [location] : await regionsOfTable(shell, name)) {
    await call(shell.connection.servers.admin(serverName), region.regionName);
  }
}

function compact(
  shell: Shell,
  name: Value,
  family: Value | undefined,
  type: Value | undefined,
  major: boolean,
): Promise<void> {
  if (type && type !== 'NORMAL') {
    const what = msg`[normal-compaction] a normal compaction runs`;
    shell.sys.caveat({ notModelled: `compact TABLE, FAMILY, '${rubyToString(type)}'`, what });
  }

  const options = { major, ...(family && { family: rubyToString(family) }) };
  return onRegions(shell, name, (server, regionName) =>
    server.compactRegion({ regionName, ...options }),
  );
}

/** `RegionInfo.encodeRegionName`: the hash at the end of a full name. */
function encodedName(name: Bytes): Bytes {
  if (ENCODED.test(name)) return name;
  const [, encoded] = /\.([\da-f]{32})\.$/.exec(name) ?? [];
  if (encoded) return encoded;
  throw new JavaException(JAVA.illegalArgument, `Invalid region name: ${name}`);
}
