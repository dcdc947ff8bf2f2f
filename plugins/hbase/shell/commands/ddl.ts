/** Commands for tables. */

import { hostAndPort } from '../../client/region-locations.ts';
import { toStringBinary } from '../../protocols/bytes.ts';
import { familyText, tableAttributesText } from '../../protocols/table-text.ts';
import type { TableState } from '../../protocols/tables.ts';
import { argumentError, fromStringBinary, tableName } from '../arguments.ts';
import { regionText } from '../cell-text.ts';
import { ANY_NUMBER, type CommandGroup, type Shell } from '../command.ts';
import { javaObject, patternMatcher } from '../results.ts';
import type { Value } from '../ruby/values.ts';
import { tableReference } from '../table-reference.ts';
import { listRegions } from './list-regions.ts';
import { printQuotasOf } from './quotas.ts';
import { schema } from './schema.ts';

export const ddl: CommandGroup = {
  ...schema,
  describe: {
    takes: [1, 1],
    about: 'Show whether a table is enabled, and its families.',
    examples: ["describe 't1'", "describe 'ns1:t1'", "desc 't1'"],
    async run(shell, table) {
      const name = tableName(table);
      const state = await existing(shell, name);
      const admin = await shell.admin();
      const descriptor = await admin.descriptor(name);
      shell.console.header(`Table ${name} is ${state === 'ENABLED' ? 'ENABLED' : 'DISABLED'}`);
      shell.console.row(tableAttributesText(descriptor));
      shell.console.header('COLUMN FAMILIES DESCRIPTION');

      for (const family of descriptor.families) {
        shell.console.row(familyText(family));
        shell.console.line();
      }

      shell.console.footer();
      await printQuotasOf(shell, { table: name });
    },
  },
  disable: {
    takes: [1, 1],
    about: 'Close all regions of a table.',
    examples: ["disable 't1'", "disable 'ns1:t1'"],
    run: (shell, table) => disable(shell, tableName(table)),
  },
  enable: {
    takes: [1, 1],
    about: 'Open the regions of a disabled table.',
    examples: ["enable 't1'", "enable 'ns1:t1'"],
    run: (shell, table) => enable(shell, tableName(table)),
  },
  drop: {
    takes: [1, 1],
    about: 'Delete a disabled table.',
    examples: ["drop 't1'", "drop 'ns1:t1'"],
    run: (shell, table) => drop(shell, tableName(table)),
  },
  truncate: {
    takes: [1, 1],
    about: 'Delete all rows of a table. It then has one region.',
    examples: ["truncate 't1'"],
    run: (shell, table) => truncate(shell, tableName(table), false),
  },
  truncate_preserve: {
    takes: [1, 1],
    about: 'Delete all rows of a table, and keep where its regions begin.',
    examples: ["truncate_preserve 't1'"],
    run: (shell, table) => truncate(shell, tableName(table), true),
  },
  is_enabled: {
    takes: [1, 1],
    about: 'Tell whether a table is enabled.',
    examples: ["is_enabled 't1'"],
    run: (shell, table) => isIn(shell, table, 'ENABLED'),
  },
  is_disabled: {
    takes: [1, 1],
    about: 'Tell whether a table is disabled.',
    examples: ["is_disabled 't1'"],
    run: (shell, table) => isIn(shell, table, 'DISABLED'),
  },
  exists: {
    takes: [1, 1],
    about: 'Tell whether there is such a table.',
    examples: ["exists 't1'"],
    async run(shell, table) {
      const name = tableName(table);
      const admin = await shell.admin();
      const does = (await admin.tableState(name)) !== undefined;
      shell.console.row(`Table ${name} ${does ? 'does exist' : 'does not exist'}`);
      return does;
    },
  },
  list: {
    takes: [0, 1],
    about: 'List the tables, or those that match a pattern.',
    examples: ['list', "list 'abc.*'", "list 'ns:abc.*'"],
    async run(shell, pattern?: Value) {
      shell.console.header('TABLE');
      const names = await userTables(shell, pattern);
      shell.console.list(names);
      return names;
    },
  },
  list_regions: listRegions,
  locate_region: {
    takes: [2, 2],
    about: 'Show which region and server have a row.',
    examples: ["locate_region 'tableName', 'key0'"],
    async run(shell, table, row) {
      await shell.admin();
      const { caller, locator } = shell.connection;
      const name = tableName(table);
      const location = await caller.call(() => locator.locate(name, fromStringBinary(row)));
      shell.console.header('HOST', 'REGION');
      shell.console.row(hostAndPort(location), regionText(location.region));
      shell.console.footer(1);
      return javaObject(shell, 'OrgApacheHadoopHbase::HRegionLocation');
    },
  },
  get_table: {
    takes: [1, ANY_NUMBER],
    about: 'Return a table for a variable; see table_help.',
    examples: ["t1 = get_table 't1'", "t1.put 'r', 'cf:q', 'v'"],
    run: (shell, table) => tableReference(tableName(table), shell),
  },
  disable_all: onAll('Disable', 'disabled', disable),
  enable_all: onAll('Enable', 'enabled', enable),
  drop_all: onAll('Drop', 'dropped', drop),
};

/** @throws RubyError if there is no such table */
async function existing(shell: Shell, table: string): Promise<TableState> {
  const admin = await shell.admin();
  const state = await admin.tableState(table);
  if (state) return state;
  throw argumentError(`Table ${table} does not exist.`);
}

async function userTables(shell: Shell, pattern?: Value): Promise<readonly string[]> {
  const request = { includeSysTables: false, wantsNamesOnly: true };
  const tables = await shell.ask((master) => master.getTableDescriptors(request));
  const matches = patternMatcher(pattern);
  return tables
    .map(({ tableName: name }) => name)
    .filter((name) => matches(name) || (!name.includes(':') && matches(`default:${name}`)));
}

async function disable(shell: Shell, name: string): Promise<void> {
  if ((await existing(shell, name)) === 'DISABLED') return;
  await shell.change((master) => master.disableTable({ tableName: name }));
}

async function enable(shell: Shell, name: string): Promise<void> {
  if ((await existing(shell, name)) === 'ENABLED') return;
  await shell.change((master) => master.enableTable({ tableName: name }));
}

async function drop(shell: Shell, name: string): Promise<void> {
  if ((await existing(shell, name)) === 'ENABLED') {
    throw argumentError(`Table ${name} is enabled. Disable it first.`);
  }
  await shell.change((master) => master.deleteTable({ tableName: name }));
}

async function truncate(shell: Shell, name: string, preserveSplits: boolean): Promise<void> {
  shell.console.line(`Truncating '${name}' table (it may take a while):`);
  const admin = await shell.admin();
  if ((await admin.tableState(name)) === 'ENABLED') {
    shell.console.line('Disabling table...');
    await disable(shell, name);
  }
  shell.console.line('Truncating table...');
  await admin.run((master) => master.truncateTable({ tableName: name, preserveSplits }));
}

async function isIn(shell: Shell, table: Value, state: TableState): Promise<boolean> {
  const name = tableName(table);
  const admin = await shell.admin();
  const isSo = (await admin.requireTable(name)) === state;
  shell.console.row(String(isSo));
  return isSo;
}

/** Creates a command such as `disable_all`, which asks for confirmation and then acts on each matching table. */
function onAll(
  verb: string,
  done: string,
  act: (shell: Shell, table: string) => Promise<void>,
): CommandGroup[string] {
  return {
    takes: [1, 1],
    about: `${verb} each table that matches a pattern, after a question.`,
    examples: [`${verb.toLowerCase()}_all 't.*'`, `${verb.toLowerCase()}_all 'ns:t.*'`],
    async run(shell, pattern) {
      const names = await userTables(shell, pattern);
      for (const name of names) shell.console.row(name);

      if (names.length === 0) {
        return shell.console.line(`No tables matched the regex ${toStringBinary(String(pattern))}`);
      }

      shell.console.line(`\n${verb} the above ${names.length} tables (y/n)?`);
      const answer = await shell.sys.stdin.readLine();
      if (!/y/i.test(answer ?? '')) return;

      for (const name of names) await act(shell, name);
      shell.console.line(`${names.length} tables successfully ${done}`);
    },
  };
}
