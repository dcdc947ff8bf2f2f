/** Where a real host may answer differently, the step gets a doubting note. Its harmless neighbour gets none. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const script = (firstLine: string) => `printf '#!${firstLine}\\ntrue\\n' > s; chmod +x s; sudo ./s`;

test.each([
  ['x=$(echo a &)', 'x=$(echo a & wait)'],
  [
    'x=$(sleep 9 &)',
    'x=$( (sleep 9; true) > log & (sleep 9 > log) & (exec > log; sleep 9; true) &)',
  ],
  ['ssh h "cd && nohup sleep 9 > log 2>&1 &"', 'ssh h "cd; nohup sleep 9 > log 2>&1 &"'],
  ['ssh h "echo a &"', 'ssh h "echo a & wait"'],
  ['(trap : PIPE; sleep 1; echo a) | true', '(trap : PIPE; sleep 1; /bin/echo a) | true'],
  ['touch $(sleep 2; echo f) &', 'touch $(echo f) &'],
  ['f() { :; }; type f', 'f() { :; }; type f > /dev/null; type -t f'],
  [
    'id; cp /bin/true /usr/local/bin/id; id',
    'uname; cp /bin/true /usr/local/bin/uname; hash -r; uname',
  ],
  [script('/bin/bash -eu -o pipefail'), script('/bin/bash -eu')],
  [script('/usr/bin/env bash -e'), script('/usr/bin/env bash')],
  [script('/bin/bash\\r'), script(' /bin/sh - ')],
  [script('/usr/bin/python3'), script('/bin/bash --login')],
  ['echo /proc/[0-9]*', 'test -d /proc/$$ && ! test -e /proc/99999/status'],
  ['echo never | tee /sys/kernel/mm/x', 'echo a | tee /dev/null /dev/stderr'],
  ['test -b /dev/sda', 'test -c /dev/null'],
  ['echo 3 > a; rsync -a a b', 'echo 1 > a; echo 2 > b; rsync -ac a b'],
  ['echo é | sed "s/x*/-/g"', 'echo é | sed "s/ *//g; s/^/#/g"'],
  ['sudo -u hdfs sed -i 1d /etc/f', 'touch /etc/f; chown hdfs /etc/f; sed -i 1d /etc/f'],
  ['ssh -o RequestTTY=force h true', 'ssh -o RequestTTY=no h true'],
  [
    "awk 'BEGIN { a[-1]; a[2]; for (k in a) print k }'",
    "awk 'BEGIN { a[-1]; a[2]; for (k in a) n++ }'",
  ],
  ['chmod 700 /d; sudo -u hdfs cat /d/f', 'mkdir /d; touch /d/f; sudo -u hdfs cat /d/f'],
  ['ln -s /var/log l; ls l/..', 'mkdir v1; ln -s v1 current; ls current/..'],
  ['sed q <(echo a; sleep 2)', 'diff <(echo a | sort) <(ssh h "sleep 2; echo a")'],
  ['f() { ln -s $1 link; jq . link; }; f <(sleep 2)', 'cat <(sleep 2)'],
  ['sed q < <(echo a; sleep 2)', 'read a < <(sleep 2; echo a)'],
  ['chmod 700 /d; su hdfs -c "cd /d"', 'mkdir /d; su hdfs -c "cd /d"'],
  ['sudo job', 'echo : > /opt/job; chmod +x /opt/job; PATH=/bin:/opt; sudo /opt/job && sudo id'],
  [
    'sudo bash -c job',
    'echo : > /opt/job; chmod +x /opt/job; PATH=/bin:/opt; sudo bash -c "PATH=/opt job"',
  ],
  ['bash -ec "declare -i k; k=1+"', 'bash -ec "declare -i k; k=1+1"'],
  ['ls /usr/bin | grep python', 'ls /etc /usr/bin/ls'],
  ['echo /usr/bin/python*', 'echo /etc/host* /usr/b?n'],
  ['find /usr/bin -name "p*"', 'find /usr -maxdepth 1 -name python3'],
  ['find / -path /etc -prune -o -name python3 -print', 'find / -name hosts'],
  ['find / -name python3', 'find / -name passwd'],
  ['tar cf a.tgz f; gunzip a.tgz', 'touch f; tar czf b.tgz f; zcat b.tgz | tar t'],
  ['tar cf a f; tar tzf a', 'touch f; tar czf a f; tar tf a && tar tzf a'],
  ['tar cz f | tar t', 'touch f; tar c f | gzip | tar tz'],
  ['a=$(echo a | gzip)', 'a=$(echo é)'],
  ['echo a | gzip | read a', 'echo é | read a'],
  ['stat -c %i /etc', 'stat -c "%Y %%i" /etc'],
  ['id > f 2> f', 'id >> f 2>> f; id > f 2>&1'],
  ['test -f /proc/version', 'test -f /etc/os-release'],
  [`echo é | awk 'gsub(/x*/, "-")'`, `echo é | awk 'gsub(/ */, "")'`],
])('`%s` is noted, and `%s` is not', async (noted, harmless) => {
  const timeline = [
    { host: 'h', run: harmless },
    { host: 'h', run: noted, exit: 'any' },
    { host: 'h', run: 'sleep 1' },
  ];
  const run = await play(
    { cluster: { plugins: ['linux'], hosts: ['h'] }, timeline },
    { executor: 'inline' },
  );

  run.expectPassed();
  const notes = run.result.vacuous.filter(({ code }) => code === 'check/script-incomplete');
  expect(new Set(notes.map(({ check }) => check))).toEqual(new Set([`run: ${noted}`]));
  expect(notes.map(({ effect }) => effect)).toContain('doubts');
});

test('tools other than `hdfs dfs` name webhdfs: as not modelled', async () => {
  const cluster = { hosts: { h: { roles: ['NameNode', 'DataNode'] } } };
  const timeline = ['groups -fs', 'fsck'].map((tool) => ({
    host: 'h',
    run: `hdfs ${tool} webhdfs://h:9870/`,
    exit: 'any',
  }));
  const { result } = await play({ cluster, start: 'configured', timeline }, { executor: 'inline' });

  expect(result.vacuous.filter(({ why }) => why.includes('webhdfs: outside'))).toHaveLength(2);
});
