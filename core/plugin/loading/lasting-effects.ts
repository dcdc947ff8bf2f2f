/**
 * Tracks whether a user's plugin may have changed this thread for good. No test can prove that it has not, so a thread
 * that has run one is never given to other hosts, or to an edited plugin.
 *
 * The main thread of `--watch` only loads plugins, for validation. It stays if they import nothing but Quorate and
 * their own files, and the globals that they name are still as they were.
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

export function hasLoadedUserPlugin(): boolean {
  return untouchedGlobals !== undefined;
}

export function hasLastingEffects(): boolean {
  // A plugin can also change a built-in object while it runs.
  hasFoundEffects ||= codeOfPlugins.values().some(mayHaveEffects);
  return hasFoundEffects;
}

function mayHaveEffects({ usesGlobals, reachesSharedState, words }: PluginCode): boolean {
  return usesGlobals || reachesSharedState || untouchedGlobals!.mayHaveChanged(words);
}
