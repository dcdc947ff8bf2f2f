/**
 * Evaluates a user's TypeScript or JavaScript module, and all that it imports, as often as needed.
 *
 * Every evaluation must start with fresh module state, or simulated processes would share variables. Two caches are
 * therefore reset each time: that of jiti, which translates and evaluates the user's code, and that of Node, to which
 * jiti delegates CommonJS and JSON files. The public modules (`quorate/plugin` and those below it) are imported once,
 * and shared.
 */

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { Jiti, JitiOptions, ModuleCache } from 'jiti';
import { readText } from '../base/input/text.ts';
import { compiledModule } from '../workers/compiled.ts';
import { hiddenFromCoverage, isCoverageOn, registerSourceMaps } from './loading/coverage.ts';
import { PUBLIC_MODULES } from './loading/public-modules.ts';
import { createVitestTransform, isVitestCoverageOn } from './loading/vitest-coverage.ts';
import { didYouMean } from './values/names.ts';

interface Exports {
  readonly default?: unknown;
}

export interface UserModule {
  readonly exports: Exports;
  /** Re-evaluates the module and all its imports. Undefined if the module has a top-level `await`. */
  readonly reload: (() => Exports) | undefined;
  /** The files that jiti evaluated. Excludes files loaded by Node itself. */
  readonly files: readonly string[];
  /** The CommonJS and JSON files that Node loaded for it. */
  readonly filesOfNode: readonly string[];
}

/** Thrown to abort a synchronous evaluation that needs a public module. It is retried once that module is imported. */
class NotImported extends Error {}

/** jiti loads its translator lazily, in the middle of an evaluation. Those files must not be listed as the user's. */
const JITI_FILE = /node_modules.jiti.dist/;

const importedPublicModules = new Map<string, unknown>();
const { cache: nodeCache } = createRequire(import.meta.url);
/** The CommonJS and JSON files that jiti delegates to Node. They must be evicted from Node's cache on each reload. */
const leftToNode = new Set<string>();

/**
 * Caches imports by URL, because under module hooks, as in a test runner, even a repeated `import()` waits for another
 * thread.
 */
const packageModules = new Map<string, Promise<Exports>>();

/** Imports a file of this package, given by its path without the extension. */
export function importFromPackage(path: string): Promise<Exports> {
  // The import is dynamic because core must not import plugins. The sources end in `.ts`, the build in `.js`.
  const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
  const { href } = new URL(`../../${path}.${extension}`, import.meta.url);
  if (!packageModules.has(href)) packageModules.set(href, import(/* @vite-ignore */ href));
  return packageModules.get(href)!;
}

/** Imports a user's module. `quorate/plugin` resolves to this package, so that `instanceof SystemError` works. */
export async function importUserModule(
  specifier: string,
  { isCovered = true }: { readonly isCovered?: boolean } = {},
): Promise<UserModule> {
  const { createJiti } = await import('jiti');
  const sourceMaps = isCovered && isCoverageOn() && !isVitestCoverageOn();
  const jiti = createJiti(import.meta.url, {
    moduleCache: false,
    virtualModules: publicModules(),
    ...(sourceMaps && { sourceMaps }),
    ...(await coverageOptions(() => createJiti(import.meta.url), specifier, isCovered)),
  });
  const path = jiti.resolve(specifier);
  const source = readText(path);

  let cache: ModuleCache = {};
  const filesOfNode = new Set<string>();
  const evaluate = (async = false) => {
    cache = {};
    for (const file of leftToNode) delete nodeCache[file];
    const testFiles = takeUserFilesFromNode();

    const cachedBefore = new Set(Object.keys(nodeCache));
    try {
      return jiti.evalModule(source, { filename: path, cache, async }) as Exports;
    } finally {
      // Leave native add-ons in the cache, because they can be loaded only once.
      for (const file of Object.keys(nodeCache)) {
        if (cachedBefore.has(file) || file.endsWith('.node')) continue;
        leftToNode.add(file);
        if (!JITI_FILE.test(file)) filesOfNode.add(file);
      }
      Object.assign(nodeCache, testFiles);
      for (const file of Object.keys(testFiles)) leftToNode.delete(file);
    }
  };

  const files = () => ({ files: Object.keys(cache), filesOfNode: [...filesOfNode] });
  try {
    const exports = await evaluateWithImports(evaluate);
    if (sourceMaps) registerSourceMaps(jiti, Object.keys(cache), false);
    return { exports, reload: evaluate, ...files() };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // Retry asynchronously: this supports top-level `await`, and gives Node's better messages for syntax errors.
    const exports = await evaluateWithImports(() => evaluate(true));
    if (sourceMaps) registerSourceMaps(jiti, Object.keys(cache), true);
    return { exports, reload: undefined, ...files() };
  }
}

/**
 * Removes the user's files from Node's module cache, and returns the entries. A test may already have loaded one of the
 * plugin's CommonJS or JSON files, and simulated processes must not share that instance.
 */
function takeUserFilesFromNode(): typeof nodeCache {
  const buildDirectory = fileURLToPath(compiledModule(''));
  const isUserFile = (file: string) =>
    !file.startsWith(buildDirectory) && !/node_modules|\.(node|pnp\.cjs)$/.test(file);
  const taken = Object.keys(nodeCache)
    .filter(isUserFile)
    .map((file) => [file, nodeCache[file]] as const);
  for (const [file] of taken) delete nodeCache[file];
  return Object.fromEntries(taken);
}

async function coverageOptions(
  createTranslator: () => Jiti,
  specifier: string,
  isCovered: boolean,
): Promise<JitiOptions> {
  if (isCovered && !isVitestCoverageOn()) return {};
  const translator = createTranslator();
  const hidden = hiddenFromCoverage(translator);
  if (!isCovered) return hidden;
  const transform = await createVitestTransform(translator.resolve(specifier), hidden.transform!);
  return { ...hidden, transform };
}

/** Imports public modules on demand, because most of them pull in a part of Hadoop. */
function publicModules(): Record<string, unknown> {
  return new Proxy(PUBLIC_MODULES, {
    has: (_, id: string) => id === 'quorate/plugin' || id.startsWith('quorate/plugin/'),
    get(_, id: string) {
      if (!(id in PUBLIC_MODULES)) {
        const hint =
          didYouMean(id, Object.keys(PUBLIC_MODULES)) ?? 'see docs/reference/plugin-api.md';
        throw new Error(`there is no module \`${id}\`; ${hint}`);
      }
      if (!importedPublicModules.has(id)) throw new NotImported(id);
      return importedPublicModules.get(id);
    },
  });
}

/**
 * Evaluates a module, and starts over whenever it needs a public module that has not been imported yet. The message of
 * `NotImported` is that module's id. The user's top-level code may thus run several times.
 */
async function evaluateWithImports(evaluate: () => Exports): Promise<Exports> {
  for (;;) {
    try {
      return await evaluate();
    } catch (error) {
      if (!(error instanceof NotImported)) throw error;
      const module = await importFromPackage(PUBLIC_MODULES[error.message]!);
      freezeExports(module);
      importedPublicModules.set(error.message, module);
    }
  }
}

/** They outlive every run, so a plugin must not be able to keep anything on them, as in `ProgramError.count = 1`. */
function freezeExports(module: object): void {
  for (const exported of Object.values(module)) {
    if (typeof exported !== 'function' && exported?.constructor !== Object) continue;

    Object.freeze(exported);
    for (const member of Object.values(exported))
      if (typeof member === 'function') Object.freeze(member);
  }
}
