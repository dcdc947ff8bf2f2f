/** Locates compiled modules. Worker threads need them, since TypeScript loaders do not apply in workers. */

/** The URL of a compiled module (`core/cli/main.js`), however the caller is bundled. */
export function compiledModule(path: string): string {
  const own = import.meta.url.replace(/\/(core\/executor\/compiled)\.ts$/, '/dist/$1.js');
  return new URL(`../../${path}`, own).href;
}

/** A global symbol, because the script loader is bundled apart from the code that it loads. */
const KEEP_BYTECODE = Symbol.for('quorate.keepBytecode');
const thread = globalThis as { [KEEP_BYTECODE]?: () => void };

/** Saves this thread's bytecode for later threads. Call it when the work is done. */
export function saveBytecode(): void {
  thread[KEEP_BYTECODE]?.();
}

export function onSaveBytecode(keep: () => void): void {
  thread[KEEP_BYTECODE] = keep;
}
