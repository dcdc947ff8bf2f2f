/** Locates compiled modules. Worker threads need them, since TypeScript loaders do not apply in workers. */

/** Returns the URL of a compiled module, such as `cli/main.js`. Works from both source and bundled code. */
export function compiledModule(path: string): string {
  const compiledUrl = import.meta.url.replace(/\/(core\/workers\/compiled)\.ts$/, '/dist/$1.js');
  return new URL(`../../${path}`, compiledUrl).href;
}

/** The global key of the save-bytecode hook. It is global since the script loader is in a separate bundle. */
const KEEP_BYTECODE = Symbol.for('quorate.keepBytecode');
const thread = globalThis as { [KEEP_BYTECODE]?: () => void };

/** Saves this thread's bytecode for later threads. Call it when the work is done. */
export function saveBytecode(): void {
  thread[KEEP_BYTECODE]?.();
}

export function onSaveBytecode(keep: () => void): void {
  thread[KEEP_BYTECODE] = keep;
}
