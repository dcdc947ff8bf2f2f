/** Says which files of an isolated disk have lost how much at a power failure. */

import { concat, english, joinTexts, msg, type Text } from '../../../core/base/errors/message.ts';
import type { FileLoss, PowerCut } from '../../../core/result/result.ts';
import { formatTimestamp, humanBytes } from '../../text/units.ts';
import type { ReportFact } from './fact.ts';

const MAX_SHOWN_CUTS = 3;
const MAX_FILES_IN_SENTENCE = 2;
const MAX_LISTED_FILES = 30;

/** The screen has the latest few. */
export function powerCutFacts(cuts: readonly PowerCut[]): ReportFact[] {
  const harmfulCuts = cuts.filter(({ losses }) => losses.length > 0);

  return harmfulCuts.map((cut, index) => {
    const { host, atMs, losses } = cut;
    const isDetail = index < harmfulCuts.length - MAX_SHOWN_CUTS;
    const head = msg`[report-power-cut] at ${formatTimestamp(atMs)} s, ${host} lost unsynced data`;
    const firstFiles = listLosses(losses, MAX_FILES_IN_SENTENCE, ', ');
    if (losses.length <= MAX_FILES_IN_SENTENCE)
      return { kind: 'member', isDetail, text: concat`${head}: ${firstFiles}` };

    const countedHead = msg`[report-in-files] ${head} in ${losses.length} files`;
    const text = concat`${countedHead}:\n${listLosses(losses, MAX_LISTED_FILES, '\n')}`;
    return { kind: 'member', isDetail, text, gist: english(concat`${countedHead}: ${firstFiles}`) };
  });
}

export function describePowerCut({ host, losses }: PowerCut): string {
  return `${host} lost ${english(listLosses(losses, MAX_FILES_IN_SENTENCE, ', '))}`;
}

function listLosses(losses: readonly FileLoss[], maxFiles: number, separator: string): Text {
  const items = losses
    .slice(0, maxFiles)
    .map(({ path, lostBytes }) => msg`[report-lost-bytes] ${humanBytes(lostBytes)} of ${path}`);

  const rest = losses.slice(maxFiles);
  const restBytes = rest.reduce((sum, { lostBytes }) => sum + lostBytes, 0);
  if (rest.length > 0)
    items.push(msg`[report-lost-elsewhere] ${humanBytes(restBytes)} in ${rest.length} more`);
  return joinTexts(items, separator);
}
