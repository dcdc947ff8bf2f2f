/**
 * Real hosts harm nothing. These runs need no JVM: their hosts have only a shell. They aim at files and at
 * a listener that the test has made.
 */

import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { start } from '../../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-isolation-'));
const [home, scratch] = [join(folder, 'home'), join(folder, 'scratch')];
const PATIENTLY = { timeout: 100_000 };

function run(timeline: readonly unknown[], environment: NodeJS.ProcessEnv = {}) {
  const cluster = { plugins: [], hosts: { a: { ip: '10.1.0.1' }, b: { ip: '10.2.0.1' } } };
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, JSON.stringify({ name: 'isolated', cluster, timeline }));
  const own = {
    HOME: home,
    TMPDIR: scratch,
    XDG_CACHE_HOME: join(folder, 'cache'),
    ...environment,
  };
  return start(['run', file, '--executor', 'real', '--no-strict'], own);
}

async function passes(
  timeline: readonly unknown[],
  environment?: NodeJS.ProcessEnv,
): Promise<void> {
  const { code, stdout, stderr } = await run(timeline, environment).ended;
  expect(code, stdout + stderr).toBe(0);
}

function commandLines(): string[] {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      return /^\d+$/.test(pid)
        ? readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
        : [];
    } catch {
      return [];
    }
  });
}

mkdirSync(scratch);
const trial = await run([{ wait: '1ms' }]).ended;
const lacks = /which lacks (.*)/.exec(trial.stderr)?.[1];
afterAll(() => rmSync(folder, { recursive: true }));

describe.skipIf(lacks)(`real hosts${lacks ? ` (this machine lacks ${lacks})` : ''}`, () => {
  beforeEach(() => void mkdirSync(home));
  afterEach(() => rmSync(home, { recursive: true }));

  it('reach each other, have no other route, and do not reach this machine', async () => {
    let connections = 0;
    const listener = createServer(() => connections++).listen(0, '127.0.0.1');
    await once(listener, 'listening');
    const { port } = listener.address() as AddressInfo;
    await passes([
      { host: 'a', run: 'exec 2>&1; ssh b hostname', expect: 'b' },
      { host: 'a', run: 'ip route show table main', expect: '10.2.0.1 dev eth0 scope link' },
      {
        host: 'a',
        run: `bash -c ': >/dev/tcp/127.0.0.1/${port}'`,
        exit: 1,
        expect: { contains: 'refused' },
      },
    ]).finally(() => listener.close());
    expect(connections).toBe(0);
  });

  it("see neither the user's files nor the environment", async () => {
    writeFileSync(join(home, 'private'), 'mine');
    const timeline = [
      {
        host: 'a',
        run: `cat ${home}/private`,
        exit: 1,
        expect: { stderr: { contains: 'No such file' } },
      },
      {
        host: 'a',
        run: 'cat /proc/[0-9]*/environ 2>/dev/null | grep -ac ONLY_OUTSIDE',
        exit: 1,
        expect: '0',
      },
    ];
    await passes(timeline, { ONLY_OUTSIDE: 'yes' });
  });

  it('write and remove only in their own folder, also through links and `..`', async () => {
    const [kept, made] = [join(home, 'kept'), join(home, 'made')];
    writeFileSync(kept, 'mine');
    await passes([
      { host: 'a', run: `rm -rf ${home} && mkdir -p ${home} && ln -s ${kept} /root/link` },
      { host: 'a', write: '/root/link', content: 'theirs' },
      { host: 'a', write: `/../../../..${made}`, content: 'theirs' },
      {
        expect: [
          { file: kept, host: 'a', is: 'theirs' },
          { file: kept, host: 'b', exists: false },
        ],
      },
    ]);
    expect(readFileSync(kept, 'utf8')).toBe('mine');
    expect(existsSync(made)).toBe(false);
  });

  it('have everything of this machine mounted read-only', async () => {
    const writable = `awk '$6 !~ /^ro/ { print $5 }' /proc/self/mountinfo | sort`;
    const own = [
      '/',
      '/dev',
      '/etc',
      '/etc/pki',
      '/etc/ssl',
      '/etc/ssl/certs',
      '/quorate/run',
      '/usr',
      '/usr/lib',
    ];
    await passes([{ host: 'a', run: writable, expect: own.join('\n') }]);
  });

  it('lose their processes and keep their files at a power-off, and are cut off by a partition', async () => {
    const reach = 'timeout 1 bash -c ": >/dev/tcp/b/22"';
    await passes([
      { host: 'b', run: 'echo kept >/root/file; sleep 1000 &' },
      { fault: 'power-off', host: 'b', synced: true, as: 'off' },
      { host: 'a', run: reach, exit: 'nonzero' },
      { heal: 'off' },
      {
        host: 'a',
        run: 'ssh b "cat file; grep -l ^sleep /proc/[0-9]*/comm | wc -l"',
        expect: 'kept\n0',
      },
      { fault: 'partition', from: 'b', to: 'a', ports: [22], as: 'cut' },
      { host: 'a', run: reach, exit: 124 },
      { heal: 'cut' },
      { host: 'a', run: 'ssh b true' },
    ]);
  });

  it('have terminals whose programs wait for lines, Ctrl-D and Ctrl-C', async () => {
    const terminal = 'one';
    await passes([
      { host: 'a', terminal, run: 'read -p "name? " name; echo "hello $name"' },
      { host: 'a', run: 'echo "beside $name"', expect: 'beside' },
      { terminal, type: 'anna', expect: 'hello anna' },
      { terminal, run: 'sort' },
      { terminal, type: 'b' },
      { terminal, type: 'a' },
      { terminal, type: '^D', expect: 'a\nb' },
      { terminal, run: 'cat; touch /tmp/after' },
      { terminal, type: 'again', expect: 'again' },
      { terminal, type: '^C' },
      { terminal, run: 'echo $? $name; test ! -e /tmp/after', expect: '130 anna' },
    ]);
  });

  it('have disks that fill up, as a whole or in one directory, and are removed at the end', async () => {
    const write = (path: string) => `head -c 150000 /dev/zero >${path}`;
    const fails = { exit: 1, expect: { stderr: { contains: 'No space left on device' } } };
    await passes([
      { fault: 'disk', host: 'a', is: 'full', as: 'whole' },
      { host: 'a', run: write('/root/x'), ...fails },
      { host: 'b', run: write('/root/x') },
      { fault: 'disk', host: 'a', is: 'full', free: '4KiB', as: 'again' },
      { heal: 'again' },
      { host: 'a', run: write('/root/y'), ...fails },
      { heal: 'whole' },
      { fault: 'disk', host: 'a', is: 'full', dir: '/data', free: '200KiB' },
      { host: 'a', run: `${write('/data/x')} && ${write('/root/x')}` },
      { fault: 'power-off', host: 'a', synced: true, as: 'off' },
      { heal: 'off' },
      { host: 'a', run: write('/data/y'), ...fails },
    ]);
    expect(readdirSync(scratch)).toEqual([]);
  });

  it('restart sshd with its new settings, and refuse a unit that they lack', async () => {
    await passes([
      { host: 'b', run: 'echo "DenyUsers root" >>/etc/ssh/sshd_config' },
      { host: 'a', run: 'ssh b systemctl restart ssh' },
      { host: 'a', run: 'ssh b true', exit: 255 },
      { host: 'a', run: 'systemctl stop cron', exit: 127 },
    ]);
  });

  it('go down at a command, also through ssh and sudo, unless it is cancelled', async () => {
    await passes([
      { host: 'a', run: 'shutdown -r +5 && shutdown -c', as: 'cancelled' },
      { host: 'a', run: 'sudo -u hdfs poweroff', exit: 127 },
      { host: 'a', run: 'ssh b sudo systemctl poweroff', exit: [0, 255] },
      { expect: { event: 'host/powered-off', host: 'b', since: 'cancelled', times: 1 } },
      { expect: { event: 'host/powered-off', host: 'a', since: 'cancelled', times: 0 } },
    ]);
  });

  it('lose some packets and not all, and refuse only new connections if told so', async () => {
    const send = 'for _ in $(seq 400); do echo >/dev/udp/b/9; done 2>/dev/null; true';
    const arrived = `awk '/^Udp: [0-9]/ { print ($3 > 100 && $3 < 300) ? "about half" : $3 }' /proc/net/snmp`;
    await passes([
      { fault: 'loss', from: 'a', to: 'b', rate: '50%', as: 'lossy' },
      { host: 'a', run: send },
      { host: 'b', run: arrived, expect: 'about half' },
      { heal: 'lossy' },
      { host: 'a', run: 'exec 5<>/dev/tcp/b/22' },
      { fault: 'partition', between: ['a', 'b'], 'only-new': true },
      { host: 'a', run: 'timeout 1 bash -c ": >/dev/tcp/b/22"', exit: 124 },
      { host: 'a', run: 'echo hello >&5; timeout 20 cat <&5', expect: { contains: 'Invalid SSH' } },
    ]);
  });

  it.each([
    ['the end', undefined],
    ['Ctrl-C', 'SIGINT'],
    ['kill -9', 'SIGKILL'],
  ] as const)('leave no process, mount or file after %s', async (_, signal) => {
    const daemon = `sleep ${randomInt(1e6, 1e9)}`;
    const left = () =>
      commandLines().filter((line) => line.startsWith(daemon) || line.includes(scratch));
    const { child, ended } = run([
      { host: ['a', 'b'], run: `setsid nohup ${daemon} >/dev/null 2>&1 &` },
      { wait: signal ? '10m' : '1ms' },
    ]);
    if (signal) {
      await vi.waitFor(
        () => expect(left().filter((line) => line.startsWith(daemon))).toHaveLength(2),
        PATIENTLY,
      );
      child.kill(signal);
    }
    expect((await ended).code).toBe({ SIGINT: 130, SIGKILL: null, none: 0 }[signal ?? 'none']);
    await vi.waitFor(() => expect([...left(), ...readdirSync(scratch)]).toEqual([]), PATIENTLY);
    expect(readFileSync('/proc/self/mountinfo', 'utf8')).not.toContain(scratch);
  });

  it('do not start if the isolation cannot be set up', async () => {
    writeFileSync(join(home, 'bwrap'), '#!/bin/sh\necho "bwrap: No permissions" >&2\nexit 1\n', {
      mode: 0o755,
    });
    const timeline = [{ host: 'a', run: `touch ${home}/ran` }];
    const { code, stderr } = await run(timeline, { PATH: `${home}:${process.env.PATH}` }).ended;
    expect(stderr).toContain('user namespaces (bwrap: No permissions)');
    expect([code, existsSync(join(home, 'ran'))]).toEqual([2, false]);
  });
});
