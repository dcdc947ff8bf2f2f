/** The wall time to start a Compose project until all is healthy, and to remove it: in Quorate with isolated disks, and in Docker. */

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { median } from './beside-build.ts';
import type { TimesBeside } from './beside-turmoil.ts';
import { CLI, SOURCES, temporaryDirectory } from './places.ts';
import { run } from './processes.ts';

const BUILD_IMAGE = join(SOURCES, 'test/features/services/from-compose/projects/build-image.sh');
const ROUNDS = 5;
const SCENARIO = {
  name: 'up',
  cluster: { compose: './compose.yaml', disk: { isolated: true } },
  timeline: [{ expect: { cluster: 'whole' } }],
};

/** @throws Error without an engine, `docker-compose`, or Debian's PostgreSQL and Redis */
export function besideDocker(): TimesBeside {
  const cwd = temporaryDirectory();
  const call = (command: string, ...args: string[]) => run(command, args, cwd);
  copyFileSync(join(SOURCES, 'bench/stack.yaml'), join(cwd, 'compose.yaml'));
  writeFileSync(join(cwd, 'up.yaml'), JSON.stringify(SCENARIO));

  for (const program of ['postgres', 'redis']) {
    call('bash', BUILD_IMAGE, program, 'image.tar', `quorate-bench-${program}`);
    call('docker', 'load', '--input', 'image.tar');
  }

  const ours = () => call(process.execPath, CLI, 'run', 'up.yaml', '--allow-commands');
  const theirs = () => {
    try {
      call('docker-compose', 'up', '--wait');
    } finally {
      call('docker-compose', 'down', '--volumes');
    }
  };

  // The first run unpacks the images, as `docker load` has done for Docker.
  ours();
  const rounds = Array.from({ length: ROUNDS }, () => ({
    oursMs: timeMs(ours),
    theirsMs: timeMs(theirs),
  }));
  return {
    name: 'six containers, up and down',
    oursMs: median(rounds.map(({ oursMs }) => oursMs)),
    theirsMs: median(rounds.map(({ theirsMs }) => theirsMs)),
  };
}

function timeMs(work: () => void): number {
  const beganMs = performance.now();
  work();
  return performance.now() - beganMs;
}
