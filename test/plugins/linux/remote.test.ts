/** ssh and scp between simulated hosts, and the commands that only make sense there. */

import { describe, expect, it } from 'vitest';
import type { Stage, Typed } from '../../support/simulate.ts';
import { onLinux } from './stage.ts';

const HOSTS = ['m1', 'm2'];

async function play(script: (stage: Stage) => Promise<void>): Promise<void> {
  await onLinux({ hosts: HOSTS, script });
}

async function typeAll(...lines: (readonly [string, string])[]): Promise<Typed[]> {
  const typed: Typed[] = [];
  await play(async (stage) => {
    for (const [host, line] of lines) typed.push(await stage.type(host, line));
  });
  return typed;
}

describe('ssh', () => {
  it('runs a command on the other host, both streams and the exit code included', async () => {
    const [typed] = await typeAll(['m1', "ssh m2 'hostname; pwd; echo oops >&2; exit 3'"]);
    expect(typed).toMatchObject({ stdout: 'm2\n/root\n', stderr: 'oops\n', code: 3 });
  });

  it('carries standard input there', async () => {
    const typed = await typeAll(
      ['m1', 'echo sent | ssh root@m2 "cat > /tmp/got"'],
      ['m2', 'cat /tmp/got'],
      ['m1', 'ssh -o BatchMode=yes m2 <<EOF\necho $HOSTNAME\nhostname\nEOF'],
    );
    expect(typed[1]?.stdout).toBe('sent\n');
    expect(typed[2]?.stdout).toBe('m1\nm2\n');
  });

  it('does not read /etc/profile, so commands from its PATH are not found', async () => {
    const typed = await typeAll(
      ['m2', 'echo "PATH=$PATH:/opt/bin; export SEEN=profile" >> /etc/profile'],
      ['m1', "ssh m2 'echo [$SEEN]; zkServer.sh status'"],
      ['m1', "ssh m2 'source /etc/profile; echo [$SEEN]'"],
      ['m1', 'ssh m2 \'bash -lc "echo [\\$SEEN]"\''],
      ['m2', 'echo "export SEEN=bashrc" >> ~/.bashrc'],
      ['m1', "ssh m2 'echo [$SEEN]'"],
    );
    expect(typed[1]).toMatchObject({
      stdout: '[]\n',
      stderr: 'bash: line 1: zkServer.sh: command not found\n',
      code: 127,
    });
    expect(typed[2]?.stdout).toBe('[profile]\n');
    expect(typed[3]?.stdout).toBe('[profile]\n');
    expect(typed[5]?.stdout).toBe('[bashrc]\n');
  });

  it('prints the messages of OpenSSH when it cannot connect', async () => {
    const typed: Typed[] = [];
    await play(async (stage) => {
      typed.push(await stage.type('m1', 'ssh nowhere ls'));
      typed.push(await stage.type('m1', 'ssh stranger@m2 ls'));
      await stage.type('m2', 'pkill -9 sshd');
      typed.push(await stage.type('m1', 'ssh m2 ls'));
      typed.push(await stage.type('m1', 'scp /etc/hosts m2:/tmp'));
      stage.control('m2', { verb: 'power', on: false });
      typed.push(await stage.type('m1', 'ssh -o ConnectTimeout=5 m2 ls'));
    });
    expect(typed.map(({ stderr, code }) => [stderr, code])).toEqual([
      ['ssh: Could not resolve hostname nowhere: Name or service not known\n', 255],
      ['stranger@m2: Permission denied (publickey,password).\n', 255],
      ['ssh: connect to host m2 port 22: Connection refused\n', 255],
      ['ssh: connect to host m2 port 22: Connection refused\nscp: Connection closed\n', 255],
      ['ssh: connect to host m2 port 22: Connection timed out\n', 255],
    ]);
  });

  it('reports a lost connection, and gives up on a paused host after ConnectTimeout', async () => {
    const typed: Typed[] = [];
    await play(async (stage) => {
      await stage.type('m2', 'sleep 1; pkill -STOP sshd');
      typed.push(await stage.type('m1', 'ssh -o ConnectTimeout=3 m2 ls'));
      await stage.type('m2', 'pkill -CONT sshd');
      const running = stage.type('m1', 'ssh m2 sleep 100');
      await stage.sleep(2_000);
      await stage.type('m2', 'pkill -9 sshd');
      typed.push(await running);
    });
    expect(typed[0]).toMatchObject({
      stderr:
        'Connection timed out during banner exchange\nConnection to 192.168.0.3 port 22 timed out\n',
      code: 255,
    });
    expect(typed[1]).toMatchObject({
      stderr: 'Connection to m2 closed by remote host.\n',
      code: 255,
    });
  });

  it('refuses options and sessions that it does not have', async () => {
    const typed = await typeAll(
      ['m1', 'ssh -o ProxyJump=x m2 ls'],
      ['m1', 'ssh -A m2 ls'],
      ['m1', 'ssh m2'],
    );
    expect(typed.map(({ stderr, code }) => [stderr, code])).toEqual([
      ['ssh: not modelled: option -o ProxyJump\n', 2],
      ['ssh: not modelled: option -A\n', 2],
      ['ssh: not modelled: interactive session\n', 2],
    ]);
  });
});

describe('scp', () => {
  it('copies trees to another host and back, as the chapter does', async () => {
    const typed = await typeAll(
      ['m1', 'mkdir -p zk/bin zk/conf; echo data > zk/conf/zoo.cfg; cp /usr/bin/cat zk/bin/tool'],
      ['m1', 'scp -r /root/zk m2:/root'],
      ['m2', 'ls -R zk; cat zk/conf/zoo.cfg; zk/bin/tool /etc/hostname'],
      ['m1', 'scp -r /etc/profile m2:/etc; echo changed >> zk/conf/zoo.cfg; scp -r zk root@m2:'],
      ['m2', 'cat zk/conf/zoo.cfg; ls zk'],
      ['m2', 'scp -r m1:/root/zk m1:/etc/hosts /tmp; ls /tmp /tmp/zk'],
      ['m2', 'scp zk/conf/zoo.cfg m1:zk/conf/copy.cfg; ssh m1 cat zk/conf/copy.cfg'],
    );
    expect(typed.map(({ code }) => code)).toEqual([0, 0, 0, 0, 0, 0, 0]);
    expect(typed[2]?.stdout).toBe(
      'zk:\nbin\nconf\n\nzk/bin:\ntool\n\nzk/conf:\nzoo.cfg\ndata\nm2\n',
    );
    expect(typed[4]?.stdout).toBe('data\nchanged\nbin\nconf\n');
    expect(typed[5]?.stdout).toBe('/tmp:\nhosts\nzk\n\n/tmp/zk:\nbin\nconf\n');
    expect(typed[6]?.stdout).toBe('data\nchanged\n');
  });

  it('reports files that it could not copy', async () => {
    const typed = await typeAll(
      ['m1', 'scp nofile m2:/tmp'],
      ['m1', 'scp /etc m2:/tmp'],
      ['m1', 'scp /etc/hosts m2:/nodir/x'],
      ['m1', 'scp -r /root m2:/nodir/x'],
      ['m1', 'scp m2:/nofile .'],
      ['m1', 'scp m2:/etc/hosts /nodir/x'],
      ['m1', 'scp m2:/etc/hosts m2:/tmp'],
      ['m1', "scp 'm2:/etc/*' /tmp"],
    );
    expect(typed.map(({ stderr, code }) => [stderr, code])).toEqual([
      ['scp: stat local "nofile": No such file or directory\n', 255],
      ['scp: local "/etc" is not a regular file\nscp: failed to upload file /etc to /tmp\n', 1],
      [
        'scp: dest open "/nodir/x": No such file or directory\n' +
          'scp: failed to upload file /etc/hosts to /nodir/x\n',
        1,
      ],
      [
        'scp: realpath /nodir/x: No such file\n' +
          'scp: upload "/nodir/x": path canonicalization failed\n' +
          'scp: failed to upload directory /root to /nodir/x\n',
        1,
      ],
      ['scp: /nofile: No such file or directory\n', 1],
      ['scp: open local "/nodir/x": No such file or directory\n', 1],
      ['scp: not modelled: copy between two other hosts\n', 2],
      ['scp: not modelled: wildcards in a remote path\n', 2],
    ]);
  });
});

describe('the commands that describe the host', () => {
  it('jps lists Java processes by pid, itself among them', async () => {
    const daemon = {
      name: 'QuorumPeerMain',
      kind: 'role' as const,
      jvm: true,
      startup: { minMs: 500, maxMs: 900 },
      main: (sys: { forever(): Promise<never> }) => sys.forever(),
    };
    const { LINUX } = await import('./stage.ts');
    const typed: Typed[] = [];
    await onLinux({
      programs: [...LINUX, daemon],
      script: async (stage) => {
        stage.start('m1', 'QuorumPeerMain', '-Xmx1000m', 'org.example.QuorumPeerMain', 'zoo.cfg');
        for (const line of [
          'jps',
          'jps -q | wc -l',
          'jps -lmv',
          'pgrep -f zoo.cfg; pkill java; jps',
        ]) {
          typed.push(await stage.type('m1', line));
        }
      },
    });
    expect(typed[0]?.stdout).toMatch(/^\d+ QuorumPeerMain\n\d+ Jps\n$/);
    expect(typed[1]?.stdout).toBe('2\n');
    expect(typed[2]?.stdout).toMatch(/^\d+ org\.example\.QuorumPeerMain zoo\.cfg -Xmx1000m\n/);
    expect(typed[3]?.stdout).toMatch(/^\d+\n\d+ Jps\n$/);
  });

  it('date, hostname and id answer for this host', async () => {
    const typed = await typeAll(
      ['m2', 'date -u "+%F %T %a %j %Z" | cut-nothing'],
      ['m2', 'date "+%F %H:%M %a %j %Z"; date +%s'],
      ['m2', 'hostname; hostname -I; hostname -i; id; cat /etc/hosts'],
      ['m2', 'ls -l /etc; ps -ef | grep -c sshd; which ls nosuch'],
    );
    expect(typed[0]?.code).toBe(127);
    expect(typed[1]?.stdout).toMatch(/^2025-01-01 00:00 Wed 001 UTC\n17356896\d\d\n$/);
    expect(typed[2]?.stdout).toBe(
      'm2\n192.168.0.3 \n192.168.0.3\nuid=0(root) gid=0(root) groups=0(root)\n' +
        '127.0.0.1 localhost\n192.168.0.2 m1\n192.168.0.3 m2\n',
    );
    expect(typed[3]?.stdout).toMatch(
      /^total \d+\n[\s\S]*-rw-r--r-- 1 root root +3 Jan {2}1 00:00 hostname\n[\s\S]*\n2\n\/usr\/bin\/ls\n$/,
    );
  });
});
