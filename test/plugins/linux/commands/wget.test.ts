/** wget: archives from outside, and files from servers of the cluster; and tar, which unpacks them. */

import { describe, expect, it } from 'vitest';
import type { System } from '../../../../core/simulator/host/system.ts';
import { encodeMessage } from '../../../../core/stdlib/http/message.ts';
import type { Typed } from '../../../support/simulate.ts';
import { LINUX, onLinux } from '../stage.ts';

const HOSTS = ['m1', 'm2'];

describe('wget and tar', () => {
  const archive = '/usr/share/quorate/archives/zk-1.0-bin.tar.gz';
  const image = () => ({
    [`${archive}/zk-1.0-bin/bin/run.sh`]: { text: '#!quorate cat\n', executable: true },
    [`${archive}/zk-1.0-bin/conf/a.cfg`]: 'key=1\n',
  });
  const url = 'https://mirror.example/zk/zk-1.0-bin.tar.gz';

  async function fetched(...lines: string[]): Promise<Typed[]> {
    const typed: Typed[] = [];
    await onLinux({
      hosts: HOSTS,
      image,
      script: async (stage) => {
        for (const line of lines) typed.push(await stage.type('m1', line));
      },
    });
    return typed;
  }

  it('fetch, unpack and rename an archive as the chapter does', async () => {
    const typed = await fetched(
      `wget ${url}`,
      'tar -zxvf zk-1.0-bin.tar.gz',
      'mv zk-1.0-bin zk; ls zk; zk/bin/run.sh zk/conf/a.cfg; tar tf zk-1.0-bin.tar.gz | wc -l',
    );
    expect(typed[0]?.code).toBe(0);
    expect(typed[0]?.stdout).toBe('');
    expect(typed[0]?.stderr).toMatch(
      /^--2025-01-01 00:00:0\d-- {2}https:[^\n]+\nResolving mirror\.example [^\n]+\n.*200 OK\n.*‘zk-1\.0-bin\.tar\.gz’ saved \[(\d+)\/\1\]\n\n$/s,
    );
    expect(typed[1]?.stdout).toBe(
      'zk-1.0-bin/\nzk-1.0-bin/bin/\nzk-1.0-bin/bin/run.sh\nzk-1.0-bin/conf/\nzk-1.0-bin/conf/a.cfg\n',
    );
    expect(typed[2]?.stdout).toBe('bin\nconf\nkey=1\n5\n');
  });

  it('report missing files', async () => {
    const typed = await fetched(
      'wget -q https://mirror.example/other.tar.gz; echo $?; wget https://mirror.example/other.tar.gz',
      `wget -q ${url}; wget -q ${url}; wget -q -O x.tgz ${url}; wget -q -P d ${url}; ls . d`,
      'wget http://m2/file',
      'wget -nv m2/; wget -qt 2 --timeout=2 http://m2:22/x; echo $?; wget -t 1 -T 1 192.168.0.3:22',
      'tar -xzf x.tgz -C /nodir',
    );
    expect(typed[0]).toMatchObject({ stdout: '8\n', code: 8 });
    expect(typed[0]?.stderr).toMatch(/ERROR 404: Not Found\.\n\n$/);
    expect(typed[1]?.stdout).toBe(
      '.:\nd\nx.tgz\nzk-1.0-bin.tar.gz\nzk-1.0-bin.tar.gz.1\n\nd:\nzk-1.0-bin.tar.gz\n',
    );
    expect(typed[2]?.stderr).toMatch(
      /\(m2\)\.\.\. 192\.168\.0\.3\nConnecting to m2 \(m2\)\|192\.168\.0\.3\|:80\.\.\. failed: Connection refused\.\n$/,
    );
    expect(typed[3]).toMatchObject({ stdout: '4\n', code: 4 });
    expect(typed[3]?.stderr).toMatch(
      /^failed: Connection refused\.\n--.*-- {2}http:\/\/192\.168\.0\.3:22\/\nConnecting to 192\.168\.0\.3:22\.\.\. connected\.\nHTTP request sent, awaiting response\.\.\. Read error \(Connection timed out\) in headers\.\nGiving up\.\n\n$/,
    );
    expect(typed[4]).toMatchObject({ code: 2 });
  });
});

it('wget downloads from a host of the cluster, with the messages of the real one', async () => {
  const answers: Readonly<Record<string, readonly [string, string]>> = {
    '/jmx': ['200 OK', '{"a":1}\n'],
    '/big': ['200 OK', 'x'.repeat(150_000)],
    '/moved': ['302 Found', ''],
  };
  const web = {
    name: 'web',
    jvm: false,
    kind: 'role' as const,
    startup: { minMs: 1, maxMs: 1 },
    main: (sys: System) => {
      sys.net.listen(80, (connection) => {
        connection.onData = (bytes) => {
          const path = new TextDecoder().decode(bytes).split(' ')[1] ?? '';
          const [status, body] = answers[path] ?? ['404 Not Found', 'gone'];
          const headers = { 'Content-Type': 'text/plain; charset=utf-8', Location: '/jmx' };
          connection.write(encodeMessage(`HTTP/1.1 ${status}`, headers, Buffer.from(body)));
        };
      });
      return sys.forever();
    },
  };
  const typed: Typed[] = [];
  await onLinux({
    hosts: HOSTS,
    programs: [...LINUX, web],
    script: async (stage) => {
      stage.start('m2', 'web');
      await stage.sleep(100);
      for (const line of [
        'wget -qO- m2/jmx; wget m2/moved; cat moved; wget -nv m2/none; wget -q --spider m2/jmx',
        'wget -O out http://192.168.0.3/big; wc -c out; ls',
        "curl -so /dev/null -w '%{http_code} %{size_download}\\n' m2/big; curl -sw '%{http_code}' m2:81",
      ]) {
        typed.push(await stage.type('m1', line));
      }
    },
  });
  const masked = ({ stderr }: Typed) =>
    stderr
      .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, 'TIME')
      .replace(/\([\d.]+ [KM]?B\/s\)/g, '(RATE)')
      .replace(/ +[\d.]+[KM ](=0[\d.]*s| 0s)$/gm, ' RATE');
  expect(typed[0]).toMatchObject({ stdout: '{"a":1}\n{"a":1}\n', code: 0 });
  expect(masked(typed[0]!)).toBe(`--TIME--  http://m2/moved
Resolving m2 (m2)... 192.168.0.3
Connecting to m2 (m2)|192.168.0.3|:80... connected.
HTTP request sent, awaiting response... 302 Found
Location: /jmx [following]
--TIME--  http://m2/jmx
Connecting to m2 (m2)|192.168.0.3|:80... connected.
HTTP request sent, awaiting response... 200 OK
Length: 8 [text/plain]
Saving to: ‘moved’

     0K                                                       100% RATE

TIME (RATE) - ‘moved’ saved [8/8]

http://m2/none:
TIME ERROR 404: Not Found.
`);
  expect(typed[2]).toMatchObject({ stdout: '200 150000\n000', code: 7 });
  expect(typed[1]).toMatchObject({ stdout: '150000 out\nmoved\nout\n', code: 0 });
  expect(masked(typed[1]!)).toBe(`--TIME--  http://192.168.0.3/big
Connecting to 192.168.0.3:80... connected.
HTTP request sent, awaiting response... 200 OK
Length: 150000 (146K) [text/plain]
Saving to: ‘out’

     0K .......... .......... .......... .......... .......... 34% RATE
    50K .......... .......... .......... .......... .......... 68% RATE
   100K .......... .......... .......... .......... ......    100% RATE

TIME (RATE) - ‘out’ saved [150000/150000]

`);
});
