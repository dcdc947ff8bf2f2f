/** Builds the images of the generated stacks from installed programs. They differ only in their settings. */

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { unique } from '../../../../../core/base/util/lists.ts';
import { configOf, type Entry, tarOf } from '../../members/containers/archives.ts';

const PROGRAMS = 'bash cat cut find getent id nc sleep sort stat wc'.split(' ');
const PATIENT = { Interval: 2e9, Retries: 30 };

export const IMAGES = {
  plain: { Cmd: ['probe', 'of the image'] },
  server: {
    Entrypoint: ['probe', 'entrypoint'],
    Cmd: ['--flag'],
    Env: ['PATH=/bin', 'COLOUR=of the image', 'SIZE=1'],
    WorkingDir: '/owned',
    ExposedPorts: { '7000/tcp': {} },
    StopSignal: 'SIGUSR1',
    Volumes: { '/data': {} },
  },
  checked: {
    Cmd: ['probe'],
    User: 'app',
    Healthcheck: { Test: ['CMD-SHELL', 'nc -z 127.0.0.1 7000'], ...PATIENT },
  },
};

const APP = { uid: 999, gid: 999 };
const FILES: Entry[] = [
  ...['bin/', 'etc/', 'usr/', 'usr/lib/'].map((name) => ({ name, mode: 0o755 })),
  ...['state/', 'board/', 'shared/'].map((name) => ({ name, mode: 0o777 })),
  { name: 'tmp/', mode: 0o1777 },
  { name: 'data/', mode: 0o775, uid: 0, gid: 999 },
  { name: 'data/seed', mode: 0o640, text: 'seed of the image\n', ...APP },
  { name: 'owned/', mode: 0o755, ...APP },
  { name: 'owned/private', mode: 0o600, text: 'of another user\n', uid: 70, gid: 71 },
  { name: 'conf/', mode: 0o755 },
  { name: 'conf/default', mode: 0o644, text: 'default of the image\n' },
  { name: 'etc/passwd', text: 'root:x:0:0::/root:/bin/sh\napp:x:999:999::/home/app:/bin/sh\n' },
  { name: 'etc/group', text: 'root:x:0:\nstaff:x:50:app\napp:x:999:\n' },
  { name: 'etc/nsswitch.conf', text: 'hosts: files dns\n' },
  { name: 'bin/sh', type: 'symlink', linkname: 'bash' },
];

/** Writes `NAME.tar` for each image. */
export async function buildImages(directory: string): Promise<void> {
  const probe = executable('bin/probe', join(import.meta.dirname, 'probe.sh'));
  const layer = await tarOf([...FILES, ...installedFiles(), probe]);
  mkdirSync(directory, { recursive: true });

  for (const [name, settings] of Object.entries(IMAGES)) {
    const volumes = { ...('Volumes' in settings && settings.Volumes), '/state': {} };
    const manifest = [
      { Config: 'config.json', Layers: ['layer.tar'], RepoTags: [`${name}:latest`] },
    ];
    const archive = await tarOf([
      { name: 'layer.tar', text: layer },
      {
        name: 'config.json',
        text: configOf([layer], { config: { ...settings, Volumes: volumes } }),
      },
      { name: 'manifest.json', text: JSON.stringify(manifest) },
    ]);
    writeFileSync(join(directory, `${name}.tar`), archive);
  }
}

function installedFiles(): Entry[] {
  const run = (...words: string[]) => execFileSync('bash', ['-c', ...words], { encoding: 'utf8' });
  const paths = run('type -P "$@"', '-', ...PROGRAMS)
    .trim()
    .split('\n');
  const libraries = unique(run('ldd "$@"', '-', ...paths).match(/\/\S+(?= \()/g)!);

  // The loader must be where the programs name it. It finds the others in /usr/lib.
  const placeOf = (path: string) =>
    path.includes('/ld-') ? path.slice(1) : `usr/lib/${basename(path)}`;
  return [
    ...paths.map((path) => executable(`bin/${basename(path)}`, path)),
    ...libraries.map((path) => executable(placeOf(path), path)),
  ];
}

function executable(name: string, path: string): Entry {
  return { name, mode: 0o755, text: readFileSync(path) };
}
