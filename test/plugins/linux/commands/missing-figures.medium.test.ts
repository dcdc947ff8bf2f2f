/** A command that depends on a figure that `ps` or `/jmx` lacks is in doubt. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const USE_PS_FIGURES = [
  `ps aux | grep sshd | awk '$3 > 50'`,
  `ps aux > saved; awk -v n=6 '{ sum += $n } END { print sum }' saved`,
  `ps aux | awk '{ split($0, parts); print parts[4] }'`,
  `ps aux | awk '{ print substr($0, 17, 10) }'`,
  `ps -ef | awk '!/00:00:00/'`,
  `ps aux | tr -s ' ' | cut -d' ' -f2,6`,
  `ps aux | tr -s ' ' , | cut -d, -f10`,
  `ps aux | tr -s ' ' '\\n' | tail -5`,
  'ps aux | cut -c17-21',
  'ps aux | rev',
  'ps aux | sort -rnk4 | head -1',
  'ps -ef | sort -k7',
  'ps ax | sort -k4',
  'ps -e | grep -v 00:00:00',
  `ps aux | grep -E ' [5-9][0-9]\\.[0-9] '`,
  `ps aux | sed -E 's/^\\S+ +\\S+ +(\\S+).*/\\1/'`,
  `ps aux | while read a b c rest; do echo $rest | cut -d' ' -f1; done`,
  'ps aux | while read user pid cpu rest; do (echo $cpu); done',
  'ps aux | while read a b c d e rss rest; do ((rss > 5)); done',
  'set -- $(ps aux | grep sshd); echo $6',
  'ps -o rss= -p $$',
  'ps aux --sort=-%mem',
];

const IGNORE_PS_FIGURES = [
  'ps aux | grep NameNode | grep -v grep | wc -l',
  'ps aux | grep 99',
  'ps -ef | grep -o -- "-Dproc_[a-z]*"',
  `ps aux | awk '/sshd/ { print $2, $11, $NF, $0 }'`,
  `ps -ef | awk '{ print $2 "-" $3 }'`,
  `ps aux | tr -s ' ' | cut -d' ' -f2`,
  'ps -ef | cut -c9-16',
  'ps aux | cut -c1-70',
  'ps aux | sort | sort -nk2',
  `ps aux | sed 1d | sed 's/  */ /g' | sed -E 's/^\\S+ ([0-9]+).*/\\1/'`,
  'ps aux | while read user pid cpu rest; do echo $pid $rest; done',
  'set -- $(ps aux | grep sshd); echo $2 "$@"',
  'ps -eo pid,args',
  `dash=-; echo a $dash b | awk '{ print $2 }'`,
];

const USE_ABSENT_ATTRIBUTES = [
  `curl -s 'm1:9870/jmx?get=Hadoop:service=NameNode,name=FSNamesystem::LockQueueLength'`,
  `wget -qO- 'm1:9870/jmx?qry=java.lang:type=Memory'`,
  'curl -s m1:8480/jmx | grep Syncs3600sNumOps',
  'curl -s m1:9870/jmx | grep -A 3 MissingBlocks | grep LockQueueLength',
  `grep -E 'MissingBlocks|TotalCompilationTime' beans`,
  'grep -i -m 1 peakthreadcount beans',
  'echo Uptime > wanted; grep -f wanted beans',
  `awk -F : '$1 ~ "LoadedClassCount" { print $2 }' beans`,
  `awk -v key=VmVendor '$0 ~ key' beans`,
  `sed -n 's/.*"AvailableProcessors" : //p' beans`,
  `jq '.beans[].Blocks' beans`,
  `jq '.beans[] | {name, VmName}' beans`,
  `jq --arg key VmVersion '.beans[][$key]' beans`,
  `jq '.beans[0]' beans > bean; jq '.["tag.ProcessName"]' bean`,
];

const USE_PRESENT_ATTRIBUTES = [
  'curl -s m1:9870/jmx > beans; cp beans SavedBeans; grep -i missingblocks SavedBeans',
  `grep -e observer -e '"State" : "stopping"' -e 'Safe mode is ON' -e worker7 beans`,
  `grep -oP '"MissingBlocks"\\s*:\\s*\\K[[:digit:]]+' beans`,
  'cat beans | grep LiveNodes | grep -c Decommissioned',
  `awk '/MissingBlocks/ { lostCount = $3; print "LostCount", lostCount / 2, NR / 2 }' beans`,
  `sed 's/MissingBlocks/LostCount/' beans`,
  `jq '.beans[] | select(.name == "a.b") | {lost: .MissingBlocks} | .lost' beans`,
  `jq '.beans[].DeadNodes // empty | fromjson | to_entries[] | .key, .value.decommissioned' beans`,
];

test('only the scripts that use a missing figure get a note', async () => {
  const expected = [...USE_ABSENT_ATTRIBUTES, ...USE_PS_FIGURES];
  const scripts = [...USE_PRESENT_ATTRIBUTES, ...IGNORE_PS_FIGURES, ...expected];
  const timeline = scripts.flatMap((script, at) => [
    { host: 'm1', write: `/tmp/${at}.sh`, content: `${script}\necho end\n` },
    { host: 'm1', run: `bash /tmp/${at}.sh`, expect: { contains: 'end' } },
  ]);
  const played = await play({ cluster: 'quorate/hdfs-ha-tuned', timeline }, { executor: 'inline' });

  const { vacuous, caveats = [] } = played.expectPassed().result;
  const notes = vacuous.filter(({ code }) => code === 'check/script-incomplete');
  const noted = scripts.filter((_, at) => notes.some(({ check }) => check.includes(`/${at}.sh`)));
  expect(noted).toEqual(expected);
  expect(caveats.filter(({ text }) => text.includes('Part of /jmx'))).toHaveLength(1);
});

test.each([
  ['ps aux', 1],
  ['ps -eo pid,args', 0],
])('the run says whether `expect` has read dashes of `%s`', async (run, caveatCount) => {
  const timeline = [{ host: 'm1', run, expect: { contains: 'sshd' } }];
  const played = await play({ cluster: { hosts: ['m1'] }, timeline }, { strict: true });

  const { caveats = [] } = played.expectPassed().result;
  expect(caveats.filter(({ text }) => text.includes('CPU and memory columns'))).toHaveLength(
    caveatCount,
  );
});
