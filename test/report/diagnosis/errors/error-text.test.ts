import { expect, test } from 'vitest';
import type { RecordedChange } from '../../../../report/diagnosis/causes/changes.ts';
import { lineNaming } from '../../../../report/diagnosis/causes/named-change.ts';
import { lastError, placeInStack } from '../../../../report/diagnosis/errors/error-text.ts';

const CHANGE: RecordedChange = { lane: 1, time: 0, path: '/etc/a.cfg', action: 'written' };

test.each<[Partial<RecordedChange>, string, string]>([
  [{ path: '/data/nn' }, 'cannot open /data/nn/VERSION', 'cannot open /data/nn2 or /x/data/nn'],
  [{ path: '/zk/conf/a' }, 'bad /zk/bin/../conf/a', 'bad /zk/bin/conf/a'],
  [{ path: '/data/myid' }, 'myid file is missing', 'myid is 3'],
  [{ key: 'a.address', value: '0.0.0.0:98' }, 'binding to [0.0.0.0:98]', 'to 0.0.0.0:981'],
  [{ key: 'a.hosts' }, 'Bad a.hosts.', 'Bad a.hosts.exclude'],
  [{ key: 'a.dirs', value: 'file:///d1, /d2' }, '/d1 is locked', '/d10 is locked'],
  [{ key: 'a.max-items', value: '2x' }, 'For input string: "2x"', '2x too many items'],
  [{ key: 'a.codec', value: 'org.x.Lzo' }, 'org.x.Lzo not found', 'org.x.LzoCodec not found'],
])('the change %j is quoted by "%s", but not by "%s"', (change, naming, other) => {
  const lineIn = (text: string) =>
    lineNaming(
      { ...CHANGE, ...change },
      { kind: 'exit', text, actor: { lane: 1, program: 'App' } },
    );
  expect(lineIn(`${naming}\n${other}`)).toBe(naming);
});

test("a log's error is the innermost cause of the first exception in the last attempt", () => {
  const error = lastError([
    [0, 'ERROR a\njava.io.IOException: old'],
    [9e6, 'WARN only one directory is configured'],
    [9e6, 'WARN b\njava.io.IOException: outer'],
    [9e6, 'Caused by: java.io.FileNotFoundException: inner'],
    [9e6, 'ERROR c\njava.io.IOException: giving up'],
  ]);
  expect(error?.message).toBe('FileNotFoundException: inner');
  expect(error?.text).not.toMatch(/old|directory/);
});

test.each([
  ['Object.main (/my app/p.ts:7:12)', '/my app/'],
  ['async file:///my%20app/p.ts?v=1:7:12', '/my app/'],
  ['main (C:\\app\\p.ts:7:12)', 'C:/app/'],
  ['main (file:///C:/app/p.ts:7:12)', 'C:/app/'],
])('the location of the frame %s is found below package frames', (frame, folder) => {
  const stack = `Error\n    at call (${folder}node_modules/a/b.js:1:2)\n    at ${frame}`;
  expect(placeInStack(stack, [folder])).toEqual({ file: `${folder}p.ts`, line: 7 });
});
