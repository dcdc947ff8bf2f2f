/**
 * Keeps Vitest's coverage right for a plugin that each process evaluates again. Vitest takes whatever ran under a
 * file's name for its own translation of that file. So jiti runs that translation, at the same offsets.
 */

import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { JitiOptions } from 'jiti';
import { toPosixPath } from '../../base/util/paths.ts';
import { wrapperOf } from './coverage.ts';
import { PUBLIC_MODULES } from './public-modules.ts';

/** What Vitest 4 and 5 keep in the globals of a test. They do not promise it, so each part may be missing. */
interface VitestGlobals {
  readonly __vitest_worker__?: VitestWorker;
  readonly __vitest_mocker__?: { importActual?(id: string, importer: string): Promise<unknown> };
}

interface VitestWorker {
  readonly filepath: string;
  readonly config?: { readonly root: string; readonly coverage?: { readonly enabled?: boolean } };
  readonly evaluatedModules?: {
    getModuleById(id: string): { readonly meta?: { readonly code?: string } } | undefined;
  };
  readonly moduleExecutionInfo?: ReadonlyMap<string, { readonly startOffset: number }>;
}

type Transform = NonNullable<JitiOptions['transform']>;

const IMPORT = /await __vite_ssr_import__\(/g;
const HEAD = `'use strict';var __vite_ssr_exports__=exports,__vite_ssr_import_meta__=__quorate_meta__();{`;

const vitest = globalThis as VitestGlobals;

export function isVitestCoverageOn(): boolean {
  return vitest.__vitest_worker__?.config?.coverage?.enabled === true;
}

/** Has Vitest translate a module and its imports. `fallback` translates the files that Vitest leaves to Node. */
export async function createVitestTransform(path: string, fallback: Transform): Promise<Transform> {
  const worker = vitest.__vitest_worker__!;
  // If the module throws, jiti meets the same error, and reports it.
  await vitest.__vitest_mocker__?.importActual?.(path, worker.filepath).catch(() => {});

  return (options) => {
    const file = toPosixPath(options.filename ?? '');
    const code = worker.evaluatedModules?.getModuleById(file)?.meta?.code;
    const offset = worker.moduleExecutionInfo?.get(file)?.startOffset ?? 0;
    const isAsync = options.async === true;
    // `offset` is where the code starts in Vitest's wrapper. `HEAD` is padded so that it starts there in jiti's too.
    const headLength = offset - wrapperOf(isAsync).length;
    if (code === undefined || headLength < HEAD.length) return fallback(options);

    // A synchronous module cannot await its imports. Spaces replace the keyword, so that no offset moves.
    const body = isAsync ? code : code.replace(IMPORT, (call) => call.replace('await', '     '));
    const imports = importsOf(code, worker.config!.root);
    return {
      code: `${HEAD.padEnd(headLength)}${body}\n}\n${viteFunctions(file, imports, isAsync)}`,
    };
  };
}

/** Maps each import, as Vite has resolved it, to what jiti must load. */
function importsOf(code: string, root: string): Record<string, string> {
  const calls = code.matchAll(/__vite_ssr_(?:dynamic_)?import__\(("[^"]*")/g);
  const urls = [...calls].map(([, url]): string => JSON.parse(url!));
  return Object.fromEntries(urls.map((url) => [url, specifierOf(url, root)]));
}

function specifierOf(url: string, root: string): string {
  const [path = url] = url.split('?');
  const isBuiltAtPath = ([, file]: [string, string]) => path.endsWith(`/dist/${file}.js`);
  const [publicName] = Object.entries(PUBLIC_MODULES).find(isBuiltAtPath) ?? [];
  if (publicName !== undefined) return publicName;
  // On Windows, a drive follows the prefix.
  if (path.startsWith('/@fs/')) return path.replace(/^\/@fs(\/(?=\w:))?/, '');
  return path.startsWith('/') ? join(root, path) : path;
}

/** The functions that Vite's translation calls. They are hoisted, so they can follow it and move no offset. */
function viteFunctions(file: string, imports: Record<string, string>, isAsync: boolean): string {
  const meta = { url: pathToFileURL(file).href, filename: file, dirname: dirname(file) };
  return `
    function __quorate_meta__() {
      Object.defineProperty(exports, '__esModule', { value: true });
      return { ...${JSON.stringify(meta)}, env: process.env };
    }
    function __quorate_specifier__(url) { return ${JSON.stringify(imports)}[url] ?? url; }
    function __quorate_namespace__(loaded) {
      return loaded?.default === undefined && !loaded?.__esModule ? { ...loaded, default: loaded } : loaded;
    }
    function __vite_ssr_import__(url) {
      return ${isAsync ? '__vite_ssr_dynamic_import__(url)' : '__quorate_namespace__(require(__quorate_specifier__(url)))'};
    }
    function __vite_ssr_dynamic_import__(url) {
      return jitiImport(__quorate_specifier__(url)).then(__quorate_namespace__);
    }
    function __vite_ssr_exportName__(name, get) {
      Object.defineProperty(exports, name, { enumerable: true, configurable: true, get });
    }
    function __vite_ssr_exportAll__(from) {
      for (const name of Object.keys(from))
        if (name !== 'default' && !(name in exports)) __vite_ssr_exportName__(name, () => from[name]);
    }`;
}
