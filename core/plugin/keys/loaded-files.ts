/** Which value a daemon sees, given the files that its role loads. Planning, wiring and warnings all ask here. */

import { type IncludeReader, readHadoopXml } from '../../stdlib/formats/hadoop-xml.ts';
import type { ConfPlan, HostPlan } from '../cluster-plan.ts';

export interface LoadedFile {
  readonly name: string;
  /** Whether the defaults that come with the file have the key. They replace the values of earlier files. */
  hasDefault(key: string): boolean;
}

/**
 * The file whose value of `key` is in force once `files` are loaded in order. Undefined if the key has its default. A
 * file that is loaded a second time comes without its defaults.
 *
 * A later file replaces an earlier value either by setting the key, or by bringing a default for it (`isReset`).
 * Neither can replace a value that is marked `<final>`.
 */
export function fileThatSets(
  conf: HostPlan['conf'],
  files: readonly LoadedFile[],
  key: string,
): string | undefined {
  let decidingFile: string | undefined;
  for (const [at, { name, hasDefault }] of files.entries()) {
    if (name === decidingFile) continue;
    const isSet = conf[name]?.keys[key] !== undefined;
    const isReset = decidingFile !== undefined && !isRepeated(files, at) && hasDefault(key);
    if (!isSet && !isReset) continue;
    if (decidingFile !== undefined && isFinal(conf[decidingFile]!, key)) break;
    decidingFile = isSet ? name : undefined;
  }

  return decidingFile;
}

function isRepeated(files: readonly LoadedFile[], at: number): boolean {
  return files.findIndex(({ name }) => name === files[at]!.name) < at;
}

function isFinal({ text, includes = {} }: ConfPlan, key: string): boolean {
  if (![text, ...Object.values(includes)].some((part) => part.includes('final'))) return false;
  const include: IncludeReader = (href) => {
    const baseName = href.slice(href.lastIndexOf('/') + 1);
    const path = Object.keys(includes).find((included) => included.endsWith(`/${baseName}`));
    return path === undefined ? undefined : { text: includes[path]!, include };
  };
  const parsed = readHadoopXml(text, include);
  return (
    'properties' in parsed && parsed.properties.some(({ name, final }) => final && name === key)
  );
}
