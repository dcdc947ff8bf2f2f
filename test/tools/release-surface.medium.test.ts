/** The guard of the public surface notices losses and the additions that break programs, and ignores other changes. */

import { readdirSync, readFileSync } from 'node:fs';
import { Command, Option } from 'commander';
import { expect, test } from 'vitest';
import { findAdditions } from '../../tools/release/surface/additions.ts';
import { readCodes } from '../../tools/release/surface/codes.ts';
import { readCommands } from '../../tools/release/surface/commands.ts';
import { readExports } from '../../tools/release/surface/exports.ts';
import { readJsonOutputs } from '../../tools/release/surface/json.ts';
import { partOfXml } from '../../tools/release/surface/junit.ts';
import { findLosses } from '../../tools/release/surface/losses.ts';
import { outlineOf, surfaceOf } from '../../tools/release/surface/outline.ts';
import { leaves, type Part, partOf } from '../../tools/release/surface/part.ts';
import { addRecord, readRecords } from '../../tools/release/surface/records.ts';
import { Sources } from '../../tools/release/surface/sources.ts';
import { folderWith } from '../features/import/support.ts';

function lost(before: Part, after: Part): string[] {
  return [...findLosses([{ name: '1', outline: outlineOf(before) }], after).keys()].sort();
}

function compile(source: string, path = 'core/api'): Sources {
  const checkout = folderWith({
    'package.json': JSON.stringify({ exports: { './api': `./dist/${path}.js` } }),
    'tsconfig.json': JSON.stringify({ compilerOptions: { strict: true, lib: ['es5'], types: [] } }),
    [`${path}.ts`]: source,
  });
  return new Sources(checkout);
}

const API = `
  interface Hidden { id: number; next?: Hidden; mode: 'fast' | 'slow' }
  export type Step = { kind: 'run'; host: string } | { kind: 'kill'; host: string };
  export declare function find(name: string, limit: number): Promise<Hidden[]>;
  export const TEXTS = { late: 'it is late' } as const;
  class Pool { private size = 1; close() {} }
  export { Pool };`;

let apiExports: Part | undefined;

function lostExports(from: string, to: string): string[] {
  expect(API).toContain(from);
  const moved = compile(API.replaceAll(from, to), 'features/moved');
  apiExports ??= readExports(compile(API));
  return lost(apiExports, readExports(moved));
}

test.each([
  ['export type Step', 'type Step', 'type Step'],
  ['export { Pool }', 'export type { Pool }', 'value Pool'],
  ['close()', 'private close()', 'type Pool .close'],
  ['id: number;', '', 'value find () <1> [] .id'],
  ['id: number', 'id: string', 'value find () <1> [] .id number'],
  [" | 'slow'", '', 'value find () <1> [] .mode "slow"'],
  [', limit: number', '', 'value find (2)'],
  ["'kill'; host: string", "'kill'", 'type Step kind="kill" .host'],
])('replacing `%s` with `%s` loses %s', (from, to, path) => {
  expect(lostExports(from, to)).toEqual([`quorate/api ${path}`]);
});

test.each([
  ['Hidden', 'Renamed'],
  ['id: number;', 'id: number; added: string;'],
  ['private size = 1;', ''],
  ['it is late', 'it was too slow'],
  ["'fast' | 'slow'", 'string'],
  ['name: string, limit: number', '...rest: [string, number]'],
])('replacing `%s` with `%s` loses nothing', (from, to) => {
  expect(lostExports(from, to)).toEqual([]);
});

const GROWING = `
  const ERRORS = { 'a/one': '', 'a/two': '' };
  type ErrorCode = keyof typeof ERRORS;
  interface Result { unit: 'count' | 'duration'; name: string | 1; code: ErrorCode }
  interface Options { mode: 'fast' | 'slow'; limit?: number; onEnd?(state: 'up' | 'down'): void }
  interface System { pid: number }
  interface Watches { trigger(path: string, acl: string[], notified?: string[]): void }
  export declare function play(options: Options, sys: System, file: string): Promise<Result>;
  export declare function defineRun(options: Options): Options;
  export declare const watches: Watches;
  export type Allowance = 'duplicates' | 'stale';
  export type Fault = { kind: 'crash' } | { kind: 'hang' };
  export interface Settings { level?: 1 | 2; allow: ('lost' | 'late')[]; plugin: { id: string }; port: number }
  export interface Disk { open(access: 'read' | 'write'): void; label: string }
  export declare function check(options: { depth: 'quick' | 'full' }): void;
  export type ReporterFactory = () => { onStep?(step: { verb: 'run' | 'wait' }): void };`;

async function surfaceWithCodes(source: string): Promise<Part> {
  const sources = compile(source);
  return partOf([...readExports(sources).members(), ...(await readCodes(sources)).members()]);
}

let released: ReturnType<typeof surfaceOf> | undefined;

async function added(from: string, to: string): Promise<string[]> {
  expect(GROWING).toContain(from);
  released ??= surfaceOf(outlineOf(await surfaceWithCodes(GROWING)));
  const additions = findAdditions(released, await surfaceWithCodes(GROWING.replace(from, to)));
  return additions.map(({ path }) => path.replace('quorate/api ', ''));
}

test.each([
  ["'duration'", "'duration' | 'ppm'", 'value play () <1> .unit "ppm"'],
  ["'count' | 'duration'", 'string', 'value play () <1> .unit string'],
  ["'down'", "'down' | 'gone'", 'value defineRun (1) .onEnd (1) "gone"'],
  ["'wait'", "'wait' | 'kill'", 'type ReporterFactory () .onStep (1) .verb "kill"'],
  ["'stale'", "'stale' | 'dirty'", 'type Allowance "dirty"'],
  ["'hang' }", "'hang' } | { kind: 'slow' }", 'type Fault .kind "slow"'],
  ['1 | 2', '1 | 2 | 3', 'type Settings .level 3'],
  ["'late'", "'late' | 'dirty'", 'type Settings .allow [] "dirty"'],
  ['port: number', 'port: number | string', 'type Settings .port string'],
  ['port: number', "port: number | 'any'", 'type Settings .port "any"'],
  ['port: number', 'port: number | number[]', 'type Settings .port []'],
  ['port: number', 'port: number | { from: number }', 'type Settings .port .from'],
  ['{ id: string }', '{ id: string } | (() => void)', 'type Settings .plugin ()'],
  ["'slow'", "'slow' | 'steady'", 'value defineRun () .mode "steady"'],
  ['file: string', 'file: string, seed: number', 'value play (4)'],
  ['acl: string[]', 'zxid: number, acl: string[]', 'value watches .trigger (3)'],
  ['limit?: number', 'limit: number', 'value defineRun (1) .limit'],
  ['limit?: number', 'limit?: number; seed: number', 'value defineRun (1) .seed'],
])('replacing `%s` with `%s` breaks programs at %s', async (from, to, path) => {
  expect(await added(from, to)).toEqual([path]);
});

test.each([
  ["'full'", "'full' | 'deep'"],
  ["'write'", "'write' | 'append'"],
  ['label: string', 'label: string; size: number'],
  ['label: string', "label: 'ssd' | 'hdd'"],
  ["'a/two': ''", "'a/two': '', 'a/three': ''"],
  ['code: ErrorCode', 'code: ErrorCode; seed: number'],
  ['limit?: number', 'limit?: number; seed?: number'],
  ['notified?: string[]', 'notified?: string[], zxid?: number, ...rest: string[]'],
  ["'down'", "'down', timeMs: number"],
  ['pid: number', 'pid: number; user: string'],
  ['file: string', 'file: string | { path: string }'],
])('replacing `%s` with `%s` breaks no program', async (from, to) => {
  expect(await added(from, to)).toEqual([]);
});

test('the records show that 0.1.7 added a unit to the reports of 0.1.6', () => {
  const records = readRecords();
  const surface = (name: string) => surfaceOf(records.find((one) => one.name === name)!.outline);
  expect(findAdditions(surface('0.1.6'), surface('0.1.7'))).toContainEqual({
    path: expect.stringMatching(/^JSON of run: .* \.unit "ppm"$/),
    kind: 'value',
  });
});

test('a lost alias, hidden flag, variable or choice is reported', () => {
  const before = new Command('run')
    .alias('start')
    .addOption(new Option('--door').hideHelp())
    .addOption(new Option('-l, --lang <name>').env('LANG').choices(['en', 'zh']));
  const after = new Command('run').addOption(new Option('--lang <name>').choices(['en']));
  expect(lost(readCommands(before), readCommands(after))).toEqual([
    'run $LANG',
    'run --door',
    'run --lang <value> zh',
    'run -l',
    'start',
  ]);
});

test('a lost code is reported, and a rewording is not', async () => {
  const before = compile(`
    const ERRORS = { kept: 'One', lost: 'Two' };
    type ErrorCode = keyof typeof ERRORS;
    defineStatements({ kept: 'On {host}, {port}: {detail}', lost: 'Two' });
    [msg\`[kept] one\`, msg\`[lost] two\`];`);
  const after = compile(`
    const FAULTS = { kept: 'Reworded' };
    type FaultCode = keyof typeof FAULTS;
    defineStatements({ kept: '{host} is reworded' });
    msg\`[kept] reworded\`;`);
  expect(lost(await readCodes(before), await readCodes(after))).toEqual([
    'assumption kept port',
    'assumption lost',
    'code lost',
    'message code lost',
  ]);
});

test('a lost JSON field is reported, even if it was optional', () => {
  const writing = (fields: string, path: string): Part =>
    readJsonOutputs(compile(`declare const rows: { ${fields} }[]; page.json(rows);`, path), [
      'list',
    ]);
  const before = writing('name: string; note?: string', 'cli/list-command');
  const after = writing('name: string', 'cli/commands/list/action');
  expect(lost(before, after)).toEqual(['JSON of list: [] .note']);
});

test('a lost XML element or attribute is reported', () => {
  const before = partOfXml(['<suite><case file="a"/><case><skipped/></case></suite>']);
  const after = partOfXml(['<suite file="a"><case/></suite>']);
  expect(lost(before, after)).toEqual(['<suite> <case> <skipped>', '<suite> <case> file']);
});

test('a record stores only changes, and hides no loss of an earlier release', () => {
  const directory = folderWith({});
  const first = { name: '0.1.9', outline: { '': ['kept', 'lost'], lost: ['member'] } };
  const second = { name: '0.1.10', outline: { '': ['added', 'kept'] } };
  addRecord(first, directory);
  expect(readFileSync(addRecord(second, directory), 'utf8')).not.toContain('kept');
  expect(readRecords(directory)).toEqual([first, second]);
  const losses = findLosses(readRecords(directory), partOf(leaves(['added'])));
  expect(Object.fromEntries(losses)).toEqual({ lost: '0.1.9', kept: '0.1.10' });
  expect(() => addRecord(second, directory)).toThrow('already recorded');
});

test('0.1.0 has one record, and the numbers have no gap, so that the next record sorts last', () => {
  const files = readdirSync('test/golden/package/surface').sort();
  expect(files.filter((file) => file.includes('-0.1.0'))).toEqual(['001-0.1.0.txt']);
  expect(files.map((file) => Number.parseInt(file, 10))).toEqual(files.map((_, at) => at + 1));
});
