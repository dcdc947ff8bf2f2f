/**
 * Bundles the sources into a few scripts in core/shared, because a thread that loads 300 modules spends
 * most of its time on that. core/workers/scripts.ts loads them with cached bytecode. Each entry point
 * keeps its path in the tree, and re-exports its script.
 * `node tools/build/bundle.mjs [folder]`, `dist` by default.
 */

import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, posix, resolve } from 'node:path';
import { rolldown } from 'rolldown';
import { globSync } from 'tinyglobby';
import { licencesIn } from './licences.mjs';
import { plainExports } from './plain-exports.mjs';
import { scriptGroups } from './script-groups.mjs';

const folder = process.argv[2] ?? 'dist';

const ENTRIES = [
  'cli/main.ts',
  'cli/command-line.ts',
  'features/run/pool/run-worker.ts',
  'cli/settings/define.ts',
  'core/workers/host-thread.ts',
  'features/run/host-factory.ts',
  'features/serve/serve-worker.ts',
  'features/apache/run.ts',
  'features/services/run.ts',
  'core/plugin/index.ts',
  'core/plugin/zookeeper.ts',
  'core/plugin/http.ts',
  'core/plugin/rpc.ts',
  'core/plugin/history.ts',
  'report/index.ts',
  'features/test-api/index.ts',
  // Browsers run the same modules, put together by report/web/engine.ts.
  'ui/engine/worker.ts',
  'bench/main.ts',
  'bench/mesh.ts',
  // For tests, which run many scenarios.
  'features/run/run.ts',
  'core/scenario/load-scenarios.ts',
  'core/scenario/default-timing.ts',
  'features/import/index.ts',
  'features/compare/compare.ts',
  'bench/raw-client.ts',
  ...globSync(['plugins/*/index.ts', 'plugins/*/{public,real}/index.ts']).sort(),
];
const BROWSER_PLUGINS = ENTRIES.filter(
  (file) => /^(core\/plugin|plugins)\//.test(file) && !/\/(node|real)\//.test(file),
);
const SCRIPTS = 'core/shared';
const LOADER = `${SCRIPTS}/scripts.cjs`;
/** These entries are CommonJS, so that a thread starts Node's slow ES module loader only if it needs it. */
const THREADS = [
  'features/run/pool/run-worker',
  'core/workers/host-thread',
  'features/serve/serve-worker',
];
/** Matches the start of a dynamic import, but neither a method call such as `jiti.import(` nor the text `import()`. */
const IMPORTS = /(?<![.\w])import\((?!\))/g;
const STRICT_DIRECTIVE = /^(?:["']use strict["'];)?/;

/** Not bundled: packages that start threads from their own files, or that few commands load. */
const EXTERNAL = ['ajv', 'chokidar', 'cosmiconfig', 'jiti', 'piscina', 'string-width'];

/** Browsers run these scripts too, and lack the modules that a package's build for Node imports. */
const BROWSER_BUILDS = {
  '@exodus/bytes/encoding-browser.js': resolve(
    'node_modules/@exodus/bytes/encoding-browser.browser.js',
  ),
};

const bundle = await rolldown({
  input: Object.fromEntries(ENTRIES.map((file) => [file.replace(/\.ts$/, ''), file])),
  platform: 'node',
  plugins: [plainExports],
  resolve: { alias: BROWSER_BUILDS },
  external: new RegExp(`^(node:|(${EXTERNAL.join('|')})(/|$))`),
});
const { output } = await bundle.write({
  dir: folder,
  format: 'cjs',
  strict: true,
  exports: 'named',
  sourcemap: true,
  codeSplitting: { groups: scriptGroups(BROWSER_PLUGINS) },
  entryFileNames: ({ name }) => `${SCRIPTS}/${name.replaceAll('/', '-')}-[hash].cjs`,
  chunkFileNames: `${SCRIPTS}/[name]-[hash].cjs`,
  // Every thread keeps the source in memory, at two bytes per character unless it is all ASCII.
  minify: true,
  charset: 'ascii',
  // The type declarations keep the comments.
  comments: false,
});

for (const { fileName, code, isEntry, name, exports } of output) {
  if (code) writeFileSync(join(folder, fileName), escapeNonAscii(rewriteDynamicImports(code)));
  if (isEntry) writeEntry(name, basename(fileName), exports);
}

// HTML pages embed this file, so it must include the notice.
const notice = readFileSync('NOTICE', 'utf8');
writeFileSync(join(folder, 'third-party.txt'), `${notice}\n\n${licencesIn(output)}`);

const entries = output
  .filter(({ isEntry }) => isEntry)
  .map(({ name, fileName }) => [`${name}.js`, basename(fileName)]);
const loader = await rolldown({
  input: 'core/workers/scripts.ts',
  platform: 'node',
  // An old Node must be able to parse the loader, which then rejects it.
  transform: { target: 'node14', define: { ENTRIES: JSON.stringify(Object.fromEntries(entries)) } },
});
await loader.write({ file: join(folder, LOADER), format: 'cjs', strict: true, comments: false });

// Real hosts run standalone files: the agent, and the scripts in each plugin's real/ folder.
// The keeper of real processes and the file server of isolated disks are standalone too.
const standalones = [
  'features/apache/agent',
  'features/machine/keeper',
  'features/machine/disk/server',
];
for (const name of standalones) {
  const standalone = await rolldown({ input: `${name}/main.ts`, platform: 'node' });
  await standalone.write({
    file: join(folder, `${name}.cjs`),
    format: 'cjs',
    strict: true,
    comments: false,
  });
}

// Real hosts compile every Java file of a folder, so one that has moved must not stay behind.
for (const file of globSync('plugins/*/real/**/*.java', { cwd: folder }))
  rmSync(join(folder, file));
for (const file of globSync(['plugins/*/real/**', '!**/*.ts'])) cpSync(file, join(folder, file));

/** Code that is loaded from bytecode cannot use `import()`, so it calls the loader instead. */
function rewriteDynamicImports(code) {
  if (!code.match(IMPORTS)) return code;
  const own = 'const $import = require.importModule ?? ((url) => import(url)); ';
  // The directive has no effect unless it stays first.
  return code
    .replace(IMPORTS, '$import(')
    .replace(STRICT_DIRECTIVE, (directive) => directive + own);
}

/**
 * Escapes the non-ASCII characters in tagged templates, such as our messages, which the `charset` option skips.
 * `String.raw` would return such an escape literally, so its templates must contain only ASCII.
 */
function escapeNonAscii(code) {
  const escaped = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return code.replace(/[\u0080-\uffff]/g, escaped);
}

/** Writes the stub at an entry point's path, which loads the bundled `script` and re-exports its `names`. */
function writeEntry(entryPath, script, names) {
  const isThread = THREADS.includes(entryPath);
  const file = join(folder, `${entryPath}.${isThread ? 'cjs' : 'js'}`);
  // The path is written into code, so it needs `/` on every system.
  const path = posix.relative(posix.dirname(entryPath), LOADER);
  const values = names.filter((name) => name !== 'default');
  const isProgram = entryPath === 'cli/main';
  const lines = isThread
    ? ["'use strict';", `module.exports = require('${path}').load('${script}');`]
    : [
        "import { createRequire } from 'node:module';",
        `const { load${isProgram ? ', expectShortRuns' : ''} } = createRequire(import.meta.url)('${path}');`,
        isProgram ? 'expectShortRuns();' : '',
        `const script = load('${script}');`,
        values.length > 0 ? `export const { ${values.join(', ')} } = script;` : '',
        names.includes('default') ? 'export default script.default;' : '',
      ];
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${lines.filter(Boolean).join('\n')}\n`);
}

// Remove the chunks of earlier builds, which would otherwise be packed.
const written = new Set([LOADER, ...output.map(({ fileName }) => fileName)]);
for (const file of globSync(`${SCRIPTS}/*.{js,cjs,map}`, { cwd: folder })) {
  if (!written.has(file)) rmSync(join(folder, file));
}

// Recordings store this hash, because only the same build is sure to replay them to the same trace.
const build = createHash('sha256');
for (const { code } of output) if (code) build.update(code);
writeFileSync(join(folder, 'build.json'), `{ "build": "${build.digest('hex').slice(0, 16)}" }\n`);
