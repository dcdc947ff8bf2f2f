/**
 * What `mapred job` prints for running and for finished jobs, as it was recorded on a cluster of
 * Hadoop 3.3.6 and typed again on a simulated one. Stacks of Java, counters that docs/evidence/fidelity/yarn.md
 * leaves out, and the analysis of reduce tasks are left out of the recording.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { apartFromHelp } from '../../support/help.ts';
import { play } from '../../support/play.ts';

const RECORDED = readFileSync(new URL('./golden/mapred-job.txt', import.meta.url), 'utf8');
const JARS = 'hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce';
const SLEEP = 'sleep -m 2 -r 1 -mt 90000 > sleep.txt 2>&1 &';
/** Writes the ids that the recorded commands use as variables. */
const FIND_JOBS = `
cluster=$(mapred job -list 2>/dev/null | grep -o '^ *job_[0-9]*')
echo "SLEEP=$(echo $cluster)_0001; PI=$(echo $cluster)_0002" > jobs.sh
`;

/** What must differ between two clusters. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  // The shell reports the end of the background job at whichever prompt comes next.
  [/^\[1\]\+ +Exit 1 .*\n/gm, ''],
  // A cluster with one ResourceManager says how it connects.
  [/.*DefaultNoHARMFailoverProxyProvider.*\n/g, ''],
  [/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/gm, '<time>'],
  [/\d\d-\w{3}-\d{4} \d\d:\d\d:\d\d/g, '<date>'],
  [/(?<=done\/)\d{4}\/\d\d\/\d\d/g, '<day>'],
  [/\b(\d+mins, )?\d+sec\b/g, '<span>'],
  [/\b\d{13}(?=\t)/g, '<ms>'],
  [/\d{13}_(?=\d{4})/g, '<id>_'],
  [/(?<=hdfs:\/\/)[\w:-]+/g, '<namenode>'],
  // How much has started, and who is the fastest, depends on the speed of the machines.
  [/(?<=RUNNING.*DEFAULT\t +)\d.*M(?=\t)/g, '<use>'],
  [/(?<=\(\) completion: )0\.\d+/g, '<part>'],
  [/(?<=(best performing|last) map task \w+)\d/g, '<task>'],
  // Counters of time, and of files whose path has a random number.
  [/(?<=Counters: |\(ms\)=|milliseconds.*=|bytes read=|split bytes=)\d+/g, '<n>'],
  [/(?<=\((ms)\)|milliseconds.*|bytes read +|split bytes +)\|.*/g, '|<n>'],
  [/(^m\d\ttask_.*\n)+/gm, '<nodes>\n'],
];

const plain = (text: string): string =>
  OWN.reduce((said, [pattern, sign]) => said.replace(pattern, sign), text);

interface Typed {
  readonly run: string;
  readonly exit: number;
  readonly said: string;
}

const recorded = (): Typed[] =>
  RECORDED.split(/^\$ /m)
    .slice(1)
    .map((block) => {
      const [run = '', ...lines] = block.trimEnd().split('\n');
      const exit = Number(lines.pop()?.replace('exit ', ''));
      const on = (stream: string): string =>
        lines.flatMap((line) => (line.startsWith(stream) ? [`${line.slice(2)}\n`] : [])).join('');
      return { run, exit, said: plain(on('1') + on('2')) };
    });

test('mapred job prints what the real one does', async () => {
  // `-events` is declared absent, so it is refused before its arguments are looked at.
  const all = recorded().filter(({ run }) => !run.includes('-events'));
  const typed = all.map(({ run, exit }) => ({
    host: 'm1',
    run: `. ./jobs.sh; ${run}`,
    expect: { exit },
  }));
  const killed = all.findIndex(({ run }) => run.includes('-kill')) + 1;
  const played = await play({
    cluster: {
      extends: 'clusters/yarn-ha/one-host.yaml',
      conf: { 'mapred-site.xml': { 'mapreduce.jobhistory.address': 'm1:10020' } },
    },
    timeline: [
      { host: 'm1', run: `yarn jar ${JARS}-client-jobclient-3.3.6-tests.jar ${SLEEP}` },
      { expect: { count: 'map YarnChild', is: 2 }, within: '60s' },
      { host: 'm1', run: FIND_JOBS },
      ...typed.slice(0, killed),
      { host: 'm1', run: `yarn jar ${JARS}-examples-3.3.6.jar pi 2 2` },
      { host: 'm1', run: 'mapred --daemon start historyserver' },
      { expect: { role: 'JobHistoryServer', host: 'm1', is: 'serving' }, within: '10s' },
      ...typed.slice(killed),
      { host: 'm1', run: 'cat sleep.txt' },
    ],
  });
  played.expectPassed();
  const commands = played.steps.flatMap((step) => step.commands);
  const seen = commands
    .filter(({ text }) => text.startsWith('. ./jobs.sh; '))
    .map(({ text, exit, output }) => {
      const on = (stream: string): string =>
        output.map((part) => (part.stream === stream ? part.text : '')).join('');
      return { run: text.slice(13), exit, said: plain(on('stdout') + on('stderr')) };
    });
  expect(apartFromHelp(seen, all)).toEqual(all);
  const log = commands.at(-1)?.output.map(({ text }) => text);
  expect(log?.join('')).toMatch(/failed with state KILLED due to: Kill job \w+ received from root/);
});
