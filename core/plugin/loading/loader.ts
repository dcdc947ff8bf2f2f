/** Imports plugins. Each load of a user's plugin creates a new module instance. */

import { QuorateError, throwAll } from '../../base/errors/quorate-error.ts';
import { readText } from '../../base/input/text.ts';
import { unique } from '../../base/util/lists.ts';
import { displayPath, toPosixPath } from '../../base/util/paths.ts';
import {
  type Addition,
  additionsToBuiltIns,
  allAdditions,
  type PluginCode,
} from '../../workers/built-in-objects.ts';
import { userFilePath } from '../../workers/call-origin.ts';
import { trapAllNodeApis } from '../../workers/forbidden-calls.ts';
import {
  separateEnvironment,
  separateProperty,
  separateRunningProcess,
} from '../../workers/process-globals.ts';
import { whileLoading } from '../../workers/traps.ts';
import type { PluginDefinition } from '../declarations/define.ts';
import { importFromPackage, importUserModule } from '../user-module.ts';
import { registerReloader, registerStart } from './fresh-plugin.ts';
import { rememberGlobals, trackEffects } from './lasting-effects.ts';
import { findModuleState } from './module-state.ts';
import { readPluginCode } from './plugin-code.ts';
import {
  freezeBuiltIn,
  loadPluginsFrom,
  type PluginSource,
  validatePlugin,
} from './plugin-source.ts';
import { BUILT_IN_PLUGINS } from './reserved.ts';
import { resolveSpecifier } from './resolve.ts';

export { type PluginSource, validatePlugin } from './plugin-source.ts';
export { resolveSpecifier } from './resolve.ts';

/** A frame of a stack, or the line below the message of a syntax error, which has no `at`. */
const STACK_PLACE = /^\s+(?:at (?:async )?(?:.*? \()?)?(.+?):(\d+:\d+)\)?$/gm;
const MAX_PLACES = 2;

export const IMPORT_SOURCE: PluginSource = { resolve: resolveSpecifier, load: importPlugin };

/** Like {@link loadPluginsFrom}, but imports the plugins from disk. */
export function loadPlugins(specifiers: readonly string[], baseDir: string) {
  return loadPluginsFrom(IMPORT_SOURCE, specifiers, baseDir);
}

const filesByPlugin = new Map<string, readonly string[]>();

/** The file of a user's plugin, and those that it imported when this thread last loaded it. */
export function filesOfPlugin(resolved: string): readonly string[] {
  return filesByPlugin.get(resolved) ?? [resolved];
}

/**
 * Imports and freezes a plugin resolved by {@link resolveSpecifier}.
 * @throws QuorateError plugin/threw, plugin/no-plugin, plugin/same-name, and errors in the plugin
 */
export async function importPlugin(
  resolved: string,
  { isCovered = true }: { readonly isCovered?: boolean } = {},
): Promise<PluginDefinition> {
  if (BUILT_IN_PLUGINS.includes(resolved)) {
    const module = await wrapLoadError(resolved, importFromPackage(`plugins/${resolved}/index`));
    return freezeBuiltIn(module.default as PluginDefinition);
  }

  rejectModuleState(resolved);
  separateEnvironment();
  trapAllNodeApis();

  rememberGlobals();
  const earlierAdditions = allAdditions();
  const { exports, reload, files, filesOfNode } = await wrapLoadError(
    resolved,
    importUserModule(resolved, { isCovered }),
  );
  const plugin = validatePlugin(exports.default, resolved);
  filesByPlugin.set(resolved, unique([resolved, ...files, ...filesOfNode]));
  const code = readPluginCode(resolved, filesOfPlugin(resolved));
  trackEffects(resolved, code, reload !== undefined);

  if (reload) {
    separateAdditions(code, earlierAdditions);
    return registerReloader(plugin, () => {
      separateRunningProcess(code);
      return whileLoading(reload);
    });
  }

  // The plugin cannot be reloaded, so its processes share every module. None of the modules may hold state.
  for (const file of files) rejectModuleState(file);
  return registerStart(plugin, () => separateRunningProcess(code));
}

/**
 * Isolates the properties that a plugin added to built-in objects while loading. Each simulated process evaluates the
 * plugin again, and must get its own values. Polyfills stay shared.
 */
function separateAdditions(code: PluginCode, earlierAdditions: readonly Addition[]): void {
  for (const { holder, key, name } of additionsToBuiltIns(code)) {
    const value: unknown = Reflect.get(holder, key);
    const isPolyfill = holder !== globalThis && ['function', 'symbol'].includes(typeof value);
    if (!isPolyfill && !earlierAdditions.some((old) => old.name === name))
      separateProperty(holder, key, value);
  }
}

function wrapLoadError<T>(name: string, module: Promise<T>): Promise<T> {
  return module.catch((error: unknown) => {
    const why = (error instanceof Error ? error.message : String(error)).split('\n')[0]!.trim();
    const detail = error instanceof Error ? error.stack : undefined;
    const place = placesInUserFiles(detail ?? '', name).join(', reached from ') || name;
    throw new QuorateError('plugin/threw', { name, why, place }, detail);
  });
}

/**
 * Returns the innermost stack frames in the user's files, as `lamp.ts:7:35`. Omits the frames that merely imported the
 * plugin.
 */
function placesInUserFiles(stack: string, plugin: string): string[] {
  const entry = toPosixPath(plugin);
  const frames = [...stack.matchAll(STACK_PLACE)]
    .map(([, script = '', position]) => ({ file: toPosixPath(userFilePath(script)), position }))
    .filter(({ file }) => file === entry || (file !== '' && !file.includes('/node_modules/')));
  const outermostEntryIndex = frames.findLastIndex(({ file }) => file === entry);
  return frames
    .slice(0, Math.min(Math.max(outermostEntryIndex, 0) + 1, MAX_PLACES))
    .map(({ file, position }) => `${displayPath('.', file)}:${position}`);
}

/** Rejects a module that has module-level state. Skips `node_modules`, where packages may bundle third-party code. */
function rejectModuleState(path: string): void {
  if (toPosixPath(path).includes('/node_modules/')) return;

  let source: string;
  try {
    source = readText(path);
  } catch {
    return;
  }

  throwAll(
    findModuleState(source).map(({ line, column, what }) => {
      const place = `${path}:${line}:${column}`;
      return new QuorateError('plugin/module-state', { place, what });
    }),
  );
}
