/** Describes the public modules of a build: each exported value, with its type and its members. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isRecord, mapValues } from '../../core/base/util/records.ts';
import type { Outputs } from './invoke.ts';

export async function describeModules(build: string): Promise<Outputs> {
  const { exports } = JSON.parse(readFileSync(resolve(build, 'package.json'), 'utf8'));
  const texts: Record<string, string> = {};
  for (const [name, path] of Object.entries<string>(exports)) {
    if (!path.endsWith('.js')) continue;
    const module = await import(pathToFileURL(resolve(build, path)).href);
    texts[name.replace('.', 'quorate')] = JSON.stringify(mapValues({ ...module }, describe));
  }
  return { code: 0, texts };
}

function describe(value: unknown): unknown {
  if (isRecord(value)) return mapValues(value, (member) => typeof member);
  if (typeof value !== 'function') return value;
  const members = [...Object.keys(value), ...Object.getOwnPropertyNames(value.prototype ?? {})];
  return Object.fromEntries(members.map((name) => [name, 'member']));
}
