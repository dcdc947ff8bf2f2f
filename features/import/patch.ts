/** Applies key edits to copies of the user's own source files. */

import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { EditedFiles } from '../source-files/document.ts';
import type { ImportInput } from '../source-files/input.ts';
import type { Patch } from './imported.ts';
import type { SourceContents } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

export function buildSourcePatch(
  input: ImportInput,
  systems: PluginCatalog,
  reading: SourceContents,
  edits: readonly ConfEdit[],
): Patch {
  const texts = new Map<string, string>();
  const files: EditedFiles = {
    change: (path, change) =>
      void texts.set(path, change(texts.get(path) ?? input.text(path) ?? '')),
  };

  const rejected = edits.flatMap((edit) => {
    const why = applyEdit(edit, files, systems, reading);
    return why === undefined ? [] : [{ edit, why }];
  });

  const changed = [...texts]
    .map(([path, after]) => ({ path, before: input.text(path) ?? '', after }))
    .filter(({ before, after }) => before !== after);
  return { files: changed, rejected };
}

/** Sets the key in every version of its file. Returns the first reason why one of them cannot be changed. */
function applyEdit(
  { file, key, value }: ConfEdit,
  files: EditedFiles,
  systems: PluginCatalog,
  reading: SourceContents,
): string | undefined {
  if (!systems.hasKeys(file)) return `\`${file}\` has no properties.`;

  const versions = reading.copies.filter(({ name }) => name === file);
  if (versions.length === 0) {
    const setKey = reading.editNew?.(file);
    return setKey ? setKey(files, key, value) : `There is no \`${file}\`.`;
  }

  const [reason] = versions.flatMap(({ edit }) => edit(files, key, value) ?? []);
  return reason;
}
