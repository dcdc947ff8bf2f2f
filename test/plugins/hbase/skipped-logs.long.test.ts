/** Which losses of edits `hbase/acknowledged-survive` excuses when `hbase.hlog.split.skip.errors` is set. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const FOLDER = resolve('test/apache/hbase');
const cluster = {
  extends: `${FOLDER}/cluster.yaml`,
  conf: { 'hbase-site.xml': { 'hbase.hlog.split.skip.errors': true } },
};
const LOGS = "$(hdfs dfs -ls -C '/hbase/WALs/m3,*' | grep -v meta)";
const CRASH = [
  { fault: 'kill', process: 'HRegionServer', host: 'm3' },
  { wait: { event: 'hbase/server-recovered' }, within: '3m' },
];
const REPLACE_FIRST = 'echo garbage | hdfs dfs -put -f - $1';
const LOSE_BLOCK_OF_FIRST = `rm $(grep -rl '"a1"' /root/hdfs/datanode)`;

/** Writes four edits to each of the logs `$1` and `$2`, runs the commands, and kills the server. */
function crashAfter(...commands: string[]) {
  const timeline = [
    { use: `${FOLDER}/write-logs.yaml`, with: { logs: 2 } },
    { host: 'm1', run: [`set -- ${LOGS}`, ...commands].join('\n') },
    ...CRASH,
  ];
  return play({ cluster, timeline }, { strict: true });
}

test.each([
  { log: 'the last log', lost: 4, command: 'echo garbage | hdfs dfs -put -f - $2' },
  {
    log: 'half of the first log',
    lost: 2,
    command: `hdfs dfs -cat $1 | sed '/"b1"/s/^/#/' > /tmp/bad && hdfs dfs -put -f /tmp/bad $1`,
    // A real server may take damage after the first edit for the end of the log.
    doubt: 'check/not-modelled',
  },
])(
  'a note counts the edits that are lost if a command replaces $log',
  async ({ command, lost, doubt }) => {
    const run = await crashAfter(command);
    if (doubt) run.expectFailed(doubt);
    else run.expectPassed();
    const note = run.result.vacuous.find(({ code }) => code === 'check/loss-excused');
    expect(note?.why).toContain(`edits lost: ${lost}`);
  },
);

test.each([
  { when: 'another log is gone too', commands: [REPLACE_FIRST, 'hdfs dfs -rm $2'] },
  {
    when: 'a good copy has replaced the log, and has lost its block',
    commands: ['hdfs dfs -get $1 /tmp/good', 'hdfs dfs -put -f /tmp/good $1', LOSE_BLOCK_OF_FIRST],
  },
])('the invariant fails if $when', async ({ commands }) => {
  const { result } = await crashAfter(...commands);
  expect(result.failure?.by).toBe('hbase/acknowledged-survive');
});

test('without the key, the run notes the pause between the attempts', async () => {
  const { result } = await play({
    cluster: cluster.extends,
    timeline: [{ host: 'm1', run: `set -- ${LOGS}; ${REPLACE_FIRST}` }, CRASH[0], { wait: '10s' }],
  });
  expect(result.caveats?.map(({ name }) => name)).toEqual([
    'the immediate retry of a failed log split',
  ]);
});

test('a workload counts the excused edits as lost', async () => {
  const run = await play({
    cluster,
    workloads: { rows: { workload: 'hbase/rows', host: 'm1', regions: 4, every: '2s' } },
    timeline: [
      { wait: '10s' },
      { fault: 'pause', process: 'HRegionServer', host: 'm3' },
      { host: 'm1', run: `set -- ${LOGS}; ${REPLACE_FIRST}` },
      ...CRASH,
    ],
    eventually: [{ measure: 'rows.lost', is: 'at least 1' }],
  });
  run.expectPassed();
});
