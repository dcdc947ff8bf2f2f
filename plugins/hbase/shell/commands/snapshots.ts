/** Commands for snapshots. */

import { isJava, JavaException } from '../../../../core/stdlib/java/index.ts';
import { HBASE_EXCEPTION } from '../../protocols/exceptions.ts';
import type { SnapshotDescription } from '../../protocols/snapshots.ts';
import { argumentError, integer, isTrue, tableName } from '../arguments.ts';
import { timeText } from '../cell-text.ts';
import { ANY_NUMBER, type CommandGroup, type Shell } from '../command.ts';
import { patternMatcher, printAnswer } from '../results.ts';
import { RubyError } from '../ruby/errors.ts';
import { isHash, rubyToString, type Value } from '../ruby/values.ts';

type SnapshotList = readonly SnapshotDescription[];

export const snapshots: CommandGroup = {
  snapshot: {
    takes: [2, ANY_NUMBER],
    about:
      'Take a snapshot of a table. SKIP_FLUSH leaves out what is only in memory, and the master\ndeletes the snapshot after TTL seconds.',
    examples: [
      "snapshot 'sourceTable', 'snapshotName'",
      "snapshot 'namespace:sourceTable', 'snapshotName', {SKIP_FLUSH => true, TTL => 86400}",
    ],
    async run(shell, table, name, ...given): Promise<Value | void> {
      if (typeof name !== 'string') throw argumentError('Snapshot name must be of type String');
      const { snapshots } = await shell.admin();
      const options = given.find(isHash);
      const ttl = options?.get('TTL');
      await snapshots.take(rubyToString(name), tableName(table), {
        isFlushed: !isTrue(options?.get('SKIP_FLUSH')),
        ...(ttl !== undefined && { ttlSeconds: integer(ttl, 'TTL') }),
      });
      return given.length > 0 ? given : undefined;
    },
  },
  clone_snapshot: {
    takes: [2, 3],
    about:
      'Create a table with the contents of a snapshot. No data is copied, and what is written\nto the table does not change the snapshot.',
    examples: [
      "clone_snapshot 'snapshotName', 'tableName'",
      "clone_snapshot 'snapshotName', 'namespace:tableName', {RESTORE_ACL => true}",
    ],
    async run(shell, name, table, options?: Value) {
      requireHash(options);
      const { snapshots } = await shell.admin();
      try {
        await snapshots.clone(rubyToString(name), tableName(table));
      } catch (error) {
        if (!isJava(error, HBASE_EXCEPTION.namespaceNotFound)) throw error;
        throw new RubyError('RuntimeError', `Unknown namespace: ${error.message}!`);
      }
    },
  },
  restore_snapshot: {
    takes: [1, 2],
    about:
      'Replace the contents and the schema of a table with those of a snapshot.\nThe table must be disabled. If it was deleted, it is created again.',
    examples: [
      "restore_snapshot 'snapshotName'",
      "restore_snapshot 'snapshotName', {RESTORE_ACL => true}",
    ],
    async run(shell, name, options?: Value) {
      requireHash(options);
      const { snapshots } = await shell.admin();
      await snapshots.restore(rubyToString(name));
    },
  },
  list_snapshots: {
    takes: [0, 1],
    about:
      'List all snapshots with their tables and times, or those that match a regular expression.',
    examples: ['list_snapshots', "list_snapshots 'abc.*'"],
    async run(shell, pattern?: Value) {
      return listSnapshots(shell, await snapshotsNamed(shell, pattern));
    },
  },
  list_table_snapshots: {
    takes: [1, 2],
    about:
      'List the snapshots of tables that exist, by regular expressions for the names of the tables\nand of the snapshots.',
    examples: ["list_table_snapshots 'tableName.*'", "list_table_snapshots 'ns:t.*', 'snapshot.*'"],
    async run(shell, tables, pattern?: Value) {
      return listSnapshots(shell, await snapshotsOfTables(shell, tables, pattern));
    },
  },
  delete_snapshot: {
    takes: [1, 1],
    about: 'Delete a snapshot. Tables that were cloned from it keep their rows.',
    examples: ["delete_snapshot 'snapshotName'"],
    async run(shell, name) {
      const { snapshots } = await shell.admin();
      await snapshots.delete(rubyToString(name));
    },
  },
  delete_all_snapshot: {
    takes: [1, 1],
    about: 'Delete all snapshots whose names match a regular expression.',
    examples: ["delete_all_snapshot 's.*'"],
    async run(shell, pattern) {
      const list = await snapshotsNamed(shell, pattern);
      const agreed = await confirmDeletion(shell, list);
      if (list.length === 0) {
        shell.console.line(`No snapshots matched the regex ${rubyToString(pattern)}`);
      }
      if (!agreed) return;
      const { snapshots } = await shell.admin();
      for (const { name } of list) await snapshots.delete(name);
      shell.console.line(`${list.length} snapshots successfully deleted.`);
    },
  },
  delete_table_snapshots: {
    takes: [1, 2],
    about:
      'Delete the snapshots of tables that exist, by regular expressions for the names of the tables\nand of the snapshots.',
    examples: ["delete_table_snapshots 'tableName'", "delete_table_snapshots 't.*', 'snapshot.*'"],
    async run(shell, tables, pattern?: Value) {
      const list = await snapshotsOfTables(shell, tables, pattern);
      const agreed = await confirmDeletion(shell, list);

      if (list.length === 0) {
        const names = `the snapshot name regular expression ${rubyToString(pattern ?? '.*')}`;
        const expressions = `the table name regular expression ${rubyToString(tables)} and ${names}`;
        shell.console.line(`No snapshots matched ${expressions}`);
      }
      if (!agreed) return;

      const { snapshots } = await shell.admin();
      for (const { name } of list) {
        try {
          await snapshots.delete(name);
          shell.console.line(`Successfully deleted snapshot: ${name}\n`);
        } catch (error) {
          if (!(error instanceof JavaException)) throw error;
          const why = `due to below exception,\n${error.text}`;
          shell.console.line(`Failed to delete snapshot: ${name}, ${why}\n`);
        }
      }
    },
  },
  snapshot_cleanup_switch: {
    takes: [1, 1],
    about: 'Switch the deletion of snapshots after their TTL on or off. Returns what it was.',
    examples: ['snapshot_cleanup_switch true', 'snapshot_cleanup_switch false'],
    async run(shell, value) {
      const enabled = isTrue(value);
      const was = await shell.ask((master) => master.switchSnapshotCleanup({ enabled }));
      shell.console.row(`Previous snapshot cleanup state : ${was}`);
      return was;
    },
  },
  snapshot_cleanup_enabled: {
    about: 'Tell whether snapshots are deleted after their TTL.',
    examples: ['snapshot_cleanup_enabled'],
    run: (shell) => printAnswer(shell, (master) => master.isSnapshotCleanupEnabled({})),
  },
};

function requireHash(options: Value | undefined): void {
  if (options !== undefined && !isHash(options)) throw argumentError('Arguments should be a Hash');
}

async function snapshotsNamed(shell: Shell, pattern?: Value): Promise<SnapshotList> {
  const matches = patternMatcher(pattern);
  const { snapshots } = await shell.admin();
  return (await snapshots.list()).filter(({ name }) => matches(name));
}

/** Lists the snapshots of the matching tables. Snapshots of deleted tables are left out. */
async function snapshotsOfTables(
  shell: Shell,
  tables: Value,
  pattern?: Value,
): Promise<SnapshotList> {
  const matches = patternMatcher(tables);
  const found = await (await shell.admin()).descriptors();
  const names = new Set(found.map(({ tableName }) => tableName).filter(matches));
  return (await snapshotsNamed(shell, pattern)).filter(({ table }) => names.has(table));
}

function printSnapshots(shell: Shell, list: SnapshotList): void {
  shell.console.header('SNAPSHOT', 'TABLE + CREATION TIME');
  for (const { name, table, creationTime } of list) {
    shell.console.row(name, `${table} (${timeText(creationTime)})`);
  }
}

function listSnapshots(shell: Shell, list: SnapshotList): readonly string[] {
  printSnapshots(shell, list);
  shell.console.footer(list.length);
  return list.map(({ name }) => name);
}

/** Prints the snapshots, and asks whether to delete them. */
async function confirmDeletion(shell: Shell, list: SnapshotList): Promise<boolean> {
  printSnapshots(shell, list);
  if (list.length === 0) return false;
  shell.console.line(`\nDelete the above ${list.length} snapshots (y/n)?`);
  return /y/i.test((await shell.sys.stdin.readLine()) ?? '');
}
