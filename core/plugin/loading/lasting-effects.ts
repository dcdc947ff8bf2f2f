/**
 * Tracks whether a user's plugin may have changed this thread for good. If none has, a later run cannot tell the
 * thread from a new one, even after an edit of the plugin, because each run evaluates all its modules again.
 *
 * The text of the code decides, and errs on the side of a new thread, which only costs time.
 */

import { additionsToBuiltIns, type PluginCode } from '../../workers/built-in-objects.ts';

const codeOfPlugins = new Map<string, PluginCode>();
let hasFoundEffects = false;

/**
 * Call it right after loading, before the plugin's additions to built-in objects are separated.
 * @param isReloadable whether all its modules can be evaluated again
 */
export function trackEffects(path: string, code: PluginCode, isReloadable: boolean): void {
  codeOfPlugins.set(path, code);
  hasFoundEffects ||= !isReloadable || mayHaveEffects(code);
}

export function hasLastingEffects(): boolean {
  // A plugin can also add to a built-in object while it runs.
  hasFoundEffects ||= codeOfPlugins.values().some(mayHaveEffects);
  return hasFoundEffects;
}

function mayHaveEffects(code: PluginCode): boolean {
  return code.usesGlobals || code.mayChangeThread || additionsToBuiltIns(code).length > 0;
}
