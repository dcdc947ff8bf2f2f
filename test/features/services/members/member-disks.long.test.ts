import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { MemberDisks, mountDisks } from '../../../../features/services/members/member-disks.ts';
import type { ProcessPacer } from '../../../../features/services/members/pace.ts';
import type { UsedPathLog } from '../../../../features/services/members/used-paths.ts';
import { stub } from '../../../support/stub.ts';
import { lacksDisks } from '../../machine/disk/support.ts';

test.skipIf(lacksDisks)(
  'an fsync that begins while the host is switched off saves nothing',
  async () => {
    const tasks: (() => Promise<void>)[] = [];
    const pace = {
      holdFor: (task: () => Promise<void>) => tasks.push(task),
    } as unknown as ProcessPacer;
    const cluster = {
      disk: { fsync: 0, capacityBytes: 1e9 },
      hosts: [{ name: 'h' }],
    } as unknown as ClusterModel;
    const usedPaths = stub<UsedPathLog>({ inspect: async () => {} });
    const disks = new MemberDisks(await mountDisks(cluster, 1, undefined), {
      cluster,
      pace,
      usedPaths,
    });
    onTestFinished(() => disks.mounts.close());
    const file = `${disks.mounts.seenFromOutside(disks.mounts.mountPointOf('h'))}/file`;
    writeFileSync(file, 'new');

    disks.onCommand('h', { verb: 'power-failure' }, 0);
    await tasks.shift()!();

    const script = 'import os, sys; f = os.open(sys.argv[1], os.O_RDWR); print(); os.fsync(f)';
    const syncer = spawn('python3', ['-uc', script, file]);
    await once(syncer.stdout, 'data');
    const isInCall = () => /request|fuse/.test(readFileSync(`/proc/${syncer.pid}/wchan`, 'utf8'));
    await vi.waitUntil(() => syncer.exitCode !== null || isInCall(), { timeout: 60_000 });
    syncer.kill('SIGKILL');
    await tasks.shift()!();

    expect(disks.powerCuts).toMatchObject([{ losses: [{ path: 'file', lostBytes: 3 }] }]);
  },
);
