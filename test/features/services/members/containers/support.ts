/** Builds small images in memory, and the images of `projects/` from installed programs. */

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { packTar, type TarHeader } from 'modern-tar';
import { onTestFinished, vi } from 'vitest';
import { tempProject } from '../../../../support/temp-project.ts';

export const PROJECTS = resolve('test/features/services/from-compose/projects');
export const ARCHITECTURE = process.arch === 'x64' ? 'amd64' : process.arch;

export type Entry = Partial<TarHeader> & { readonly name: string; readonly text?: string | Buffer };

export async function tarOf(entries: readonly Entry[]): Promise<Buffer> {
  const items = entries.map(({ text = '', ...header }) => {
    const body = Buffer.from(text);
    const type = header.name.endsWith('/') ? 'directory' : 'file';
    return {
      header: { type, size: body.length, mtime: new Date(0), ...header } as TarHeader,
      body,
    };
  });
  return Buffer.from(await packTar(items));
}

export function digestOf(bytes: string | Buffer): string {
  return `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
}

export function configOf(layers: readonly Buffer[], more: object = {}): string {
  const rootfs = { diff_ids: layers.map(digestOf) };
  return JSON.stringify({ os: 'linux', architecture: ARCHITECTURE, rootfs, ...more });
}

/** The files of an archive from `docker save`. */
export function dockerFiles(layers: readonly Buffer[], config = configOf(layers)): Entry[] {
  const files = layers.map((text, at) => ({ name: `${at}/layer.tar`, text }));
  const manifest = [{ Config: 'config.json', Layers: files.map(({ name }) => name) }];
  return [
    ...files,
    { name: 'config.json', text: config },
    { name: 'manifest.json', text: JSON.stringify(manifest) },
  ];
}

/** The files of an OCI layout with compressed layers, whose index has a manifest for each configuration. */
export function ociFiles(layers: readonly Buffer[], configs = [configOf(layers)]): Entry[] {
  const blobs: Entry[] = [];
  const add = (text: string | Buffer) => {
    blobs.push({ name: `blobs/${digestOf(text).replace(':', '/')}`, text });
    return { digest: digestOf(text) };
  };

  const compressed = layers.map((layer) => add(gzipSync(layer)));
  const manifests = configs.map((config) =>
    add(JSON.stringify({ config: add(config), layers: compressed })),
  );
  const index = { manifests: [add(JSON.stringify({ manifests }))] };
  return [...blobs, { name: 'index.json', text: JSON.stringify(index) }];
}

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
