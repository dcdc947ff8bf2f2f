/** Loads WebAssembly from an installed package on first use, for a simulated program. */

import { withoutTraps } from './traps.ts';

/** Creates an instance with fresh memory, and returns its exports. */
export type WasmFactory = (imports: object) => object;

/** The part of the global `WebAssembly` that is used here. Node's types lack it. */
interface WasmEngine {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: object };
}

const factories = new Map<string, WasmFactory>();

/**
 * Synchronous, because a simulated process may only wait for the simulation.
 * @param specifier `jq-wasm/jq.wasm`
 * @returns undefined in a browser, which has no packages, and in a Node without WebAssembly
 */
export function packagedWasm(specifier: string): WasmFactory | undefined {
  return factories.get(specifier) ?? withoutTraps(() => compile(specifier));
}

function compile(specifier: string): WasmFactory | undefined {
  const engine: WasmEngine | undefined = Reflect.get(globalThis, 'WebAssembly');
  // Not imports, which a browser would have to resolve as soon as it loads this script.
  const modules = process.getBuiltinModule?.('node:module');
  if (!modules || !engine) return undefined;

  const path = modules.createRequire(import.meta.url).resolve(specifier);
  const compiled = new engine.Module(process.getBuiltinModule('node:fs').readFileSync(path));
  const factory: WasmFactory = (imports) => new engine.Instance(compiled, imports).exports;
  factories.set(specifier, factory);
  return factory;
}
