/**
 * Disruptive commands that are not modelled: their refusal, the warning before a run, and the note that makes it
 * UNKNOWN.
 */

import { expect, test } from 'vitest';
import { applyNotes } from '../../../../core/runner/verdict/verdict.ts';
import { disruptiveCommandsIn } from '../../../../core/scenario/disruptive-steps.ts';
import { play } from '../../../support/play.ts';

const CODE = 'check/harm-refused';
const cluster = { hosts: ['m1', 'm2'] };

async function strictFailure(...timeline: unknown[]) {
  const run = (await play({ cluster, start: 'bare', timeline })).expectPassed();
  return applyNotes(run.result).failure;
}

test.each([
  ['iptables -A INPUT -s m2 -j DROP', '`fault: partition`'],
  ['ssh m2 sudo tc qdisc add dev eth0 root netem delay 1s', '`fault: delay` or `fault: loss`'],
  ['ip link set eth0 down', '`fault: partition` or `fault: replace`'],
  ['systemctl --force reboot', '`fault: reboot` or `fault: kill` or `fault: stop`'],
])('`%s || true` is a doubt, and names its fault', async (line, instead) => {
  const step = { host: 'm1', run: `${line} || true`, expect: { stderr: { contains: instead } } };
  expect(await strictFailure({ wait: '1s' }, step)).toMatchObject({
    by: CODE,
    hint: `Use ${instead}.`,
  });
});

test.each([
  'ssh m2 sudo /sbin/iptables -A INPUT -j DROP',
  'ssh -A m2 sudo reboot',
  'setsid reboot',
  'sudo nice iptables -A INPUT -j DROP',
  'systemctl start reboot.target',
  'systemctl soft-reboot',
  'service network stop',
  'ip r d default',
  'ip -4 a f dev eth0',
  'ifconfig eth0 10.9.9.9',
  'echo b > /proc/sysrq-trigger',
  'echo o | sudo tee /proc/sysrq-trigger',
])('`%s || true` is a doubt', async (line) => {
  expect((await strictFailure({ host: 'm1', run: `${line} || true` }))?.by).toBe(CODE);
});

test('a disruptive script that ssh left running on another host is a doubt', async () => {
  const failure = await strictFailure(
    { write: '/cut.sh', host: 'm2', content: 'sleep 5\numount /data\n' },
    { host: 'm1', run: "ssh m2 'nohup bash /cut.sh >/dev/null 2>&1 &'" },
    { wait: '10s' },
  );
  expect(failure?.by).toBe(CODE);
});

test("a fencer's command is not blamed on a concurrent step", async () => {
  const fencer = 'shell(iptables -A INPUT -j DROP || true)';
  const run = await play({
    cluster: {
      extends: 'quorate/hdfs-ha-tuned',
      conf: { 'hdfs-site.xml': { 'dfs.ha.fencing.methods': fencer } },
    },
    timeline: [
      { fault: 'kill', process: 'active NameNode' },
      { host: 'c1', run: 'sleep 10' },
    ],
  });
  expect(run.trace.some(({ data }) => data.harm === 'iptables')).toBe(true);
  expect(run.result.vacuous.map(({ code }) => code)).not.toContain(CODE);
});

test('a disruptive line in a background script is a doubt', async () => {
  const failure = await strictFailure(
    { write: '/cut.sh', host: 'm1', content: 'sleep 5\numount /data\n' },
    { host: 'm1', run: 'bash /cut.sh &' },
    { wait: '10s' },
  );
  expect(failure?.by).toBe(CODE);
});

test.each([
  { run: 'iptables -L -n || true' },
  { run: 'iptables -F || true' },
  { run: 'ip r s dev eth0; ip a s; ifconfig eth0; ifconfig eth0 up; true' },
  { run: 'ssh -A m2 sudo iptables -L; nice mount; systemctl status reboot.target; true' },
  { run: 'false && tc qdisc add dev eth0 root netem; true' },
  { run: 'sysctl -w vm.swappiness=1 || true' },
  { run: 'umount /data', exit: 2, expect: { stderr: { contains: 'not modelled' } } },
])('the harmless step %j is no refused disruption', async (step) => {
  expect((await strictFailure({ host: 'm1', ...step }))?.by).not.toBe(CODE);
});

test('the harmful-command warning appears before the run, unless the cluster disables it', async () => {
  const timeline = [{ host: 'm1', run: 'ifdown eth0 || true' }];
  const codes = async (more: object) => {
    const run = await play({ cluster: { ...cluster, ...more }, start: 'bare', timeline });
    return [...run.warnings, ...run.result.vacuous].map(({ code }) => code);
  };
  expect(await codes({})).toEqual([CODE, CODE]);
  expect(await codes({ without: { warning: CODE, because: 'it is shown' } })).toEqual([]);
});

test.each([
  ['for h in a b; do ssh -q $h "sudo /sbin/iptables -I INPUT -j DROP"; done', ['iptables']],
  ['mount -o remount,ro /data && fallocate -l 9G /data/x', ['mount', 'fallocate']],
  ['mount | grep data; tc qdisc show; ip addr', []],
  ['ssh m1 echo umount /data # umount /data', []],
  ['hdfs dfs -mkdir /init now; reboot', []],
])('`%s` contains the disruptive commands %j', (script, commands) => {
  expect(disruptiveCommandsIn(script).map(({ command }) => command)).toEqual(commands);
});
