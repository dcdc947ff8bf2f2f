/** `quorate troubles` explains a log entry by its innermost error. */

import { expect, test } from 'vitest';
import { allTroubles } from '../../../../cli/commands/troubles/log-lines.ts';
import { scanLogs } from '../../../../cli/commands/troubles/scan.ts';
import { searchTroubles } from '../../../../cli/commands/troubles/search.ts';

const KNOWN = allTroubles();
const scan = (...lines: string[]) => scanLogs([{ name: 'log', lines }], KNOWN);
const idOf = ({ name }: { name: string }) => name.split('/')[1];

const FAILED = '2025-01-01 00:00:01,000 ERROR namenode.NameNode: Failed to start namenode.';
const FLUSH = '2025-01-01 00:00:01,000 ERROR x.Y: Error: flush failed for required journal (JAS)';
const QUORUM =
  'a.b.QuorumException: Got too many exceptions to achieve quorum size 2/3. 3 exceptions thrown:';
const FRAME = '\tat a.b.C.run(C.java:12)';
const ODD = 'java.lang.IllegalStateException: the moon is full';

test.each([[[FAILED]], [[]]])(
  'an exception is quoted with a message that begins on its next line, below %j',
  async (head) => {
    const { found, unknown } = await scan(
      ...head,
      'java.io.IOException: ',
      'The moon is full.',
      FRAME,
    );
    expect(found[0]?.unknownError ?? unknown[0]?.text).toBe(
      'java.io.IOException: The moon is full.',
    );
  },
);

test('an RPC client that cannot resolve its server is recognized at level INFO', async () => {
  const { found } = await scan(
    '2025-01-01 00:00:01,000 INFO retry.RetryInvocationHandler: java.net.UnknownHostException: Invalid host name: local host is: (unknown); destination host is: "nn":8020; java.net.UnknownHostException',
  );
  expect(found.map(idOf)).toEqual(['rpc-host-unknown']);
});

test.each([
  [
    'a general error below a general message',
    [FAILED, 'java.lang.NumberFormatException: For input string: "2s"', FRAME],
    ['not-a-number'],
  ],
  [
    'the error of a JournalNode, also without a logger',
    [QUORUM, 'jn1:8485: Incompatible namespaceID for journal Storage Directory /jn: NameNode has'],
    ['journal-of-other-namespace'],
  ],
  [
    'the last exception of a line',
    [
      'ERROR x.Y: Error starting NodeManager: a.b.DBException: IO error: /nm/LOCK: Permission denied',
    ],
    ['local-permission'],
  ],
  [
    'the cause, and not a suppressed exception',
    [FAILED, 'java.net.UnknownHostException: nn', `\tSuppressed: ${ODD}`, `\tCaused by: ${ODD}`],
    ['name-not-resolved'],
  ],
  [
    'the message, if the error says only that a peer is silent',
    [FLUSH, 'java.net.SocketTimeoutException: Read timed out'],
    ['required-journal'],
  ],
  [
    'nothing for such an error of another program',
    ['ERROR shop.Cart: oh', 'java.io.EOFException'],
    [],
  ],
])('explains %s', async (_, lines, ids) => {
  const { found } = await scan(...lines);
  expect(found.map(idOf)).toEqual(ids);
  expect(found.filter(({ unknownError }) => unknownError)).toEqual([]);
  expect(searchTroubles(lines.join('\n'), KNOWN).map(idOf)).toEqual(ids);
});

test.each([
  [[FLUSH, 'java.io.IOException: failed', FRAME, `Caused by: ${ODD}`, FRAME], ODD],
  [[QUORUM, '10.0.0.1:8485: the moon is full', FRAME], 'the moon is full'],
])('quotes an unknown error, and guesses no cause', async (lines, error) => {
  const { found } = await scan(...lines);
  expect(found.map(({ unknownError, causes }) => [unknownError, causes])).toEqual([
    [error, undefined],
  ]);
});

test('lists the errors of unknown entries once, but not those of routine ones', async () => {
  const routine = ['INFO x.Y: goes on', 'java.lang.InterruptedException'];
  const { found, unknown } = await scan(...routine, 'ERROR x.Y: oh', ODD, 'ERROR x.Y: oh', ODD);
  expect([found, unknown]).toMatchObject([[], [{ line: 4, text: ODD }]]);
});

test('quotes a common error of an unknown entry, unless that is a warning', async () => {
  const error = 'java.net.UnknownHostException: db';
  expect((await scan('ERROR x.Y: oh', error)).unknown).toMatchObject([{ text: error }]);
  expect((await scan('WARN x.Y: oh', error)).unknown).toEqual([]);
});

test('puts a cause first if the log has its line', async () => {
  const late = 'ERROR x.Y: Timed out waiting 20000ms for a quorum of nodes to respond.';
  const pause = 'WARN util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC)';
  const firstCause = async (...lines: string[]) => (await scan(...lines)).found[0]?.causes?.[0];
  expect(await firstCause(late, pause)).toMatchObject({ id: 'paused', seen: pause });
  expect(await firstCause(late)).not.toHaveProperty('seen');
});
