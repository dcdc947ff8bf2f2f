/**
 * What users may do: a session of `hdfs dfs` and `hdfs dfsadmin`, recorded on a cluster of Hadoop 3.3.6
 * with files of root, alice and bob, and typed again on a simulated one. Stacks of Java are left out.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

interface Typed {
  readonly user: string;
  readonly run: string;
  readonly exit: number;
  readonly output: string;
}

const RECORDED: readonly Typed[] = JSON.parse(
  readFileSync(new URL('./golden/permissions.json', import.meta.url), 'utf8'),
);

/** Without what must differ between two clusters. */
function asRecorded(text: string): string {
  return text
    .replace(/192\.168\.0\.\d/g, '<address>')
    .replace(/ +\d+ \d{4}-\d\d-\d\d \d\d:\d\d/g, ' <size> <date>');
}

const typed = (user: string, run: string) => ({
  host: 'm1',
  run: `HADOOP_USER_NAME=${user} hdfs ${run}`,
  expect: { exit: 'any' },
});

test('users are refused what the real NameNode refuses them', async () => {
  const timeline = RECORDED.map(({ user, run }) => typed(user, run));
  const played = await play({ cluster: 'clusters/ha-hdfs/cluster.yaml', timeline });
  played.expectPassed();
  const commands = played.steps.filter(({ setup }) => !setup).flatMap((step) => step.commands);
  const seen = commands.map(({ exit, output }, at) => {
    const printed = output.filter(({ stream }) => stream !== 'typed').map(({ text }) => text);
    return { ...RECORDED[at], exit, output: asRecorded(printed.join('')) };
  });
  expect(seen).toEqual(RECORDED);
});

test('without dfs.permissions.enabled, everybody may do everything', async () => {
  const conf = { 'hdfs-site.xml': { 'dfs.permissions.enabled': false } };
  const played = await play({
    cluster: { extends: 'clusters/ha-hdfs/cluster.yaml', conf },
    timeline: [
      typed('alice', 'dfs -mkdir /a'),
      typed('bob', 'dfs -chown bob /a'),
      { host: 'm1', run: 'hdfs dfs -stat %u /a', expect: 'bob' },
    ],
  });
  played.expectPassed();
});
