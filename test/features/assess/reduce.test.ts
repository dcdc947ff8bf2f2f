/** What error excerpts and `init` keep of the user's values. */

import { expect, test } from 'vitest';
import { project } from './project.ts';

test.each([
  [
    'core-site.xml',
    '<configuration><property><name>a</name><value>Zq9</value></property><property><name>fs.defaultFS</name><value>hdfs://a</value></property><property><name>ipc.client.connect.timeout</name><value>soon</value></property><property><name>b</name><value>Zq9</value></property></configuration>',
    '<value>soon</value>',
  ],
  [
    'core-site.xml',
    '<configuration>\n<property name="a" value="Zq9"/>\n<value>\nZq9&Zq9 Zq9</value>',
    '4 | …',
  ],
  ['core-site.xml', '<configuration><value>a&Zq9;</value></configuration>', "entity isn't defined"],
  ['zoo.cfg', 'a Zq9\nb=Zq9\ntickTime=soon\n', 'tickTime=soon'],
  [
    'compose.yaml',
    'services:\n  z:\n    image: zookeeper\n    environment: { A: Zq9, ZOO_TICK_TIME: soon, B: Zq9 }\n',
    'ZOO_TICK_TIME: soon',
  ],
  [
    'compose.yaml',
    'services:\n  z:\n    image: zookeeper\n    environment:\n      - A=Zq9\n      - B=Zq9=\n      - ZOO_TICK_TIME=soon\n',
    'ZOO_TICK_TIME=soon',
  ],
])('an error in %s shows the wrong value, and no other: %#', async (name, text, shown) => {
  const { code, stderr } = await project({ [`etc/${name}`]: text }).run('assess', 'etc');
  expect([code, stderr]).toEqual([2, expect.stringContaining(shown)]);
  expect(stderr).not.toContain('Zq9');
});

test('`init --conf` copies no value of the source', async () => {
  const here = project({
    'hadoop.env': 'CORE_CONF_fs_defaultFS=hdfs://nn:8020\nCORE_CONF_fs_s3a_secret_key=Zq9\n',
  });
  await here.run('init', '--conf', '.');
  const written = here.files().filter((name) => name !== 'hadoop.env');
  expect(written.map(here.read).join()).not.toContain('Zq9');
});
