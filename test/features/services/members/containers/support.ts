/** Projects with images, and the images of `projects/`, built from installed programs. */

import { execFileSync } from 'node:child_process';
import { chmodSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { tempProject } from '../../../../support/temp-project.ts';
import { type Entry, tarOf } from './archives.ts';

export const PROJECTS = resolve('test/features/services/from-compose/projects');

/** A project with a cache of its own, and with stand-ins for both engines that have no image. */
export function imageProject(files: Readonly<Record<string, string>> = {}) {
  const project = tempProject(files);
  const { root } = project;
  const standIn = (engine: string, script: string) => {
    project.write(`bin/${engine}`, `#!/bin/sh\n${script}\n`);
    chmodSync(join(root, 'bin', engine), 0o755);
  };
  for (const engine of ['docker', 'podman']) standIn(engine, 'exit 1');

  vi.stubEnv('XDG_CACHE_HOME', join(root, '.cache'));
  vi.stubEnv('PATH', `${join(root, 'bin')}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());

  const save = async (name: string, entries: readonly Entry[]) =>
    writeFileSync(join(root, name), await tarOf(entries));
  return { ...project, standIn, save };
}

export function buildImage(name: string, archive: string): void {
  execFileSync('bash', [join(PROJECTS, 'build-image.sh'), name, archive]);
}
