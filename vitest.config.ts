/**
 * Tests, in two projects: files that end with `.long.test.ts` run in `npm run test:long`, all others in
 * `npm test`. Threads need the compiled code, which is built first.
 */

import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { SHORT_RUNS } from './core/executor/short-runs.ts';
import { LongestFirst } from './test/support/order.ts';

const LONG = 'test/**/*.long.test.ts';

const ENTRY =
  /^(?:\.\.\/)+(core\/(?:(?:play|import)\/index|plugin\/(?:index|zookeeper)|real\/compare\/compare|scenario\/(?:load-scenarios|run\/run)))\.ts$/;

/**
 * What plays scenarios comes from `dist`: the sources take two or three times as long. Sources import each
 * other, since an error of the one is not an error of the other. Tests of the language bring plugins with
 * errors of the sources.
 */
const built: Plugin = {
  name: 'built',
  enforce: 'pre',
  resolveId(name, importer = '') {
    const isTest = importer.includes('/test/') && !importer.includes('/test/language/');
    const entry = isTest ? ENTRY.exec(name)?.[1] : undefined;
    return entry && resolve(`dist/${entry}.js`);
  },
};

export default defineConfig({
  plugins: [built],
  test: {
    projects: [
      { extends: true, test: { name: 'short', include: ['test/**/*.test.ts'], exclude: [LONG] } },
      { extends: true, test: { name: 'long', include: [LONG] } },
    ],
    globalSetup: ['test/support/build.ts'],
    pool: 'forks',
    execArgv: [...SHORT_RUNS],
    // One process for many files: loading the sources for each file would take half of the time.
    isolate: false,
    sequence: { sequencer: LongestFirst },
    // What is built is loaded as a user's Node loads it.
    server: { deps: { external: [/\/dist\//] } },
    // All cores: what runs in one thread leaves the others idle.
    maxWorkers: availableParallelism(),
    // Far more than any test needs: a run that hangs must end, a slow machine must not fail.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    env: { NO_COLOR: '1' },
    // What unwinds a process that has ended is nobody's failure; the executors know it too.
    onUnhandledError: ({ name }) => name !== 'Gone',
    experimental: { fsModuleCache: true },
  },
});
