/**
 * Lets coverage tools map a translated module back to its source. Node adds source maps to its coverage
 * files only for modules that its own loader has compiled, and jiti compiles them itself.
 */

import { Module } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Jiti, JitiOptions } from 'jiti';
import { readText } from '../../base/input/text.ts';

const MAP_COMMENT = '//# sourceMappingURL=data:application/json;charset=utf-8;base64,';
const PARAMETERS = 'exports, require, module, __filename, __dirname, jitiImport, jitiESMResolve';

/** Keeps the compiled modules alive, because Node forgets a source map when its module is garbage-collected. */
const registered = new Map<string, Module>();

/** What jiti puts before the first line. V8 counts it in all offsets. */
export function wrapperOf(isAsync: boolean): string {
  return `(${isAsync ? 'async ' : ''}function (${PARAMETERS}) { `;
}

export function isCoverageOn(): boolean {
  return Boolean(process.env.NODE_V8_COVERAGE);
}

/**
 * Returns jiti options that name each module by its path instead of its URL. Vitest attributes the coverage of every
 * `file:` URL to its own compiled version of that file, whose offsets differ from jiti's.
 */
export function hiddenFromCoverage(translator: Jiti): JitiOptions {
  return {
    fsCache: false,
    transform(options) {
      // V8 ignores a name that contains blanks or quotes.
      const name = options.filename?.replace(/[\s'"]/g, '_');
      return { code: `${translator.transform(options)}\n//# sourceURL=${name}` };
    },
  };
}

/**
 * Makes Node record each file's source map, by having it compile the same text as jiti. The text only defines the
 * wrapper function, so the plugin's code does not run again.
 */
export function registerSourceMaps(jiti: Jiti, files: readonly string[], async: boolean): void {
  for (const filename of files.filter((file) => !registered.has(file))) {
    const ts = /\.[cm]?tsx?$/.test(filename);
    const translated = jiti.transform({ source: readText(filename), filename, ts, async });
    const commentAt = translated.lastIndexOf(MAP_COMMENT);
    if (commentAt < 0) continue;

    const [encoded = ''] = translated.slice(commentAt + MAP_COMMENT.length).split(/\s/);
    const map = JSON.parse(Buffer.from(encoded, 'base64').toString());
    const prefix = wrapperOf(async);
    map.sources = [pathToFileURL(filename).href];
    map.mappings = shiftFirstLine(map.mappings, prefix.length);

    const comment = MAP_COMMENT + Buffer.from(JSON.stringify(map)).toString('base64');
    const module = new Module(filename) as Module & { _compile(text: string, file: string): void };
    module._compile(`${prefix}${translated}\n});\n${comment}`, filename);
    registered.set(filename, module);
  }
}

/** Columns in a source map are relative, so one segment in front moves a whole line. `columns` is below 512. */
function shiftFirstLine(mappings: string, columns: number): string {
  const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
  // Two digits of five bits each: the lowest bit is the sign, and 32 means that a digit follows.
  const segment = `${digits[32 + ((columns << 1) & 31)]}${digits[columns >> 4]}AAA`;
  return mappings.startsWith(';') ? segment + mappings : `${segment},${mappings}`;
}
