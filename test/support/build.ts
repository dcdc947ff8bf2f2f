/**
 * Bundles `dist` before the tests, if a source is newer: worker threads and the command line start
 * from it. It holds no declarations; `npm run check` finds errors of types.
 */

import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { globSync } from 'tinyglobby';

/** Written last by each build. */
const BUILT = 'dist/cli/main.js';

export default function build(): void {
  if (isCurrent()) return;
  for (const script of ['tools/build/bundle.mjs', 'tools/build/bundle-ui.mjs']) {
    const { status, stderr } = spawnSync(process.execPath, [script], { encoding: 'utf8' });
    if (status !== 0) throw new Error(`the build has errors:\n${stderr}`);
  }
}

/** Folders count too: a file that was deleted changes them. */
function isCurrent(): boolean {
  const built = timeOf(BUILT);
  const sources = globSync(
    ['{core,features,cli,plugins,ui,bench}/**', 'tools/build/*', 'package-lock.json'],
    {
      onlyFiles: false,
    },
  );
  return sources.every((source) => timeOf(source) < built);
}

function timeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
