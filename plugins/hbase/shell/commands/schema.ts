/** Commands that create tables and change their schemas. */

import { resolvePath } from '../../../zookeeper/api.ts';
import { hbaseException } from '../../protocols/exceptions.ts';
import type { ColumnFamilyDescriptor, TableDescriptor } from '../../protocols/tables.ts';
import { argumentError, isTrue, tableName } from '../arguments.ts';
import { ANY_NUMBER, type CommandGroup, type Shell } from '../command.ts';
import {
  type Hash,
  inspect,
  isHash,
  rubyClassName,
  rubyToString,
  type Value,
} from '../ruby/values.ts';
import {
  familyFromOptions,
  SPLIT_OPTIONS,
  splitKeys,
  tableAttributes,
} from '../schema-arguments.ts';
import { tableReference } from '../table-reference.ts';

export const schema: CommandGroup = {
  create: {
    takes: [1, ANY_NUMBER],
    about: 'Make a table with at least one family, given by a name or a hash.',
    examples: [
      "create 't1', 'f1', 'f2'",
      "create 'ns1:t1', {NAME => 'f1', VERSIONS => 5}",
      "create 't1', {NAME => 'f1', VERSIONS => 1, TTL => 2592000, BLOCKCACHE => true}",
      "create 't1', 'f1', SPLITS => ['10', '20', '30', '40']",
      "create 't1', 'f1', {NUMREGIONS => 15, SPLITALGO => 'HexStringSplit'}",
    ],
    async run(shell, table, ...given) {
      const name = tableName(table);
      let families: readonly ColumnFamilyDescriptor[] = [];
      let values: TableDescriptor['values'] = { IS_META: 'false' };
      let splits: readonly string[] = [];

      for (const argument of given.flat().filter((item) => item !== null) as Value[]) {
        const options = optionsIn(argument);
        if (options.has('NAME')) {
          const family = readFamily(shell, options);
          if (families.some((known) => known.name === family.name)) {
            shell.console.line(
              `Family '${family.name}' already exists, the old one will be replaced`,
            );
          }
          families = withFamily(families, family);
          continue;
        }

        splits = splitKeys(options, (path) => linesOf(shell, path)) ?? splits;
        const attributes = tableAttributes(options, SPLIT_OPTIONS);
        values = { ...values, ...attributes.values, ...attributes.configuration };

        for (const key of attributes.unknown) {
          shell.console.line(`An argument ignored (unknown or overridden): ${key}`);
        }
      }
      if (families.length === 0) throw argumentError('Table must have at least one column family');

      const admin = await shell.admin();
      await admin.createTable({ tableName: name, values, families }, splits);
      shell.console.line(`Created table ${name}`);
      return tableReference(name, shell);
    },
  },
  clone_table_schema: {
    takes: [2, 3],
    about:
      'Create an empty table with the families, attributes and regions of another one; with false\nas third parameter, with one region.',
    examples: ["clone_table_schema 't1', 't2'", "clone_table_schema 't1', 't2', false"],
    async run(shell, table, newTable, preserveSplits: Value = true) {
      const [source, name] = [tableName(table), tableName(newTable)];
      const admin = await shell.admin();
      const descriptor = await admin.descriptor(source);
      if (await admin.tableState(name)) throw hbaseException('tableExists', name);
      const regions = isTrue(preserveSplits) ? await admin.regions(source) : [];
      const keys = regions.map(({ region }) => region.startKey).filter((key) => key !== '');
      await admin.createTable({ ...descriptor, tableName: name }, keys);
    },
  },
  alter: {
    takes: [1, ANY_NUMBER],
    about:
      'Add, change or delete families and attributes of a table.\nThe master applies the change to one region after the other.',
    examples: [
      "alter 't1', NAME => 'f1', VERSIONS => 5",
      "alter 't1', 'f1', {NAME => 'f2', IN_MEMORY => true}",
      "alter 't1', NAME => 'f1', METHOD => 'delete'",
      "alter 't1', 'delete' => 'f1'",
      "alter 't1', MAX_FILESIZE => '134217728'",
      "alter 't1', METHOD => 'table_att_unset', NAME => 'MAX_FILESIZE'",
    ],
    async run(shell, table, ...given) {
      const name = await alter(shell, table, given);
      shell.console.line('Updating all regions with the new schema...');
      await alterStatus(shell, name);
    },
  },
  alter_async: {
    takes: [1, ANY_NUMBER],
    about: 'Like alter, but without waiting for the regions.',
    examples: ["alter_async 't1', NAME => 'f1', VERSIONS => 5"],
    async run(shell, table, ...given) {
      await alter(shell, table, given);
    },
  },
  alter_status: {
    takes: [1, 1],
    about: 'Show how many regions have the new schema.',
    examples: ["alter_status 't1'"],
    run: (shell, table) => alterStatus(shell, tableName(table)),
  },
};

async function alter(shell: Shell, table: Value, given: readonly Value[]): Promise<string> {
  const name = tableName(table);
  const admin = await shell.admin();
  if ((await admin.tableState(name)) === undefined) {
    throw argumentError(`Can't find a table: ${name}`);
  }
  if (given.length === 0) {
    throw argumentError('There should be at least one argument but the table name');
  }
  let descriptor = await admin.descriptor(name);
  for (const argument of given) descriptor = changed(shell, descriptor, optionsIn(argument));
  await admin.run((master) => master.modifyTable({ tableName: name, descriptor }));
  return name;
}

function changed(shell: Shell, before: TableDescriptor, options: Hash): TableDescriptor {
  const deleted = options.get('delete');
  const method = deleted
    ? 'delete'
    : options.get('METHOD') && rubyToString(options.get('METHOD') ?? null);
  const name = rubyToString(deleted ?? options.get('NAME') ?? null);

  if (method === undefined && options.has('NAME')) {
    const known = before.families.find((family) => family.name === name);
    return { ...before, families: withFamily(before.families, readFamily(shell, options, known)) };
  }
  if (method === undefined || method === 'table_att') {
    const { values, configuration, unknown } = tableAttributes(options, ['METHOD']);
    for (const key of unknown) shell.console.line(`Unknown argument ignored: ${key}`);
    return { ...before, values: { ...before.values, ...values, ...configuration } };
  }

  if (name === '') throw argumentError(`NAME parameter missing for ${method} method`);
  if (method === 'delete') {
    return { ...before, families: before.families.filter((family) => family.name !== name) };
  }
  if (method !== 'table_att_unset' && method !== 'table_conf_unset') {
    throw argumentError(`Unknown method: ${method}`);
  }

  const { [name]: value, ...values } = before.values;
  if (value === undefined) throw argumentError(`Could not find attribute: ${name}`);
  return { ...before, values };
}

/** Prints the progress each second, until no region of the table is in transition. */
async function alterStatus(shell: Shell, table: string): Promise<void> {
  for (;;) {
    const status = await shell.clusterStatus();
    const counts = status.tableRegionStates[table];
    const moving = counts?.regionsInTransition ?? 0;
    const total = counts?.totalRegions ?? 0;
    const updated = total - moving - (counts?.closedRegions ?? 0);
    shell.console.line(
      total === 0 ? 'All regions updated.' : `${updated}/${total} regions updated.`,
    );
    await shell.sys.sleep(1_000);
    if (moving === 0) break;
  }
  shell.console.line('Done.');
}

/** Returns an argument as a hash. A plain string is short for `{NAME => string}`. */
function optionsIn(argument: Value): Hash {
  if (typeof argument === 'string') return new Map([['NAME', argument]]);
  if (isHash(argument)) return argument;
  const what = `${rubyClassName(argument)} of ${inspect(argument)}`;
  throw argumentError(`${what} is not of Hash or String type`);
}

function readFamily(shell: Shell, options: Hash, known?: ColumnFamilyDescriptor) {
  const { family, unknown } = familyFromOptions(options, known);
  for (const key of unknown) {
    shell.console.line(`Unknown argument ignored for column family ${family.name}: ${key}`);
  }
  return family;
}

/** Adds or replaces a family, and keeps the families sorted by name. */
function withFamily(
  families: readonly ColumnFamilyDescriptor[],
  family: ColumnFamilyDescriptor,
): readonly ColumnFamilyDescriptor[] {
  const others = families.filter(({ name }) => name !== family.name);
  return [...others, family].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function linesOf({ sys }: Shell, path: string): readonly string[] {
  const file = resolvePath(sys.cwd, path);
  if (!sys.disk.exists(file)) throw argumentError(`Splits file ${path} doesn't exist`);
  const lines = sys.disk.readText(file).split(/\r?\n/);
  return lines.filter((line) => line !== '');
}
