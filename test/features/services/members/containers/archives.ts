/** Builds the archives of small images in memory. */

import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { packTar, type TarHeader } from 'modern-tar';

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
  const rootfs = { type: 'layers', diff_ids: layers.map(digestOf) };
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
