/** Writes the reports and the findings of an exploration, for `explore` and `merge-reports`. */

import { existsSync, rmSync } from 'node:fs';
import { QuorateError } from '../../../errors/quorate-error.ts';
import type { Exploration } from '../../../explore/exploration.ts';
import { MARK } from '../../../explore/finding/file.ts';
import { EXPLORE_REPORTERS } from '../../../explore/report/reporters.ts';
import { wantsColour } from '../../../report/style.ts';
import type { ReporterChoice } from '../../flags/values.ts';
import { chosen, fileReader, writerTo } from '../../output/outputs.ts';

/** Opens the files at once, so that a wrong path is told before the work. */
export function openReports(
  flags: {
    readonly reporter?: readonly ReporterChoice[] | undefined;
    readonly color?: boolean | undefined;
  },
  version: string,
): (exploration: Exploration) => Promise<void> {
  const choices = chosen(flags.reporter, EXPLORE_REPORTERS);
  const reports = choices.map(({ make, file }) => {
    const isTerminal = file === undefined && Boolean(process.stdout.isTTY);
    const columns = (isTerminal && process.stdout.columns) || undefined;
    const look = { colour: wantsColour(flags.color, process.env, isTerminal), columns, version };
    return { make, look, write: writerTo(file) };
  });
  return async (exploration) => {
    for (const { make, look, write } of reports) write(await make(exploration, look));
  };
}

/** Without a text, it removes the file. @throws QuorateError explore/file-in-use, command-line/unwritable */
export function saveFinding(path: string, text: string | undefined): void {
  if (existsSync(path) && !fileReader(new Map())(path)?.startsWith(MARK))
    throw new QuorateError('explore/file-in-use', { path });
  if (text === undefined) rmSync(path, { force: true });
  else writerTo(path)(text);
}
