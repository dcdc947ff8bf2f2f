/** A cache or a TMPDIR that cannot be used is named, together with the variable that moves it. */

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { lacksDisks } from '../../machine/disk/support.ts';
import { IDLE, ONE, UNISOLATED } from '../support.ts';
import { dockerFiles, tarOf } from './containers/archives.ts';
import { imageProject } from './containers/support.ts';

const MAIN = resolve('dist/cli/main.js');

/** Scripts that leave `place/x` in that state. */
const STATES = {
  full: 'mount -t tmpfs -o size=4k none place; mkdir place/x; echo >place/filler',
  'too small': 'mount -t tmpfs -o size=900k none place; mkdir place/x',
  'read-only': 'mkdir place/x; mount --bind -o ro place place',
  missing: 'mount -t tmpfs -o ro none place',
};
const CLUSTERS = {
  plain: { ...UNISOLATED, programs: { Member: IDLE } },
  isolated: { disk: { isolated: true }, programs: { Member: IDLE } },
  image: { programs: { Member: { image: 'app.tar', command: 'a' } } },
};

test.skipIf(lacksDisks).each([
  ['TMPDIR', 'full', 'run', 'isolated', 'no space left'],
  ['TMPDIR', 'full', 'run', 'plain', 'no space left'],
  ['TMPDIR', 'missing', 'run', 'image', 'no such file'],
  ['TMPDIR', 'read-only', 'explore', 'plain', 'read-only'],
  ['XDG_CACHE_HOME', 'too small', 'run', 'image', 'no space left'],
  ['XDG_CACHE_HOME', 'read-only', 'run', 'image', 'read-only'],
] as const)('%s is %s for `%s` of the %s cluster', async (variable, state, command, kind, why) => {
  const cluster = { ...CLUSTERS[kind], hosts: ONE };
  const { root, save } = imageProject({
    'test.yaml': JSON.stringify({ cluster, timeline: [{ wait: '1s' }] }, undefined, 1),
    'place/.keep': '',
  });
  // The archive fits into the small cache, but its unpacked layer does not.
  await save('app.tar', dockerFiles([await tarOf([{ name: 'a', text: Buffer.alloc(500_000) }])]));

  const script = `${STATES[state]}; ${variable}=$PWD/place/x exec "$@" 2>&1`;
  const quorate = [process.execPath, MAIN, command, 'test.yaml', '--allow-commands'];
  const { status, stdout } = spawnSync('unshare', ['-rm', 'sh', '-ec', script, 'sh', ...quorate], {
    cwd: root,
    encoding: 'utf8',
  });

  expect(stdout).toMatch(new RegExp(`place/x.*${why}.*${variable}`, 's'));
  expect(stdout).not.toMatch(/^ +at |bug in Quorate/m);
  expect(status).toBe(2);
});
