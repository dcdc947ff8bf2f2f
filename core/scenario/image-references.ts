/** How a cluster file refers to a container image: by the path of an archive, or by a name. */

import { resolve } from 'node:path';
import type { Files } from './load/files.ts';

/** `[REGISTRY/]REPOSITORY[:TAG][@DIGEST]`, as loosely as is safe to pass to a container engine. */
export const IMAGE_NAME = /^[a-z0-9][\w.:/@-]*$/i;
const ARCHIVE_NAME = /\.(tar|tar\.gz|tgz|tar\.zst)$/i;

/**
 * `images/kv` and `bitnami/redis` look alike, so an image at that path wins. Any other directory does not, since a
 * project that runs the image `redis` may keep its configuration in `redis/`.
 */
export function isImageName(reference: string, directory: string, files: Files): boolean {
  if (!IMAGE_NAME.test(reference) || ARCHIVE_NAME.test(reference)) return false;
  return ['', 'index.json', 'manifest.json'].every(
    (name) => files.kindOf(resolve(directory, reference, name)) !== 'file',
  );
}

/** Where an image of this name can be saved, relative to the cluster file: `images/postgres_17.tar` for `postgres:17`. */
export function savedImagePath(name: string): string {
  return `images/${name.replace(/:latest$/, '').replace(/[:/@]/g, '_')}.tar`;
}
