/**
 * Packs the package, installs it into an empty folder, and uses it from there. Also builds and uses a
 * plugin from `quorate init --plugin`. Packing and installing take most of the time, so all these
 * tests share one file.
 */

import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildIfChanged, DECLARATIONS } from '../../tools/build/stages.mjs';
import { brokenLinksIn, brokenMentionsIn } from '../docs/links.ts';
import {
  configureYarn,
  emptyProject,
  install,
  makeRoot,
  type Packed,
  packedOf,
  TSC,
  type,
} from './install.ts';

/** The size of the last release's tarball. */
const RELEASED_BYTES = 4_603_340;
/** Since the last release. It catches what is packed by accident, and is no reason to leave out a page. */
const MAX_GROWTH = 0.1;
const MAIN = resolve('dist/cli/main.js');
/** For runs that need no threads: the first run in a new project tests those. */
const INLINE = ['--executor', 'inline'];
const FIXTURE = 'test/package/fixture';
const TYPES = resolve('node_modules/@types');

/** Many tools, one after another; far less than a minute, unless the machine has other work. */
const PATIENCE_MS = 300_000;

const root = makeRoot();
afterAll(() => rmSync(root, { recursive: true }), PATIENCE_MS);

const installLines = (page: string) =>
  /^```sh\n(mkdir .*npm pack[^`]*)\n```/m.exec(readFileSync(page, 'utf8'))![1]!.split('\n');
/** The README's commands for a project of one's own. The last one uses what the others install. */
const PRINTED = installLines('README.md');
const own = join(root, 'my-project');

/** Only the project's folder differs. npm builds nothing, since other tests are using `dist`. */
function typeLines(cwd: string, lines: readonly string[]): Promise<string> {
  const settings = 'export npm_config_{ignore_scripts=true,prefer_offline=true,audit=false}';
  const script = lines.map((line) => `{ ${line.replaceAll('../my-project', own)}; }`).join(' && ');
  return type(cwd, 'bash', '-c', `${settings}; ${script}`);
}

let packed: Pick<Packed, 'size' | 'files'>;
let tarball: string;
let project: string;

beforeAll(async () => {
  buildIfChanged(DECLARATIONS);
  await typeLines('.', PRINTED.slice(0, -1));
  tarball = join(own, `quorate-${JSON.parse(readFileSync('package.json', 'utf8')).version}.tgz`);
  const listed = (await type(own, 'tar', '-tzf', tarball)).trim().split('\n');
  const files = listed.map((path) => ({ path: path.replace('package/', '') }));
  packed = { size: statSync(tarball).size, files };
  project = join(root, 'project');
  cpSync(own, project, { recursive: true, verbatimSymlinks: true });
  await type(project, 'npm', 'pkg', 'set', 'type=module');
}, PATIENCE_MS);

test('it has grown little since the last release', () => {
  expect(packed.size / RELEASED_BYTES - 1, `${packed.size} bytes`).toBeLessThan(MAX_GROWTH);
});

test('it contains only files that are used', () => {
  const paths = packed.files.map(({ path }) => path);
  expect(
    paths.filter((path) => /^(test|tools|bench|dist\/bench)\/|\/bench-|\.map$|\.ts$/.test(path)),
  ).toEqual(paths.filter((path) => /\.d\.ts$|^(clusters|examples|templates)\/.*\.ts$/.test(path)));
  const needed = [
    'schemas/scenario.json',
    'schemas/cluster.json',
    'docs/reference/errors.md',
    'examples/services/mongodb/cluster.yaml',
    'examples/services/mongodb/adapter.py',
    'templates/real-service/mongodb/ci-install.sh',
    'CHANGELOG.md',
    'LICENSE',
    'NOTICE',
  ];
  expect(paths).toEqual(expect.arrayContaining(needed));
});

test('the links of its pages lead to files and headings that it has', () => {
  const pages = packed.files.map(({ path }) => path).filter((path) => path.endsWith('.md'));
  const broken = pages.flatMap((page) =>
    brokenLinksIn(join(project, 'node_modules/quorate', page)).map((link) => `${page}: ${link}`),
  );
  expect(pages).toContain('docs/evidence/proof.md');
  expect(broken).toEqual([]);
});

test('its programs, types, schemas and scenarios name only pages and headings that it has', () => {
  const others = packed.files.map(({ path }) => path).filter((path) => !path.endsWith('.md'));
  const broken = others.flatMap((file) =>
    brokenMentionsIn(file, join(project, 'node_modules/quorate')).map((link) => `${file}: ${link}`),
  );
  expect(broken).toEqual([]);
});

describe('with each package manager', () => {
  const tools = emptyProject(root, 'tools');
  const bin = (name: string) => join(tools, 'node_modules/.bin', name);
  let plugin: string;

  beforeAll(async () => {
    await install(tools, 'pnpm@10.34.10', '@yarnpkg/cli-dist@4.19.0');
    const pack = await type(tools, 'npm', 'pack', '--json', resolve(FIXTURE, 'plugin'));
    plugin = join(tools, packedOf(pack).filename);
  }, PATIENCE_MS);

  test.each([
    ['npm', 'npm', ['--no-audit', '--prefer-offline'], ['exec', '--']],
    ['pnpm', bin('pnpm'), ['--prefer-offline'], ['exec']],
    ['yarn', bin('yarn'), [], ['run']],
  ])(
    '%s installs it, plugins run, and `init` depends on the tarball',
    {
      timeout: PATIENCE_MS,
    },
    async (name, manager, flags, exec) => {
      const folder = emptyProject(root, `with-${name}`);
      cpSync(join(FIXTURE, 'project'), folder, { recursive: true });
      if (name === 'yarn') await configureYarn(folder);
      const packages = [`quorate@file:${tarball}`, `quorate-plugin-speller@file:${plugin}`];
      await type(folder, manager, 'add', ...flags, ...packages);
      const quorate = (...words: string[]) => type(folder, manager, ...exec, 'quorate', ...words);
      expect(await quorate('run', 'plugins.yaml')).toMatch(/ PASS .* seed 7\b/);

      expect(await quorate('init', 'labs')).toContain('so that CI can install Quorate');
      const { dependencies } = JSON.parse(readFileSync(join(folder, 'labs/package.json'), 'utf8'));
      expect(resolve(folder, 'labs', dependencies.quorate.slice('file:'.length))).toBe(tarball);
    },
  );
});

test('after a global install, `init` says that other machines do not have what it depends on', async () => {
  const modules = join(root, 'global/node_modules');
  cpSync(join(project, 'node_modules/quorate'), join(modules, 'quorate'), { recursive: true });
  symlinkSync(join(project, 'node_modules'), join(modules, 'quorate/node_modules'));
  const main = join(modules, 'quorate/dist/cli/main.js');
  expect(await type(root, process.execPath, main, 'init', 'lone')).toContain(
    'other machines do not have',
  );
});

test('the commands of the README give a project that passes, also in a new checkout in CI', {
  timeout: PATIENCE_MS,
}, async () => {
  expect(installLines('docs/guide.md')).toEqual(PRINTED.slice(0, -1));
  expect(await typeLines(own, PRINTED.slice(-1))).toContain(' PASS ');

  const checkout = join(root, 'checkout');
  cpSync(own, checkout, { recursive: true, filter: (path) => !path.includes('node_modules') });
  const read = (path: string) => readFileSync(join(checkout, path), 'utf8');
  expect(JSON.parse(read('package.json')).dependencies.quorate).toMatch(/^file:quorate-/);
  const { steps } = parse(read('.github/workflows/quorate.yml')).jobs.play;
  const commands = steps.flatMap(({ run }: { run?: string }) => run ?? []);
  expect(await typeLines(checkout, commands)).toContain(' PASS ');
  const [, schema] = /\$schema=(.*)/.exec(read('first.yaml'))!;
  expect(schema).toBe('./node_modules/quorate/schemas/scenario.json');
  expect(existsSync(join(checkout, schema!))).toBe(true);

  writeFileSync(
    join(checkout, 'first.yaml'),
    read('first.yaml').replace('some: [hello]', 'some: [good bye]'),
  );
  await expect(type(checkout, 'npx', 'quorate', 'run')).rejects.toThrow('first.yaml:');
});

test('the example on a Raft package loses a write, and the checker can be imported', {
  timeout: PATIENCE_MS,
}, async () => {
  const folder = join(project, 'node-raft');
  cpSync(join(project, 'node_modules/quorate/examples/node-raft'), folder, { recursive: true });
  await install(folder, '--ignore-scripts');
  const said = await type(project, 'npx', 'quorate', 'run', 'node-raft/lost-write.yaml', ...INLINE);
  expect(said).toContain('is not linearizable');
  const script = `import { checkLinearizable, queue } from 'quorate/plugin/history';
    console.log(checkLinearizable(queue, []).linearizable)`;
  expect(await type(project, 'node', '--input-type=module', '-e', script)).toBe('true\n');
});

test('the client examples compile with `--strict` and pass in a user project', {
  timeout: PATIENCE_MS,
}, async () => {
  for (const name of ['examples/clients', 'clusters/yarn-ha/cluster.yaml']) {
    cpSync(join(project, 'node_modules/quorate', name), join(project, 'own', name), {
      recursive: true,
    });
  }
  const folder = join(project, 'own/examples/clients');
  expect(
    readFileSync(join(folder, 'tickets.ts'), 'utf8').trimEnd().split('\n').length,
  ).toBeLessThanOrEqual(120);
  writeFileSync(join(folder, 'more.ts'), "export * from 'quorate/plugin/hbase';");
  const flags = [
    '--strict',
    '--noEmit',
    '--module',
    'nodenext',
    '--target',
    'es2025',
    '--lib',
    'es2025',
    '--types',
    'node',
    '--typeRoots',
    TYPES,
  ];
  const files = ['tickets.ts', 'shards.ts', 'more.ts'];
  expect(await type(folder, process.execPath, TSC, ...flags, ...files)).toBe('');
  const told = await type(folder, 'npx', 'quorate', 'run', '.', '--strict', ...INLINE);
  expect(told).toContain(' scenarios  3 passed');
  rmSync(join(project, 'own'), { recursive: true });
});

describe('its types', () => {
  const CONSUMER = `
    import { definePlugin, t } from 'quorate/plugin';
    import { connect } from 'quorate/plugin/zookeeper';
    import { defineReporter } from 'quorate/reporter';
    import { play } from 'quorate/test';

    const mine = definePlugin({
      name: 'mine',
      summary: 'Mine',
      events: { done: t.event({ times: t.int() }, ({ times }) => \`done \${times} times\`) },
    });
    export default defineReporter(({ write }) => ({
      onScenarioEnd: ({ name, passed }) => write(\`\${name} \${passed}\`),
    }));
    const run = await play('lab.yaml', { plugins: [mine] });
    export const times: number[] = run.events('done').map(({ data }) => data.times);
    export { connect };
    // @ts-expect-error it declares no such event
    run.events('dnoe');
    // @ts-expect-error a number is no text
    export const texts: string[] = run.events('done').map(({ data }) => data.times);
  `;

  // They are checked themselves once; the plugin below checks them under `nodenext`.
  test.each([
    ['nodenext', 'nodenext', true],
    ['bundler', 'esnext', false],
  ])('are found under moduleResolution %s', async (resolution, module, skipLibCheck) => {
    const folder = join(project, resolution);
    mkdirSync(folder);
    writeFileSync(join(folder, 'consumer.ts'), CONSUMER);
    cpSync(`${FIXTURE}/exported-types.ts`, join(folder, 'exported-types.ts'));
    const compilerOptions = {
      module,
      moduleResolution: resolution,
      target: 'es2025',
      lib: ['es2025'],
      skipDefaultLibCheck: true,
      skipLibCheck,
      strict: true,
      noEmit: true,
      declaration: true,
      types: ['node'],
      typeRoots: [TYPES],
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    expect(await type(folder, process.execPath, TSC)).toBe('');
  });
});

test('a plugin made by `init --plugin` passes its types, test and scenarios, and is used by name', {
  timeout: PATIENCE_MS,
}, async () => {
  const name = 'quorate-plugin-night-watch';
  const said = await type(root, process.execPath, MAIN, 'init', '--plugin', 'night-watch');
  const plugin = join(root, name);
  await typeLines(root, [/next {2}(.*) && npm test/.exec(said)![1]!]);
  const manifest = JSON.parse(readFileSync(join(plugin, 'package.json'), 'utf8'));
  expect(manifest.devDependencies.quorate).toMatch(/^file:quorate-/);
  expect(manifest.peerDependencies.quorate).toMatch(/^\^/);
  // `npm test` checks the same types.
  await type(plugin, 'npm', 'run', 'types', '--', '--noCheck');
  const told = await type(plugin, 'npm', 'test');
  expect(told).toMatch(/# pass 3|ℹ pass 3/);
  expect(told).toContain(' scenarios  2 passed');

  // The test has built it.
  const pack = await type(plugin, 'npm', 'pack', '--json', '--ignore-scripts');
  const { filename, files } = packedOf(pack);
  expect(files.map(({ path }) => path).sort()).toEqual([
    'README.md',
    'dist/src/index.d.ts',
    'dist/src/index.js',
    'package.json',
  ]);
  await install(project, join(plugin, filename));
  const scenario = {
    name: 'a night watch counts',
    cluster: { plugins: [name], hosts: { m1: { roles: 'NightWatch' } } },
    timeline: [{ expect: { 'night-watch/reached': 'at least 3', host: 'm1' }, within: '10s' }],
  };
  // JSON is YAML.
  writeFileSync(join(project, 'watch.yaml'), JSON.stringify(scenario, undefined, 2));
  expect(await type(project, 'npx', 'quorate', 'run', 'watch.yaml', ...INLINE)).toContain(
    ' PASS  a night watch counts',
  );
});
