/** Applies key edits to copies of the user's own source files. */

import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { Patch } from './imported.ts';
import type { ImportInput } from './input.ts';
import type { EditedFiles, SourceContents } from './reading.ts';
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
    const { file, key, value } = edit;
    if (!systems.hasKeys(file)) return [{ edit, why: `\`${file}\` has no properties.` }];
    const own = reading.copies.filter(({ name }) => name === file).map((copy) => copy.edit);
    const editors =
      own.length > 0 ? own : [reading.editNew?.(file) ?? (() => `There is no \`${file}\`.`)];
    const [why] = editors.flatMap((editor) => editor(files, key, value) ?? []);
    return why === undefined ? [] : [{ edit, why }];
  });

  const changed = [...texts].flatMap(([path, after]) => {
    const before = input.text(path) ?? '';
    return before === after ? [] : { path, before, after };
  });
  return { files: changed, rejected };
}
