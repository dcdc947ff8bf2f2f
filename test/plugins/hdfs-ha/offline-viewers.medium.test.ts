/**
 * `hdfs oev` and `hdfs oiv` show the edits and the image of a short session as those of Hadoop 3.3.6 did,
 * for the same session on a real cluster.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { CommandResult } from '../../../core/result/step.ts';
import { play } from '../../support/play.ts';

const SESSION = `
echo hello > a.txt
hdfs dfs -mkdir /tmp
hdfs dfs -chmod 1777 /tmp
hdfs dfs -mkdir /d
hdfs dfs -put a.txt /d/a
hdfs dfs -appendToFile a.txt /d/a
hdfs dfs -chmod 700 /d
hdfs dfs -chown bob:staff /d/a
hdfs dfs -setrep 2 /d/a
hdfs dfs -mv /d/a /d/b
hdfs dfs -touchz /empty
hdfs dfs -cat /d/b
hdfs dfs -truncate -w 3 /d/b
hdfs dfs -rm -skipTrash /empty
hdfs dfs -touch /t
hdfs dfsadmin -setQuota 100 /d
hdfs dfsadmin -setSpaceQuota 1g /d
hdfs dfsadmin -rollEdits
hdfs dfsadmin -safemode enter
hdfs dfsadmin -saveNamespace
cd /root/hdfs/namenode/current
`;
const EDITS = 'edits_0000000000000000001-0000000000000000030';
const IMAGE = 'fsimage_0000000000000000032';

/** What must differ between two clusters. Clients of the simulated one ask for less at the start. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  [/\b1[79]\d{11}\b/g, '<ms>'],
  [/DFSClient_NONMAPREDUCE_-?\d+_\d+/g, '<client>'],
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '<id>'],
  [/\b(192\.168\.0|127\.0\.1)\.\d\b/g, '<address>'],
  [/20\d\d-\d\d-\d\d \d\d:\d\d/g, '<time>'],
  [/(?<=<RPC_CALLID>)\d+/g, '<n>'],
  [/(?<=<namespaceId>)\d+/g, '<id>'],
];

function alike(text: string): string {
  return OWN.reduce((left, [pattern, sign]) => left.replace(pattern, sign), text).trimEnd();
}

function textOf({ output }: CommandResult): string {
  const printed = output.filter(({ stream }) => stream === 'stdout');
  return printed.map(({ text }) => text).join('');
}

const VIEWS: readonly (readonly [golden: string, run: string])[] = [
  ['edits.xml', `hdfs oev -i ${EDITS} -o /root/out`],
  ['stats.txt', `hdfs oev --processor stats -i ${EDITS} -o /root/out`],
  ['image.xml', `hdfs oiv -p XML -i ${IMAGE} -o /root/out`],
  ['delimited.txt', `hdfs oiv -p Delimited --inputFile ${IMAGE} -o /root/out`],
  ['distribution.txt', `hdfs oiv -p FileDistribution -i ${IMAGE} -o /root/out`],
];

const FAILURES: readonly (readonly [run: string, why: string])[] = [
  ['hdfs oev -i nope -o x', 'Encountered exception. Exiting: nope'],
  [
    'hdfs oev -i VERSION -o x',
    'Encountered exception. Exiting: Unexpected version of the file system log file: ',
  ],
  ['hdfs oiv -p XML -i nope', 'Encountered exception.  Exiting: nope (No such file or directory)'],
  ['hdfs oiv -p XML -i VERSION', 'Encountered exception.  Exiting: Unrecognized FSImage'],
  [`hdfs oiv -p Foo -i ${IMAGE}`, 'Invalid processor specified : Foo'],
];

test('the offline viewers show what the real ones do', async () => {
  const played = await play({
    cluster: {
      extends: 'clusters/ha-hdfs/cluster.yaml',
      conf: { 'hdfs-site.xml': { 'dfs.namenode.accesstime.precision': 1 } },
    },
    start: 'running',
    timeline: [
      { host: 'm1', run: SESSION },
      ...VIEWS.flatMap(([, run]) => [
        { host: 'm1', run },
        { host: 'm1', run: 'cat /root/out' },
      ]),
      ...FAILURES.map(([run, why]) => ({
        ...{ host: 'm1', run, exit: 255 },
        expect: { stderr: { contains: why } },
      })),
    ],
  });
  played.expectPassed();
  const shown = played.result.steps
    .filter(({ setup, title }) => !setup && title.endsWith('cat /root/out'))
    .map(({ commands }) => textOf(commands[0]!));
  for (const [at, [file]] of VIEWS.entries()) {
    const golden = readFileSync(new URL(`./golden/offline/${file}`, import.meta.url), 'utf8');
    expect(alike(shown[at]!), file).toBe(alike(golden));
  }
});
