/** Reads from the text of a plugin's files which globals it may use, so that other plugins pay nothing for them. */

import { readText } from '../../base/input/text.ts';
import { toPosixPath } from '../../base/util/paths.ts';
import { type PluginCode, wordsOf } from '../../workers/built-in-objects.ts';

/**
 * Matches uses of the global object. `global` must be followed by code syntax, since the word also occurs in comments.
 */
const GLOBAL_OBJECT = /\bglobalThis\b|\bglobal(\.\w|\[| as |[,;)])/;

const ROUTES_TO_SHARED_STATE: readonly RegExp[] = [
  /\b(prototype|__proto__|[gs]etPrototypeOf)\b|\.constructor\b/,
  /\bprocess\.env\b/,
  // Node's modules are shared, it never evaluates an ES module again, and it remembers what a `package.json` names.
  /\b(from|import)\s*["'](?!\.\.?\/|quorate[/"'])/,
  /\b(import|require|createRequire|getBuiltinModule|eval|Function)\s*\(/,
];

/** @param files the plugin's main file, and those that it imports */
export function readPluginCode(main: string, files: readonly string[]): PluginCode {
  const ownPackage = packageDirectoryOf(main);
  const texts = files.map((file) => ({ file, text: readIfPossible(file) }));
  const pluginTexts = texts.filter(({ file }) =>
    ['', ownPackage].includes(packageDirectoryOf(file)),
  );
  return {
    usesGlobals: texts.some(({ text }) => GLOBAL_OBJECT.test(text)),
    reachesSharedState: texts.some(({ text }) =>
      ROUTES_TO_SHARED_STATE.some((sign) => sign.test(text)),
    ),
    words: new Set(pluginTexts.flatMap(({ text }) => wordsOf(text))),
  };
}

/** Empty for a file outside `node_modules`. */
function packageDirectoryOf(file: string): string {
  return /.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(toPosixPath(file))?.[0] ?? '';
}

function readIfPossible(file: string): string {
  try {
    return readText(file);
  } catch {
    return '';
  }
}
