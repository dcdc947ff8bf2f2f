/** The events that a real host reports about its daemons. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { DaemonMonitor } from '../../../../features/apache/agent/processes.ts';

/** The monitor recognises a daemon by its process name and its arguments. */
async function startDaemon(role: string): Promise<number> {
  const script = 'printf java > /proc/$$/comm; echo ready; read line';
  const daemon = spawn('sh', ['-c', script, `example.${role}`, '-Dquorate.log=/dev/null']);
  onTestFinished(() => void daemon.kill('SIGKILL'));

  await once(daemon.stdout, 'data');
  return daemon.pid!;
}

test.runIf(process.platform === 'linux')(
  'the events of a pause name the program, so that a check can filter by it',
  async () => {
    const program = `Paused${process.pid}`;
    const pid = await startDaemon(program);
    const reports: unknown[] = [];
    const monitor = new DaemonMonitor((report) => void reports.push(report));
    monitor.roles = [program];

    monitor.poll();
    await monitor.signal(pid, 'STOP');
    await monitor.signal(pid, 'CONT');

    expect(reports).toMatchObject([
      { kind: 'process/started', data: { program } },
      { kind: 'process/stopped', data: { program } },
      { kind: 'process/continued', data: { program } },
    ]);
  },
);
