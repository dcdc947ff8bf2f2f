/** What a failure report quotes from the log of a real daemon. */

import { expect, test } from 'vitest';
import { complaintsIn, LastErrors } from '../../../../features/apache/hosts/complaints.ts';

test('a daemon that does not start shows its error and cause, and no banner', () => {
  const error = [
    '2025-01-01 00:00:02,000 ERROR org.apache.hadoop.hdfs.server.namenode.NameNode: Failed to start namenode.',
    'java.io.IOException: no image',
  ];
  const log = [
    '2025-01-01 00:00:01,000 INFO org.apache.hadoop.hdfs.server.namenode.NameNode: STARTUP_MSG: ',
    'STARTUP_MSG:   args = [ERROR]',
    ...error,
    ...Array.from({ length: 30 }, () => '\tat org.apache.hadoop.Some.method(Some.java:1)'),
    'Caused by: java.lang.ClassNotFoundException: Missing',
    '2025-01-01 00:00:02,001 INFO org.apache.hadoop.hdfs.server.namenode.NameNode: SHUTDOWN_MSG: ',
    '/************************************************************',
    'SHUTDOWN_MSG: Shutting down NameNode at m1/10.0.0.1',
  ];
  expect(complaintsIn(log)).toEqual([
    ...error,
    'Caused by: java.lang.ClassNotFoundException: Missing',
  ]);
});

test('what the JVM prints before there is a log is kept', () => {
  const refusal = [
    'Error occurred during initialization of VM',
    'Multiple garbage collectors selected',
  ];
  expect(complaintsIn(refusal)).toEqual(refusal);
});

test('keeps the last distinct errors with their exceptions, however many warnings follow', () => {
  const errors = new LastErrors();
  const entry = (level: string, text: string) => `2026-01-05 10:00:00,123 ${level} ${text}`;
  const lines = [
    entry('ERROR', 'wal: cannot roll'),
    'java.io.IOException: all DataNodes are bad',
    '\tat org.apache.Roller.run(Roller.java:1)',
    entry('INFO', 'retrying'),
    'java.io.IOException: belongs to the line of INFO',
    ...['a', 'b', 'c', 'try 1', 'try 2'].map((text) => entry('WARN', text)),
  ];
  for (const [at, line] of lines.entries()) errors.read(line, at);
  expect(errors.entries.map(({ atMs, level, text }) => `${atMs} ${level} ${text}`)).toEqual([
    '0 ERROR wal: cannot roll: java.io.IOException: all DataNodes are bad',
    '6 WARN b',
    '7 WARN c',
    '9 WARN try 2',
  ]);
});

test('an error is kept without its secrets, since saved outcomes are committed', () => {
  const errors = new LastErrors();
  errors.read('2026-01-05 10:00:00,123 ERROR cannot open jdbc:x://db?password=hunter2', 0);
  expect(errors.entries[0]?.text).toBe('cannot open jdbc:x://db?password=…');
});
