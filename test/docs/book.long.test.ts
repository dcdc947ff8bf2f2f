/** The book can be typed into `quorate shell`, with only the corrections of docs/course/claims.md. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quorate } from '../support/cli.ts';

test('the commands of the textbook, typed by hand, end with a failover', async () => {
  const book = readFileSync('test/fixtures/book.txt', 'utf8');
  const shell = ['shell', 'clusters/ha-hdfs/by-hand.yaml', '--executor', 'inline'];
  const { code, stdout } = await quorate(shell, {}, '.', book);
  const count = (pattern: RegExp) => stdout.match(pattern)?.length ?? 0;
  // A13: nn2 ends at the first `start-dfs.sh`, which may say so.
  expect(stdout.match(/^.*(ERROR:|not found|No such file).*$/gm) ?? []).toEqual(
    stdout.match(/^m2: ERROR: Cannot set priority.*$/gm) ?? [],
  );
  const programs = [
    'DataNode',
    'JournalNode',
    'QuorumPeerMain',
    'NameNode',
    'DFSZKFailoverController',
  ];
  expect(programs.map((name) => count(new RegExp(`^\\d+ ${name}$`, 'gm')))).toEqual([
    3, 3, 3, 2, 2,
  ]);
  expect(
    [/^Mode: leader$/gm, /^Mode: follower$/gm, /^active$/gm, /^standby$/gm].map(count),
  ).toEqual([1, 2, 1, 1]);
  expect(code).toBe(0);
});

test('telnet shows an answer before the next line, and ends as tutorials end it', async () => {
  const typed = 'telnet m2 2181\nsrvr\ntelnet m2 2181\n^]\nquit\nhostname\ntelnet m2 22\n^C\n';
  const { stdout } = await quorate(['shell', 'clusters/zk-ensemble/cluster.yaml'], {}, '.', typed);
  expect(stdout).toMatch(/^SSH-2.0-OpenSSH_9.2p1$/m);
  expect(stdout).toMatch(/Mode: \w+\n.*by foreign host.\n.*telnet> .*Connection closed.\nm1\n/s);
});

test.each([
  ['A5', /^Known trouble: .*myid: No such file/m, /creates a file, but not its directory/],
  ['A4', /^Known trouble: myid file is missing/m, /a variable in \/etc\/profile has no effect/],
  ['A6', /^Known trouble: but there is no HDFS_ZKFC_USER/m, /one in sbin has no effect/],
])('without the correction %s, the command that fails gets a hint', async (row, offer, reason) => {
  const lines = readFileSync('test/fixtures/book.txt', 'utf8').split('\n');
  const fails = { A5: 'echo 1 >>', A4: 'zkServer.sh start', A6: 'start-dfs.sh' }[row]!;
  const typed = lines
    .slice(0, lines.findIndex((line) => line.startsWith(fails)) + 1)
    .filter((line) => !line.endsWith(`# ${row}`));
  const shell = ['shell', 'clusters/ha-hdfs/by-hand.yaml', '--executor', 'inline'];
  const { stdout } = await quorate(shell, {}, '.', `${typed.join('\n')}\nls /none\n:hint\n`);
  expect(stdout.match(/^Known trouble.*/gm)).toEqual([expect.stringMatching(offer)]);
  expect(stdout).toMatch(reason);
});
