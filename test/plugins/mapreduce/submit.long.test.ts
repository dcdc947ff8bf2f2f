/**
 * What `yarn jar` prints, as it was recorded on a cluster of Hadoop 3.3.6 and printed again on a
 * simulated one: jobs that succeed, one that outlives its ResourceManager, and one that fails.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const RECORDED = readFileSync(new URL('./golden/submit.txt', import.meta.url), 'utf8');

const FOLDER = 'hadoop-3.3.6/share/hadoop/mapreduce';
const JARS = {
  examples: `${FOLDER}/hadoop-mapreduce-examples-3.3.6.jar`,
  tests: `${FOLDER}/hadoop-mapreduce-client-jobclient-3.3.6-tests.jar`,
} as const;

/** Counters that a simulation cannot have, or that docs/evidence/fidelity/yarn.md leaves out. */
const NOT_MODELLED =
  /\t\t(FILE: .*|HDFS: .*(operations|erasure).*|(GC|CPU) time.*|.*(memory|heap).*|[A-Z_]+=0)\n/g;

/** What must differ between two clusters. Progress depends on the speed of the machines. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  [NOT_MODELLED, ''],
  [/\tShuffle Errors\n/, ''],
  [/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[,.]\d{3}/g, '<time>'],
  // Whether the client notices the end of an ApplicationMaster before the ResourceManager.
  [/.*ipc.Client: Retrying connect.*\n/g, ''],
  [/.*mapreduce.Job: {2}map (?!0% reduce 0%|100% reduce 100%).*\n/g, ''],
  [/\d{13}_\d{4}/g, '<id>'],
  [/(127\.0\.1|192\.168\.0)\.\d:\d+/g, '<address>'],
  [/\bm\d\b/g, '<host>'],
  [/(?<=milliseconds.*=|\(ms\)=|Counters: |Finished in )[\d.]+/g, '<n>'],
  // The path of a file of `pi` has a random number.
  [/(?<=bytes read=|split bytes=)(288|524|28\d|5[12]\d)$/gm, '<n>'],
];

const plain = (text: string): string =>
  OWN.reduce((said, [pattern, sign]) => said.replace(pattern, sign), text);

/** The recorded commands with one stream below the other, as a terminal without order shows them. */
function recorded(): { run: string; said: string; exit: number }[] {
  return RECORDED.split(/^\$ /m)
    .slice(1)
    .map((block) => {
      const [run = '', ...lines] = block.trimEnd().split('\n');
      const exit = Number(lines.pop()!.replace('exit ', ''));
      const on = (stream: string): string =>
        lines.flatMap((line) => (line.startsWith(stream) ? [`${line.slice(2)}\n`] : [])).join('');
      return { run, said: plain(on('1') + on('2')), exit };
    });
}

const command = (run: string): string =>
  run.replace(/jar (\w+)/, (_all, jar: keyof typeof JARS) => `jar ${JARS[jar]}`);

const RUNNING = [{ expect: { count: 'running MRAppMaster', is: 1 }, within: '60s' }];

/** Kills the only ApplicationMaster, `seconds` after it has begun to work. */
const killMaster = (seconds: number) => [
  ...RUNNING,
  { wait: `${seconds}s` },
  { fault: 'kill', process: 'MRAppMaster' },
];

test('yarn jar prints what the real one does, through failures', async () => {
  const all = recorded();
  const [pi, count, again, failover, killed] = all.map(({ run, exit }) => ({
    host: 'm1',
    run: command(run),
    expect: { exit },
  }));
  const played = await play({
    cluster: 'clusters/yarn-ha/cluster.yaml',
    timeline: [
      pi,
      { host: 'm1', run: "printf 'to be or not to be\\nthat is the question\\n' > hamlet.txt" },
      { host: 'm1', run: 'hdfs dfs -mkdir -p /in && hdfs dfs -put hamlet.txt /in/' },
      count,
      again,
      {
        parallel: [
          failover,
          {
            steps: [
              ...RUNNING,
              { wait: '9s' },
              { fault: 'kill', process: 'active ResourceManager' },
            ],
          },
        ],
      },
      { parallel: [killed, { steps: [...killMaster(5), ...killMaster(0)] }] },
    ],
  });
  played.expectPassed();
  const seen = played.steps
    .flatMap(({ commands }) => commands)
    .filter(({ text }) => text.includes('yarn jar'))
    .map(({ text, exit, output }) => {
      const on = (stream: string): string =>
        output.map((part) => (part.stream === stream ? part.text : '')).join('');
      return { run: text, said: plain(on('stdout') + on('stderr')), exit };
    });
  expect(seen).toEqual(all.map((one) => ({ ...one, run: command(one.run) })));
});
