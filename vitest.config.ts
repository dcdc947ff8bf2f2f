/**
 * Tests, in four projects: `*.medium.test.ts` run in `npm run test:medium`, `*.long.test.ts` in `npm run test:long`,
 * `*.meta.test.ts` in `npm run tool -- test:meta`, and all others in `npm test`.
 * `dist` is built first, if one of the selected files uses it.
 */

import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { CpuTimeReporter } from './test/support/cpu/reporter.ts';
import { builtEntryFor } from './test/support/dist-usage.ts';
import { LONG_TESTS, longTests } from './test/support/long-kinds.ts';
import { NoSkips } from './test/support/no-skips.ts';
import { LongestFirst } from './test/support/order.ts';
import { readSelection } from './test/support/selection.ts';
import { V8_FLAGS } from './test/support/v8-flags.ts';

const MEDIUM = 'test/**/*.medium.test.ts';
/** Tests of the tests, which run before a release. */
const META = 'test/**/*.meta.test.ts';

const built: Plugin = {
  name: 'built',
  enforce: 'pre',
  resolveId: (name, importer = '') => builtEntryFor(name, importer),
};

/** Coverage is measured on the sources, as Vitest transforms them. */
const isCoverage = process.argv.includes('--coverage');

/** Node imports the sources itself: through Vitest, each use of an imported name would call a getter. */
const SOURCES = new RegExp(
  `${resolve().replace(/\W/g, '.')}/(core|report|features|cli|plugins)/.*\\.ts$`,
);

const { FORBID_SKIPS, GITHUB_ACTIONS, LONG_KIND, STORE_CPU_TIMES } = process.env;
const selection = readSelection();
const longFiles = LONG_KIND || selection ? longTests(LONG_KIND, selection) : [LONG_TESTS];

export default defineConfig({
  plugins: isCoverage ? [] : [built],
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: 'short',
          include: ['test/**/*.test.ts'],
          exclude: [MEDIUM, LONG_TESTS, META],
        },
      },
      { extends: true, test: { name: 'medium', include: [MEDIUM] } },
      { extends: true, test: { name: 'long', include: longFiles } },
      { extends: true, test: { name: 'meta', include: [META] } },
    ],
    globalSetup: ['test/support/temporary-folder.ts', 'test/support/build.ts'],
    reporters: [
      ...(FORBID_SKIPS ? [new NoSkips()] : []),
      'default',
      ...(GITHUB_ACTIONS ? ['github-actions'] : []),
      new CpuTimeReporter(STORE_CPU_TIMES ? 'store' : 'compare'),
    ],
    coverage: {
      include: ['{core,report,features,cli,plugins,ui}/**/*.ts'],
      exclude: ['**/*_pb.ts'],
      reporter: ['text-summary', 'html', 'json-summary'],
      reportOnFailure: true,
    },
    pool: 'forks',
    execArgv: V8_FLAGS,
    // One process for many files: loading the sources for each file would take half of the time.
    isolate: false,
    sequence: { sequencer: LongestFirst },
    // What is built is loaded as a user's Node loads it.
    server: { deps: { external: [/\/dist\//, /strip-types/, ...(isCoverage ? [] : [SOURCES])] } },
    setupFiles: [
      'test/support/sources.ts',
      'test/support/short-timing.ts',
      'test/support/cpu/meter.ts',
    ],
    // All cores: what runs in one thread leaves the others idle. In a project, this would override the flag.
    ...(!process.argv.some((word) => word.startsWith('--maxWorkers')) && {
      maxWorkers: availableParallelism(),
    }),
    // Far more than any test needs: a run that hangs must end, a slow machine must not fail.
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // Extra certificates slow down Node's start. Only tests that install packages need them.
    env: {
      NO_COLOR: '1',
      NODE_EXTRA_CA_CERTS: '',
      REGISTRY_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? process.env.SSL_CERT_FILE ?? '',
    },
    // `Gone` unwinds a simulated process that has exited, and is no failure.
    onUnhandledError: ({ name }) => name !== 'Gone',
    fsModuleCache: true,
  },
});
