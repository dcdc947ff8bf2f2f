/**
 * WebHDFS, as `curl` used it on a cluster of Hadoop 3.3.6 and uses it on a simulated one. The
 * recording lacks headers that depend on the server, and Java's stack traces.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { onPair } from './pair.ts';

const RECORDED: readonly { readonly run: string; readonly stdout: string }[] = JSON.parse(
  readFileSync(new URL('./golden/webhdfs.json', import.meta.url), 'utf8'),
);

/** What must differ between two clusters: times, ids, addresses, the chosen DataNode. */
const OWN: readonly (readonly [pattern: RegExp, sign: string])[] = [
  [/^(?!HTTP|Content-Type|Location|Allow|Access-Control)[A-Za-z-]+: .*\n/gm, ''],
  [/(?<=http:\/\/)m\d(?=:9864)/g, '<datanode>'],
  [/(127\.0\.[01]|192\.168\.0)\.\d/g, '<address>'],
  [/(?<="(accessTime|modificationTime)":)[1-9]\d*/g, '<time>'],
  [/(?<="fileId":)\d+/g, '<id>'],
  [/DFSClient_\d+/g, '<client>'],
  [/(?<="hosts":\[)[^\]]+/g, '<hosts>'],
];

function asRecorded(text: string): string {
  // Headers in alphabetical order.
  const said = `${text.replaceAll('\r', '')}\n`.replace(
    /(?<=^HTTP.*\n)(.+\n)+/gm,
    (headers) => `${headers.trim().split('\n').sort().join('\n')}\n`,
  );
  return OWN.reduce((all, [from, to]) => all.replace(from, to), said).trim();
}

test('WebHDFS answers as on the real one', async () => {
  const prepare = [
    'hdfs dfs -mkdir -p /tmp',
    'hdfs dfs -chmod 1777 /tmp',
    "printf 'hello world\\nsecond line\\n' > a.txt",
  ];
  const timeline = [...prepare, ...RECORDED.map(({ run }) => run)].map((run) => ({
    host: 'm3',
    run,
  }));
  const url = 'http://m1:50070/webhdfs/v1/tmp/raw?user.name=root&op';
  const bytes = {
    host: 'm3',
    run: `printf 'a\\377\\nb' > raw; curl -sL -T raw '${url}=CREATE'; curl -sL --data-binary @raw '${url}=APPEND'
      curl -sL -o back '${url}=OPEN'; cat raw raw > twice; diff twice back && echo the same`,
    expect: { stdout: { contains: 'the same' } },
  };
  const set = (pair: string) =>
    `curl -X PUT '${url}=SETXATTR&xattr.name=user.${pair}&flag=CREATE,REPLACE'`;
  const attributes = {
    host: 'm3',
    run: [
      ...['a&xattr.value=1', 'b&xattr.value=2', 'a&xattr.value=3'].map(set),
      `curl '${url}=GETXATTRS&encoding=text&xattr.name=user.a&xattr.name=user.b'`,
    ].join('\n'),
    expect: { stdout: { contains: '{"name":"user.a","value":"\\"3\\""},{"name":"user.b"' } },
  };
  const wrongPort = {
    host: 'm3',
    run: 'for port in 9000 50070; do openssl s_client -connect m1:$port; done | grep peer; curl -s m1:9000',
    expect: `${'no peer certificate available\n'.repeat(2)}It looks like you are making an HTTP request to a Hadoop IPC port. This is not the correct port for the web interface on this daemon.`,
  };
  const played = await onPair([...timeline, bytes, attributes, wrongPort], {
    core: { 'hadoop.http.staticuser.user': 'bigdata_chef' },
    hdfs: { 'dfs.replication': 3 },
  });
  played.expectPassed();
  const commands = played.steps.filter(({ setup }) => !setup).flatMap((step) => step.commands);
  const seen = commands
    .slice(prepare.length, prepare.length + RECORDED.length)
    .map(({ output }, at) => ({
      run: RECORDED[at]!.run,
      stdout: asRecorded(
        output.map(({ stream, text }) => (stream === 'stdout' ? text : '')).join(''),
      ),
    }));
  expect(seen).toEqual(RECORDED.map(({ run, stdout }) => ({ run, stdout: asRecorded(stdout) })));
});
