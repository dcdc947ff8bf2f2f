/**
 * Tracks whether a user's plugin may have changed this thread for good. If none has, a later run cannot tell the
 * thread from a new one, even after an edit of the plugin, because each run evaluates all its modules again.
 *
 * A plugin is harmless if it imports nothing but Quorate and its own files, and the globals that it names are still as
 * they were. Any doubt means a new thread, which only costs time.
 */

import type { PluginCode } from '../../workers/built-in-objects.ts';
import { GlobalSnapshot } from '../../workers/global-snapshot.ts';

const codeOfPlugins = new Map<string, PluginCode>();
let untouchedGlobals: GlobalSnapshot | undefined;
let hasFoundEffects = false;

/** Call it before a plugin loads. */
export function rememberGlobals(): void {
  untouchedGlobals ??= new GlobalSnapshot();
}

/**
 * Call it right after loading, before the plugin's additions to built-in objects are separated.
 * @param isReloadable whether all its modules can be evaluated again
 */
export function trackEffects(path: string, code: PluginCode, isReloadable: boolean): void {
  codeOfPlugins.set(path, code);
  hasFoundEffects ||= !isReloadable || mayHaveEffects(code);
}

export function hasLastingEffects(): boolean {
  // A plugin can also change a built-in object while it runs.
  hasFoundEffects ||= codeOfPlugins.values().some(mayHaveEffects);
  return hasFoundEffects;
}

function mayHaveEffects({ usesGlobals, reachesSharedState, words }: PluginCode): boolean {
  return usesGlobals || reachesSharedState || untouchedGlobals!.mayHaveChanged(words);
}
