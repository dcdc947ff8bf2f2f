/** The tools that operations scripts take for granted. The expected outputs are those of Debian 12. */

import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { compress, expand } from '../../../../plugins/linux/lib/gzip.ts';
import { play } from '../../../support/play.ts';

const cluster = { plugins: ['linux'], hosts: ['m1', 'm2'] };

async function resultOf(run: string) {
  const timeline = [{ wait: '1s' }, { host: 'm1', run, exit: 'any' }];
  const { steps } = await play({ cluster, timeline }, { executor: 'inline', strict: false });
  const command = steps.at(-1)!.commands[0]!;
  const texts = command.output.flatMap(({ stream, text }) => (stream === 'typed' ? [] : text));
  return { output: texts.join('').trimEnd(), isRefused: command.notModelled !== undefined };
}

test.each([
  [`echo '{"a":" x "}' | jq -j .a; echo '|'`, ' x |'],
  [`echo '[1]' > f; echo '.[0] + $n' > p; N=2; jq --argjson n $N -f p f`, '3'],
  ['echo false | jq -e .; echo $?', 'false\n1'],
  ['jq . absent; echo $?', 'jq: error: Could not open file absent: No such file or directory\n2'],
  [`date -s '2030-01-02 03:04:05' > /dev/null; jq -nr 'now | todate'`, '2030-01-02T03:04:05Z'],
  [`WHO=me jq -nr '$ENV.WHO'`, 'me'],
  [`jq -nc '"5 Mar 2024" | strptime("%d %b %Y") | mktime | localtime'`, '[2024,2,5,0,0,0,2,64]'],
  ['echo kept | { jq -n 1; cat; }', '1\nkept'],
  [`jq -n '[range(300000) | tostring] | length'`, '300000'],

  [`echo 'scale=2; 100 * 7 / 9; 1 / 4 > .2' | bc`, '77.77\n1'],
  [
    `echo 'l(1024) / l(2); scale=4; e(-1); l(.5)' | bc -l`,
    '10.00000000000000000010\n.3678\n-.6931',
  ],
  ['seq 5 | column -c 24; seq 5 | column -x -c 24', '1\t3\t5\n2\t4\n1\t2\t3\n4\t5'],
  [
    `echo '<a> <b><c/></b><d> </d><e>x<c/></e></a>' | xmllint --format - | tail -n +2`,
    '<a>\n  <b>\n    <c/>\n  </b>\n  <d> </d>\n  <e>x<c/></e>\n</a>',
  ],
  [`echo " * 100" | bc; echo $?`, '(standard_in) 1: syntax error\n0'],

  ['tput setaf 1; tput sgr0; tput cols', '\x1b[31m\x1b(B\x1b[m80'],
  ['ssh m2 tput bold; echo $?', 'tput: No value for $TERM and no -T specified\n2'],
  ['logger -t job done && echo text | mail -s subject root && lsb_release -sc', 'bookworm'],
  [`logger -s -p local0.err -t job done 2>&1 | sed 's/>.*:[0-9][0-9] />/'`, '<131>job: done'],
  ['logger -p loud x', 'logger: unknown priority name: loud'],
  [`runuser -u hdfs -- id -un; runuser -l hbase -c 'pwd'`, 'hdfs\n/home/hbase'],
  ['sudo -u hdfs runuser -u root id', 'runuser: may not be used by non-root users'],

  [
    '(flock l sleep 5 &); sleep 1; flock -n l true; echo $?; flock -E 9 -w 1 l true; echo $?',
    '1\n9',
  ],
  [`(flock l -c 'sleep 2; echo one' &); sleep 1; flock -w 60 l echo two`, 'one\ntwo'],
  [
    '(flock -s l sleep 5 &); sleep 1; flock -sn l echo shared; flock -n l true; echo $?',
    'shared\n1',
  ],
  [`flock l -c 'sleep 5 &'; flock -n l true; echo $?; flock l echo free`, '1\nfree'],
  [`flock -o l -c 'sleep 5 &'; flock -n l echo free`, 'free'],

  [`seq 9 > f; touch -t 202001020304 f; gzip f; date -r f.gz +%F; zcat f | wc -l`, '2020-01-02\n9'],
  ['seq 3 > f; tar cf t.tar f; gzip t.tar; tar tzf t.tar.gz', 'f'],
  ['seq 3 > f; tar czf t.tgz f; gunzip t.tgz; tar tf t.tar', 'f'],
  ['seq 3 > f; tar -c f | gzip | tar xzf - -C /tmp; cat /tmp/f', '1\n2\n3'],
  ['echo plain > f.gz; gunzip f.gz; echo $?', '\ngzip: f.gz: not in gzip format\n1'],

  [
    `mkdir d; touch -d '8 days ago' d/old; cp -p d/old d/copy; touch d/new; find d -mtime +7`,
    'd/copy\nd/old',
  ],
  [
    'mkdir d; touch d/a d/b d/c; sleep 3m; chmod 600 d/a; mv d/b d/e; find d -type f -cmin -1',
    'd/a\nd/e',
  ],
  ['mkdir d; touch d/a; find d -type f -exec false \\; -print', ''],
  ['mkdir -p d/e/f; find d -mindepth 1 -empty -print -delete', 'd/e/f\nd/e'],
  [
    'mkdir -p d/e; find d -name e -exec rm -r {} \\; ; echo $?',
    'find: ‘d/e’: No such file or directory\n1',
  ],

  [
    `touch -d @86400 f; chown hdfs f; tar cjf t f; tar xf t -C /var/tmp; stat -c '%Y %U' /var/tmp/f`,
    '86400 hdfs',
  ],
  ['touch f; chown hdfs f; tar c f | tar x --no-same-owner -C /tmp; stat -c %U /tmp/f', 'root'],
  [
    'touch -d @86400 f; rsync -a f m2:g; scp -p m2:g h; scp -p h m2:i; ssh m2 stat -c %Y i',
    '86400',
  ],

  [
    `printf '%s\\n' a a | passwd hdfs`,
    'New password: Retype new password: passwd: password updated successfully',
  ],
  ['seq 2 | passwd hdfs 2> /dev/null; echo $?', '10'],
  [
    'echo hdfs:a | chpasswd && echo ann:a | chpasswd 2>&1 | tail -1',
    'chpasswd: (line 1, user ann) password not changed',
  ],
  [
    'usermod -aG yarn hdfs; id -Gn hdfs; usermod -G hbase hdfs; id -Gn hdfs',
    'hdfs hadoop yarn\nhdfs hbase',
  ],
  ['usermod -d /data -g yarn hdfs; getent passwd hdfs', 'hdfs:x:902:903::/data:/bin/bash'],
  [
    `bash -c 'timeout 5 sleep 3 & sleep 1; ps axf -o comm' | grep -A2 timeout`,
    ' |   \\_ timeout\n |   |   \\_ sleep\n |   \\_ ps',
  ],

  [`TZ=Asia/Shanghai date -d @1700000000`, 'Wed Nov 15 06:13:20 CST 2023'],
  [`TZ=America/New_York date -d '2024-07-04 12:00 UTC' -Iminutes`, '2024-07-04T08:00-04:00'],
  [`date -d '2025-01-31 1 fortnight' +%F`, '2025-02-14'],
  ['echo $((0 && 1 / 0)) $((1 ? 2 : 3 % 0))', '0 2'],
  [`echo a > f; sed -i 's/a/b/w /dev/stdout' f`, 'b'],
  [`awk 'BEGIN { left = 2; for (; left;) print left-- }'`, '2\n1'],
  [`date -d '' +%T; date -d 2025-02-30`, '00:00:00\ndate: invalid date ‘2025-02-30’'],
])('`%s` prints %j', async (run, output) => {
  expect(await resultOf(run)).toEqual({ output, isRefused: false });
});

test.each([
  'TZ=Africa/Cairo touch -d 12:00 f',
  'date -d "next friday"',
  'date +%10Y',
  'TZ=Asia/Tokyo jq -n "0 | localtime"',
  'echo 1 > f; timeout 1 tail -f f | jq .',
  'echo "s(1)" | bc -l',
  'echo "for (i = 0; i < 3; i++) i" | bc',
  'jq -n "def f: 1 + f; f"',
  `jq -n '0 | strftime("%Z")'`,
  'flock -n 1',
  'gzip -l f.gz',
  'passwd -l hdfs',
  'echo "l(2)" | bc',
  `echo '<a/>' | xmllint --xpath //x:a -`,
  `echo '<!DOCTYPE a><a/>' | xmllint -`,
  'seq 3 > f; wget -c -O f m2/f',
  'find . -atime 1',
])('`%s` is refused', async (run) => {
  expect((await resultOf(run)).isRefused).toBe(true);
});

test('jq gives the same run inline and in threads', async () => {
  const timeline = [{ host: 'all', run: 'sleep 1; jq -n now', expect: { matches: '^\\d{10}' } }];
  const inline = await play({ cluster, timeline }, { executor: 'inline' });
  const threaded = await play({ cluster, timeline }, { executor: 'threads' });
  expect(threaded.expectPassed().result.steps).toEqual(inline.expectPassed().result.steps);
});

test('`curl --connect-timeout` gives up on a host that does not answer', async () => {
  const timeline = [
    { fault: 'partition', between: ['m1', 'm2'] },
    {
      host: 'm1',
      run: 'curl -sS --connect-timeout 2 m2:80',
      exit: 28,
      expect: { stderr: { contains: 'after 2000 ms: Timeout was reached' } },
    },
  ];
  (await play({ cluster, timeline }, { executor: 'inline', strict: false })).expectPassed();
});

test.each([0, 1, 300, 20_000])('zlib and gzip read each other’s output for %i lines', (count) => {
  const lines = Array.from({ length: count }, (_, index) => `INFO é ${(index * 7919) % 1013}\n`);
  const data = Buffer.from(lines.join(''));

  expect(gunzipSync(compress(data)).equals(data)).toBe(true);
  for (const level of [0, 9]) expect(data.equals(expand(gzipSync(data, { level })))).toBe(true);
});

test('an init script controls its unit, unless the cluster brings its own', async () => {
  const script = '/etc/init.d/zookeeper-server';
  const ownScript = { [script]: '#!/bin/bash\necho own\n' };
  const hosts = {
    m1: { roles: ['QuorumPeerMain'] },
    m2: { roles: ['QuorumPeerMain'], conf: ownScript },
  };
  const timeline = [
    { host: 'm1', run: `${script} stop; systemctl is-active zookeeper`, exit: 3 },
    { host: 'm1', run: `service $(ls /etc/init.d) start; ${script} status` },
    {
      host: 'm1',
      run: 'update-rc.d zookeeper-server disable; systemctl is-enabled zookeeper',
      exit: 1,
    },
    { host: 'm1', run: 'update-rc.d zookeeper-server enable; systemctl is-enabled zookeeper' },
    { host: 'm2', run: `bash ${script} stop`, expect: 'own' },
  ];

  const scenario = { cluster: { plugins: ['zookeeper'], hosts, systemd: {} }, timeline };
  (await play(scenario, { executor: 'inline', strict: false })).expectPassed();
});

test('`curl -O` and `wget -c` name the file after the URL', async () => {
  const url = 'm1:8080/commands';
  const run = `curl -sO '${url}/ruok?a=b'; wget -qc ${url}/isro; grep -l command ruok isro`;
  const scenario = {
    cluster: { plugins: ['zookeeper'], hosts: { m1: { roles: ['QuorumPeerMain'] } } },
    timeline: [{ host: 'm1', run, expect: 'ruok\nisro' }],
  };
  (await play(scenario, { executor: 'inline', strict: false })).expectPassed();
});

test.each([
  ['/proc/meminfo', false],
  ['/proc/$$/status', false],
  ['/proc/99999/status', true],
] as const)('a step that reads %s passes: %s', async (path, passes) => {
  const timeline = [{ host: 'm1', run: `grep -qs Swap ${path} || echo none`, expect: 'none' }];
  const run = await play({ cluster, timeline }, { executor: 'inline', strict: true });
  expect(run.passed).toBe(passes);
});
