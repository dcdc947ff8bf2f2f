/**
 * Bundles the simulator into one script for a Web Worker. The bundle reuses the code built for Node, so that the
 * package ships only one copy; ui/engine/node replaces Node's built-in modules. Plugins that the page does not need are
 * left out.
 */

import { readFile } from 'node:fs/promises';
import { PUBLIC_MODULES } from '../../core/plugin/loading/public-modules.ts';
import { BUILT_IN_PLUGINS, NODE_ONLY_PLUGIN } from '../../core/plugin/loading/reserved.ts';
import type { BundledFile } from '../../core/workers/call-origin.ts';
import { compiledModule } from '../../core/workers/compiled.ts';
import { compileUserPlugins, type UserPlugins, type UserScript } from './own-plugins.ts';

/** Matches a `require` of another script. Group 1 marks a lazy `import()`, which the bundler does not follow. */
const REQUIRED = /(\.then\(\(\)=>)?\brequire\("\.\/([^"]+)"\)/g;

/** The module loader of the worker: the counterpart of core/workers/scripts.ts under Node. */
const LOADER = `
const loaded = {};
function require(id) {
  const name = id.replace("./", "");
  if (name in modules) return modules[name];
  if (!(name in scripts)) throw new Error("this page does not have " + name);
  if (!(name in loaded)) scripts[name](loaded[name] = {}, require);
  return loaded[name];
}
require.importModule = async (id) => require(id);
`;

/**
 * Defines a loader for each user plugin, keyed by its name in the page. As under Node, each load
 * evaluates the plugin's files again, so that simulated processes share no state.
 */
const USER_PLUGIN_LOADER = `
function loadFresh(path) {
  const mine = {};
  const own = (id) => {
    if (!(id in ownScripts)) return require(entries[id] ?? id);
    if (id in mine) return mine[id];
    const module = { exports: mine[id] = {} };
    ownScripts[id](module.exports, own, module);
    return (mine[id] = module.exports);
  };
  return own(path);
}
globalThis.ownPluginPaths = ownPaths;
globalThis.ownPlugins = Object.fromEntries(
  Object.entries(ownPaths).map(([name, path]) => [name, () => loadFresh(path)]),
);
`;

/** Returns the worker script, with the built-in plugins listed in `plugins` (default: all) and the user's. */
export async function buildEngineScript(
  plugins: readonly string[] = BUILT_IN_PLUGINS,
  userPlugins: UserPlugins = new Map(),
  compiled?: ReadonlyMap<string, UserScript>,
): Promise<string> {
  const scripts = new Map<string, string>();
  const addWithDependencies = async (name: string): Promise<void> => {
    if (scripts.has(name)) return;
    scripts.set(name, '');
    const text = await readBuiltFile(`core/shared/${name}`);
    scripts.set(name, text);
    for (const [, isLazy, dependency] of text.matchAll(REQUIRED))
      if (!isLazy) await addWithDependencies(dependency!);
  };

  const worker = await scriptOf('ui/engine/worker.js');
  await addWithDependencies(worker);

  for (const name of BUILT_IN_PLUGINS.filter((plugin) => plugin !== NODE_ONLY_PLUGIN)) {
    if (plugins.includes(name))
      await addWithDependencies(await scriptOf(`plugins/${name}/index.js`));
  }

  const entries: Record<string, string> = {};
  const userScripts = [...(compiled ?? (await compileUserPlugins(userPlugins)))];
  for (const [id, file] of Object.entries(PUBLIC_MODULES)) {
    const required = new RegExp(`["']${id}["']`);
    if (!userScripts.some(([, { code }]) => required.test(code))) continue;
    entries[id] = await scriptOf(`${file}.js`);
    await addWithDependencies(entries[id]);
  }

  const functions = [...scripts].map(([name, text]) => `"${name}"(exports,require){${text}\n}`);
  return [
    bundleUserFiles(userScripts),
    await readBuiltFile('ui/modules.js'),
    `const scripts={${functions.join(',\n')}};`,
    LOADER,
    `const entries=${JSON.stringify(entries)};`,
    `const ownPaths=${JSON.stringify(Object.fromEntries(userPlugins))};`,
    USER_PLUGIN_LOADER,
    `require("${worker}");`,
  ].join('\n');
}

/** The result must begin the script, because its line numbers map stack frames back to the user's files. */
function bundleUserFiles(texts: readonly (readonly [path: string, script: UserScript])[]): string {
  const functions: string[] = [];
  const files: BundledFile[] = [];
  for (const [path, { name, code }] of texts) {
    const firstLine = (files.at(-1)?.lastLine ?? 0) + 1;
    // The range includes the extra line with the function's closing brace.
    files.push({ name, firstLine, lastLine: firstLine + code.split('\n').length });
    functions.push(`${JSON.stringify(path)}(exports,require,module){${code}\n}`);
  }
  return [
    `const ownScripts={${functions.join(',\n')}};`,
    `globalThis.bundledUserFiles=${JSON.stringify(files)};`,
  ].join('\n');
}

/** Returns the name of the shared script that a built entry point loads. */
async function scriptOf(entry: string): Promise<string> {
  return /load\('(.+?)'\)/.exec(await readBuiltFile(entry))![1]!;
}

/** Reads a file of `dist`. */
export function readBuiltFile(name: string): Promise<string> {
  return readFile(new URL(compiledModule(name)), 'utf8');
}
