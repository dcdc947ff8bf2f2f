/**
 * The module hook of `strip-types.mjs`. Sucrase keeps each line in its place, so stacks need no source maps.
 * Its output is cached, since every test process and tool loads much the same two thousand files.
 */

import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getVersion, transform } from 'sucrase';

const ROOT = new URL('../..', import.meta.url).href;
const CACHE = fileURLToPath(new URL('.cache/stripped', ROOT));
const OPTIONS = { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports: true };

export function load(url, context, nextLoad) {
  if (!url.startsWith(ROOT) || !url.endsWith('.ts')) return nextLoad(url, context);
  return { format: 'module', source: withoutTypes(fileURLToPath(url)), shortCircuit: true };
}

/** A source has one cache file, which starts with the hash of all that its content depends on. */
function withoutTypes(filePath) {
  const source = readFileSync(filePath, 'utf8');
  const stamp = hashOf(`${getVersion()} ${JSON.stringify(OPTIONS)} ${source}`);
  const cacheFile = join(CACHE, hashOf(filePath));

  const cached = ignoringErrors(() => readFileSync(cacheFile, 'utf8'));
  if (cached?.startsWith(stamp)) return cached.slice(stamp.length);

  const { code } = transform(source, { filePath, ...OPTIONS });
  ignoringErrors(() => writeAtomically(cacheFile, stamp + code));
  return code;
}

function hashOf(text) {
  return createHash('sha1').update(text).digest('hex');
}

/** Another process may be reading the file. */
function writeAtomically(file, text) {
  const temporaryFile = `${file}.${randomUUID()}`;
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(temporaryFile, text);
  renameSync(temporaryFile, file);
}

/** The cache may be missing, or belong to another user. */
function ignoringErrors(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}
