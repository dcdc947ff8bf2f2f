/** Signed URLs, tokens and passwords whose names or forms are easy to miss. */

import { expect, test } from 'vitest';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';

const property = (name: string, value: string) =>
  `<configuration><property><name>${name}</name><value>${value}</value></property></configuration>`;

function printed(file: string, text: string): string {
  return new SecretMask(new Map([[file, text]])).inData(text);
}

test.each([
  ['a.xml', property('fs.azure.sas.box.lake.blob.example', 'sp=rl&amp;sig=Vt4m%2BMadeUp%3D')],
  ['a.xml', property('fs.azure.sas.box.lake.blob.example', 'sig=Vt4mMadeUp&amp;sp=rl')],
  ['a.xml', property('store.token.lake.example', 'Vt4mQ9xLr2ZkMadeUp')],
  ['a.xml', property('fs.azure.account.oauth2.refresh.token.lake.example', 'Vt4MadeUp')],
  ['a.sh', 'azcopy list "https://lake.example/box?sv=2022-11-02&sig=VtmQMadeUp"'],
  ['a.sh', 'wget "http://m1:9870/webhdfs/v1/a?op=OPEN&delegation=HAAE-MadeUp_"'],
  ['a.sh', 'wget "http://s3.example/a?X-Amz-Signature=00ffMadeUp"'],
  ['a.properties', 'url=jdbc:sqlserver://db;user=ann;password={one MadeUp};encrypt=true'],
  ['a.xml', property('db.url', 'jdbc:sqlserver://db;password={one}};two MadeUp}')],
  ['a.sh', './wrapper --user root:madeup'],
])('%s is printed without its secret: %s', (file, text) => {
  expect(printed(file, text)).not.toMatch(/madeup/i);
});

test.each([
  ['a.sh', 'sig=SIGWINCH; delegation=disabled'],
  ['a.sh', 'docker run --user hdfs:hadoop --user nobody:nogroup --user spark:spark image'],
  ['a.xml', property('dfs.namenode.delegation.token.max-lifetime', '6048000000')],
  ['a.xml', property('job.token.renew-every', '86400000ms')],
  ['a.xml', property('job.token.signing.algorithm', 'HmacSHA256')],
  ['a.xml', property('job.token.renewer', 'master1')],
])('%s is printed unchanged: %s', (file, text) => {
  expect(printed(file, text)).toBe(text);
});
