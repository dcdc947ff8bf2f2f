/** Converts warnings to notes of a run, one line per file. Keys that bear on recovery are all named. */

import type { Problem } from '../../plugin/source.ts';
import { groupWarnings } from '../../report/problems.ts';

export function warningNotes(warnings: readonly Problem[]): readonly string[] {
  const keys = [...new Set(warnings.flatMap(({ recoveryKey }) => recoveryKey ?? []))];
  const named = keys.map((key) => `\`${key}\``).join(', ');
  return [
    ...(named ? [`these keys bear on recovery, but have no effect here: ${named}`] : []),
    ...byFile(warnings.filter(({ recoveryKey }) => !recoveryKey)),
  ];
}

function byFile(warnings: readonly Problem[]): readonly string[] {
  const files = [...new Set(warnings.map(({ at }) => at.file))];
  return files.map((file) => {
    const own = warnings.filter(({ at }) => at.file === file);
    const first = groupWarnings(own)[0]?.[0];
    const more = own.length > 1 ? `, and ${own.length - 1} more` : '';
    return `${file}: ${first?.message}${more} (see \`quorate validate\`)`;
  });
}
