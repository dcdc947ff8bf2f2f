/** The tools behind `npm run tool`, in the order of its help. List a new tool's main file in knip.json too. */

export interface Tool {
  readonly about: string;
  /** The arguments, as the help shows them. */
  readonly usage?: string;
  readonly command: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Printed after a successful run. */
  readonly note?: string;
}

const NODE = process.execPath;
const JITI = [NODE, 'node_modules/jiti/lib/jiti-cli.mjs'];
const STRIP_TYPES = [NODE, '--import', './tools/build/strip-types.mjs'];
const VITEST = [NODE, 'node_modules/vitest/vitest.mjs', 'run'];
const BUF_PACKAGES = ['-p', '@bufbuild/buf@1.76.0', '-p', '@bufbuild/protoc-gen-es@2.17.0'];

function vitest(about: string, ...flags: string[]): Tool {
  return { about, usage: '[VITEST_ARGUMENT…]', command: [...VITEST, ...flags] };
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  lint: {
    about: 'run the linter without changing files',
    command: [NODE, 'node_modules/@biomejs/biome/bin/biome', 'check', '--error-on-warnings', '.'],
  },
  'test:meta': vitest('check that other tests can fail', '--project', 'meta'),
  'test:times': {
    ...vitest('store the CPU time of each test file', '--project=!meta'),
    env: { STORE_CPU_TIMES: '1' },
  },
  'test:real': vitest(
    'rerun the compared scenarios on the real software',
    '--config',
    'test/real/vitest.config.ts',
  ),
  'test:node-packages': {
    ...vitest(
      'try well-known npm packages in the node plugin',
      'test/plugins/node/programs.long.test.ts',
      '-t',
      'packages',
    ),
    env: { NODE_PACKAGES: '1' },
  },
  'update-golden': vitest('rewrite the golden files', '-u'),
  'update-snapshots': vitest("rewrite the subcommands' golden files", 'test/cli/subcommands', '-u'),
  coverage: {
    ...vitest(
      'measure the coverage of the short and medium tests',
      '--project=short',
      '--project=medium',
      '--coverage',
    ),
    note: 'These figures leave out the command line, worker threads and the page, which run from dist.',
  },
  mutation: {
    about: 'count the mutants that the tests notice',
    usage: `[PART…] [--sample N] [--seed N] [--seconds N] [--survivors] [--tests FILES]
   or: npm run tool -- mutation --since COMMIT [PATH…] [--minutes N] [--jobs N] [--seed N] [--tests FILES]`,
    command: [...JITI, 'tools/mutation/mutation.ts'],
  },
  scramble: {
    about: 'build a copy of Quorate with scrambled messages',
    command: [...STRIP_TYPES, 'tools/scramble/main.ts'],
  },
  combinations: {
    about: 'check general laws on generated scenarios',
    usage: 'SEED COUNT [--from N] [--tracked | --law LAW]',
    command: [...STRIP_TYPES, '--max-semi-space-size=64', 'tools/combinations/combinations.ts'],
  },
  'combinations:health': {
    about: 'check the `serving` and `redundant` laws',
    usage: 'SEED COUNT [FIRST]',
    command: [...STRIP_TYPES, '--max-semi-space-size=64', 'tools/combinations/health/main.ts'],
  },
  'combinations:clients': {
    about: 'hold the health checks against clients, after quiet damage or after each single fault',
    usage: 'damage SEED COUNT | faults SEED [PATTERN]',
    command: [
      ...STRIP_TYPES,
      '--max-semi-space-size=64',
      'tools/combinations/health/clients/main.ts',
    ],
  },
  'combinations:agreement': {
    about: 'hold the built-in checks against the commands of an operator',
    usage: 'SEED COUNT [FIRST]',
    command: [
      ...STRIP_TYPES,
      '--max-semi-space-size=64',
      'tools/combinations/health/agreement/main.ts',
    ],
  },
  'combinations:verdicts': {
    about: 'check that true claims pass by default, and that their broken copies do not',
    usage: 'SEED COUNT [--from N] [--only LABEL]',
    command: [...STRIP_TYPES, '--max-semi-space-size=64', 'tools/combinations/verdicts/main.ts'],
  },
  differential: {
    about: 'compare the simulated shell and its tools with the real ones on generated scripts',
    usage: 'GRAMMAR SEED COUNT',
    command: [...STRIP_TYPES, 'tools/differential/main.ts'],
  },
  blind: {
    about: 'measure how soon `explore` finds known bugs',
    usage: 'SYSTEM [ERROR…] [--runs N] [--seed N] [--together] [--unguided [--with TEXT]]',
    command: [...JITI, 'tools/blind/blind.ts'],
  },
  mistakes: {
    about: 'measure how often the failure screen names a planted mistake',
    usage: 'SEED COUNT',
    command: [...STRIP_TYPES, '--max-semi-space-size=64', 'tools/mistakes/main.ts'],
  },
  damages: {
    about: 'compare damaged clusters with the real software',
    usage: 'ROUND [--write-only]',
    command: [...JITI, 'tools/damages/damages.ts'],
  },
  'compare:zookeeper': {
    about: "send random requests to Apache's server and to ours",
    usage: '[--ensemble] [SEED] [OPERATIONS]',
    command: [...JITI, 'tools/record/compare-zookeeper.ts'],
  },
  'record:zookeeper': {
    about: "record Apache's replies to the conformance cases",
    usage: '[--follower | --metrics] [FILE…]',
    command: [...JITI, 'tools/record/record-conformance.ts'],
  },
  'record:real': {
    about: 'record shipped scenarios on real releases',
    usage: '--seed N [--count N] [--list] PRODUCT=VERSION…',
    command: [...STRIP_TYPES, 'tools/record/record-real.ts'],
  },
  'record:shipped': {
    about: 'record the shipped scenarios that have no real outcome',
    usage: '[--minutes N] [--keep-logs DIR]',
    command: [...STRIP_TYPES, 'tools/record/record-shipped.ts'],
  },
  'record:ext4': {
    about: 'record what ext4 keeps of generated programs at a power failure',
    usage: '[COUNT] [FIRST_SEED]',
    command: [...STRIP_TYPES, 'tools/record/record-ext4.ts'],
  },
  'record:docker': {
    about: 'record what the processes of generated Compose projects see in Docker',
    usage: '[COUNT] [FIRST_SEED] [FILE]',
    command: [...STRIP_TYPES, 'tools/record/record-docker.ts'],
  },
  'record:getters': {
    about: 'list the properties that release lines parse differently',
    usage: 'JAR_DIRECTORY',
    command: [...JITI, 'tools/record/key-getters.ts'],
  },
  'record:keys': {
    about: 'record how properties differ between release lines',
    usage: 'JAR_DIRECTORY',
    command: [...JITI, 'tools/record/release-keys.ts'],
  },
  'generate:proto': {
    about: 'generate a module from each .proto file',
    usage: '[BUF_ARGUMENT…]',
    command: ['npx', '--yes', ...BUF_PACKAGES, 'buf', 'generate'],
  },
  picture: {
    about: 'take the screenshots for the docs (needs Chromium)',
    usage: '[NAME…]',
    command: [...JITI, 'tools/pictures/pictures.ts'],
  },
  site: {
    about: 'write the labs and the documentation to site/',
    command: [...JITI, 'tools/site/site.ts'],
  },
};
