/** Reads from the text of a plugin's files which globals it may use, so that other plugins pay nothing for them. */

import { readText } from '../../base/input/text.ts';
import { toPosixPath } from '../../base/util/paths.ts';
import { BUILT_IN_NAMES, type PluginCode, wordsOf } from '../../workers/built-in-objects.ts';

/**
 * Matches uses of the global object. `global` must be followed by code syntax, since the word also occurs in comments.
 */
const GLOBAL_OBJECT = /\bglobalThis\b|\bglobal(\.\w|\[| as |[,;)])/;

const BUILT_IN = `\\b(${BUILT_IN_NAMES.join('|')})`;
const CHANGES_OF_THREAD: readonly RegExp[] = [
  /\b(prototype|__proto__|[gs]etPrototypeOf)\b/,
  // `Math.max = …`, `(Math as any)`, `Math[key]` and `Object.assign(Math, …)`.
  new RegExp(
    `${BUILT_IN}(\\.\\w+ *[?|&+-]*=[^=>]|\\.\\w+(\\+\\+|--)| as |\\[[^\\]])|\\(\\s*${BUILT_IN},`,
  ),
  /\bprocess\.env\b/,
  // Node's modules are shared, and it never evaluates an ES module again.
  /["']node:|\b(import|require|createRequire)\(/,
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
    mayChangeThread: texts.some(({ text }) => CHANGES_OF_THREAD.some((sign) => sign.test(text))),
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
