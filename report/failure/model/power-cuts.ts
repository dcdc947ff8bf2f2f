/** Says what an isolated disk has lost at a power failure, and which call would have kept it. */

import { concat, english, joinTexts, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { FileLoss, PowerCut, UndoneChange } from '../../../core/result/result.ts';
import { formatTimestamp, humanBytes, pluralize } from '../../text/units.ts';
import type { ReportFact } from './fact.ts';

const MAX_SHOWN_CUTS = 3;
const MAX_FILES_IN_SENTENCE = 2;
const MAX_LISTED_FILES = 30;
const MAX_PAGE_RANGES = 3;

/** The screen has the latest few. */
export function powerCutFacts(cuts: readonly PowerCut[]): ReportFact[] {
  const harmfulCuts = cuts.filter(hasLostAnything);

  const facts = harmfulCuts.flatMap((cut, index) => {
    const isDetail = index < harmfulCuts.length - MAX_SHOWN_CUTS;
    return compact([undoneNamesFact(cut), lostDataFact(cut)]).map((fact) => ({
      ...fact,
      isDetail,
    }));
  });
  return [...facts, ...missingCallFacts(harmfulCuts.filter(({ fileSystem }) => fileSystem))];
}

export function hasLostAnything({ losses, undone }: PowerCut): boolean {
  return losses.length > 0 || undone !== undefined;
}

export function describePowerCut({ host, losses, undone = [] }: PowerCut): string {
  const parts = compact([
    undone.length > 0 && describeChange(mainChange(undone)),
    undone.length > 1 && pluralize(undone.length - 1, 'other change'),
    losses.length > 0 && listLosses(losses, MAX_FILES_IN_SENTENCE, ', '),
  ]);
  return `${host} lost ${parts.map((part) => english(part)).join(', and ')}`;
}

function lostDataFact({ host, atMs, losses }: PowerCut): ReportFact | undefined {
  if (losses.length === 0) return undefined;

  const head = msg`[report-power-cut] at ${formatTimestamp(atMs)} s, ${host} lost unsynced data`;
  const firstFiles = listLosses(losses, MAX_FILES_IN_SENTENCE, ', ');
  if (losses.length <= MAX_FILES_IN_SENTENCE)
    return { kind: 'member', text: concat`${head}: ${firstFiles}` };

  const countedHead = msg`[report-in-files] ${head} in ${losses.length} files`;
  const text = concat`${countedHead}:\n${listLosses(losses, MAX_LISTED_FILES, '\n')}`;
  return { kind: 'member', text, gist: english(concat`${countedHead}: ${firstFiles}`) };
}

function undoneNamesFact({ host, atMs, undone }: PowerCut): ReportFact | undefined {
  if (!undone) return undefined;

  const time = formatTimestamp(atMs);
  const main = msg`[report-lost-names] at ${time} s, ${host} lost ${describeWithRemedy(mainChange(undone))}`;
  if (undone.length === 1) return { kind: 'member', text: main };

  const head = msg`[report-lost-changes] at ${time} s, ${host} lost ${undone.length} changes`;
  const items = undone.slice(0, MAX_LISTED_FILES).map(describeWithRemedy);
  const text = concat`${head}:\n${joinTexts(items, '\n')}`;
  return { kind: 'member', text, gist: `${english(main)} (1 of ${undone.length} lost changes)` };
}

/** A lost creation is often that of a temporary file, or of one within a directory that is lost too. */
function mainChange(undone: readonly UndoneChange[]): UndoneChange {
  return undone.find(({ kind }) => kind !== 'creation') ?? undone.at(-1)!;
}

function missingCallFacts(cuts: readonly PowerCut[]): ReportFact[] {
  if (cuts.length === 0) return [];

  const losses = cuts.flatMap((cut) => cut.losses);
  const everything = [...losses, ...cuts.flatMap(({ undone = [] }) => undone)];
  const dropped = losses.find(({ hasFailedSync }) => hasFailedSync);
  const texts = compact([
    dropped &&
      msg`[report-failed-fsync] an fsync of ${dropped.path} had failed, and a later one does not write that data again`,
    !dropped &&
      losses.length > 0 &&
      msg`[report-fsync-keeps] a completed fsync or fdatasync of each file would have kept its data`,
    everything.length > 1 &&
      everything.every(({ isKeptByExt4 }) => isKeptByExt4) &&
      msg`[report-only-posix] ext4 would have kept all of this; it is lost only with \`file-system: posix\``,
    !cuts.some(({ limits }) => limits?.includes('relies-on-syncfs')) &&
      msg`[report-unseen-syncfs] Quorate cannot see \`sync\` or \`syncfs\`; if the service relies on them, set \`relies-on-syncfs: true\` under \`disk\``,
  ]);
  return texts.map((text) => ({ kind: 'member', text }));
}

function describeChange({ kind, path, newPath = '' }: UndoneChange): Text {
  switch (kind) {
    case 'creation':
      return msg`[report-lost-creation] the creation of ${path}`;
    case 'link':
      return msg`[report-lost-link] the link ${path}`;
    case 'removal':
      return msg`[report-lost-removal] the removal of ${path}`;
    case 'truncation':
      return msg`[report-lost-truncation] the truncation of ${path}`;
    case 'rename':
      return msg`[report-lost-rename] the rename of ${path} to ${newPath}`;
  }
}

function describeWithRemedy(change: UndoneChange): Text {
  const { kind, path, newPath = path } = change;
  const directory = newPath.slice(0, newPath.lastIndexOf('/') + 1);
  const place =
    kind === 'truncation' ? path : directory || msg`[report-data-directory] the data directory`;
  const text = msg`[report-directory-sync-keeps] ${describeChange(change)}, which an fsync of ${place} would have kept`;
  return withExt4Remark(text, change);
}

function listLosses(losses: readonly FileLoss[], maxFiles: number, separator: string): Text {
  const items = losses.slice(0, maxFiles).map(describeLoss);

  const rest = losses.slice(maxFiles);
  const restBytes = rest.reduce((sum, { lostBytes }) => sum + lostBytes, 0);
  if (rest.length > 0)
    items.push(msg`[report-lost-elsewhere] ${humanBytes(restBytes)} in ${rest.length} more`);
  return joinTexts(items, separator);
}

function describeLoss(loss: FileLoss): Text {
  const { path, lostBytes, pages = [] } = loss;
  const text = msg`[report-lost-bytes] ${humanBytes(lostBytes)} of ${path}`;
  if (pages.length === 0) return text;

  const ranges = pages.map(({ first, last }) => (first === last ? `${first}` : `${first}–${last}`));
  const list = [...ranges.slice(0, MAX_PAGE_RANGES), ...(ranges[MAX_PAGE_RANGES] ? ['…'] : [])];
  const withPages =
    pages[0]!.first === pages.at(-1)!.last
      ? msg`[report-in-page] ${text} (page ${ranges[0]!})`
      : msg`[report-in-pages] ${text} (pages ${list.join(', ')})`;
  return withExt4Remark(withPages, loss);
}

function withExt4Remark(text: Text, { isKeptByExt4 }: FileLoss | UndoneChange): Text {
  return isKeptByExt4 ? msg`[report-kept-by-ext4] ${text} (ext4 would have kept it)` : text;
}
