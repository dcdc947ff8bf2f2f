/** An option that a command accepts has its effect, or the run notes it by name. */

import { expect, test } from 'vitest';
import { play } from '../support/play.ts';

const FILES =
  'cd /tmp; mkdir d; echo new > d/f; chmod 770 d; chmod 664 d/f; chown -R hdfs:hadoop d';
const shown = (host: string) => `ssh ${host} stat -c %a:%U /tmp/e /tmp/e/f | xargs`;

test.each([
  [`rsync -a d/ m2:/tmp/e; ${shown('m2')}`, '770:hdfs 664:hdfs'],
  [`rsync -r d/ e; rsync -avq d/ e; ${shown('m1')}`, '770:hdfs 664:hdfs'],
  [`rsync -a d/ yarn@m2:/tmp/e; ${shown('m2')}`, '770:yarn 664:yarn'],
  [`rsync -r d/ m2:/tmp/e; ${shown('m2')}`, '755:root 644:root'],
  [`scp -rp d m2:/tmp/e; ${shown('m2')}`, '770:root 664:root'],
  [`scp -rp m1:/tmp/d e; ${shown('m1')}`, '770:root 664:root'],
  ['touch d/g; sudo -u hdfs cp d/f d/g || sudo -u hdfs cp -f d/f d/g; cat d/g', 'new'],
  ['groupadd hadoop; echo $?; groupadd -f hadoop; echo $?', '9\n0'],
])('%s', async (line, stdout) => {
  const timeline = [{ host: 'm1', run: `${FILES}; ${line}`, expect: { stdout } }];
  (await play({ cluster: { hosts: ['m1', 'm2'] }, timeline })).expectPassed();
});

const shell = (text: string) => `echo "${text}" | hbase shell -n`;
const NOTED = {
  'nc -N': 'nc -N -w 2 m1 2181 < /dev/null',
  'ssh -o StrictHostKeyChecking=yes': 'ssh -o StrictHostKeyChecking=yes m1 true',
  'keytool -keypass':
    'keytool -genkeypair -keyalg RSA -dname CN=a -storepass secret -keypass another',
  'keytool -storetype': 'keytool -list -storepass secret -storetype jceks',
  'flush TABLE, FAMILY': shell("create 't', 'f', 'g'; put 't', 'r', 'f:a', 'v'; flush 't', 'f'"),
  "compact TABLE, FAMILY, 'MOB'": shell("compact 't', 'f', 'MOB'"),
  "status 'replication', 'sink'": shell("status 'replication', 'sink'; snapshot 't', 's'"),
  'ExportSnapshot -bandwidth': 'hbase snapshot export --snapshot s --copy-to /copy --bandwidth 1',
  'RegionMover -m': 'hbase org.apache.hadoop.hbase.util.RegionMover -r m1 -o load -m 4',
  'yarn logs -size_limit_mb': '! yarn logs -applicationId application_1_0001 -size_limit_mb 1',
  'mapred streaming -combiner':
    '! mapred streaming -input /no -output /o -mapper cat -combiner cat',
  'RegionMover -n': 'graceful_stop.sh --noack m1',
};

test('options without an effect are noted, and an export replaces a damaged copy', async () => {
  const roles = [
    'QuorumPeerMain',
    'NameNode',
    'DataNode',
    'ResourceManager',
    'NodeManager',
    'HMaster',
    'HRegionServer',
  ];
  const lines = [
    ...Object.values(NOTED),
    "echo cut | hdfs dfs -put -f - $(hdfs dfs -ls -C '/copy/archive/data/default/t/*/f')",
    'hbase snapshot export --snapshot s --copy-to /copy --overwrite 2>&1 | grep FILES_COPIED=1',
  ];
  const timeline = lines.map((run) => ({ host: 'm1', run }));
  const run = await play({ cluster: { hosts: { m1: { roles } } }, timeline });
  const caveats = JSON.stringify(run.expectPassed().result.caveats);
  expect(Object.keys(NOTED).filter((name) => !caveats.includes(name))).toEqual([]);
});
