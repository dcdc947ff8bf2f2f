/** The version and build of this package. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compiledModule } from '../workers/compiled.ts';

export function packageVersion(): string {
  return (createRequire(import.meta.url)('quorate/package.json') as { version: string }).version;
}

export function buildFingerprint(): string {
  const file = new URL(compiledModule('build.json'));
  return (JSON.parse(readFileSync(file, 'utf8')) as { build: string }).build;
}
