/**
 * All journals of a NameNode. Each edit log operation runs on every journal in turn. If a
 * required journal fails, the process exits. Any other journal is disabled until the next segment,
 * as long as `dfs.namenode.edits.dir.minimum` journals remain.
 */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, type Logger, withJavaIo } from '../../../hadoop-common/api.ts';
import {
  chainStreams,
  type EditLogInputStream,
  type EditLogOutputStream,
  type EditSelection,
  type JournalManager,
} from '../../../journalnode/api.ts';

const LOGGER = 'namenode.FSEditLog';

export interface Journal {
  readonly manager: JournalManager;
  readonly required: boolean;
  disabled?: boolean;
  /** Whether it has ever listed its segments for a reader. */
  hasAnswered?: boolean;
  /** The open segment, and the time spent on its syncs. */
  segment?: { readonly stream: EditLogOutputStream; syncMs: number } | undefined;
}

export interface JournalSet {
  readonly journals: readonly Journal[];
  readonly minimum: number;
  /** Exits the process with code 1. */
  readonly terminate: (why: string) => Promise<void>;
  readonly log: Logger;
}

/** @param what the operation's name in log messages. @throws JavaException if too few journals are left */
export async function inEachJournal(
  { journals, minimum, terminate, log }: JournalSet,
  what: string,
  act: (journal: Journal) => unknown,
): Promise<void> {
  const failed = new Set<Journal>();
  for (const journal of journals) {
    const error = await exceptionOf(() => withJavaIo(() => act(journal)));
    if (!error) continue;
    const name = textOf(journal);
    const which = journal.required ? `required journal (${name})` : `(journal ${name})`;
    const text = `Error: ${what} failed for ${which}`;
    log.error(LOGGER, text, error);
    if (journal.required) {
      journals.forEach(dropSegment);
      await terminate(text);
    } else failed.add(journal);
  }

  for (const journal of failed) {
    log.error(LOGGER, `Disabling journal ${textOf(journal)}`);
    dropSegment(journal);
    journal.disabled = true;
  }

  const optional = journals.filter(({ required }) => !required);
  const left = optional.filter(({ disabled }) => !disabled);
  if (optional.length === 0 || left.length >= minimum) return;

  log.error(LOGGER, `Error: ${what} failed for too many journals`);
  throw ioError(`${what} failed for too many journals`);
}

/** Returns the segments of all journals that respond. Copies of a segment form one stream. */
export async function readJournals(
  { journals, log }: JournalSet,
  selection: EditSelection,
): Promise<readonly EditLogInputStream[]> {
  const copies: EditLogInputStream[] = [];
  for (const journal of journals) {
    const { manager, disabled } = journal;
    const error = await exceptionOf(async () => {
      if (disabled) log.info(LOGGER, `Skipping jas ${textOf(journal)} since it's disabled`);
      else copies.push(...(await withJavaIo(() => manager.selectInputStreams(selection))));
    });
    if (error)
      log.warn(LOGGER, `Unable to determine input streams from ${manager}. Skipping.`, error);
    else journal.hasAnswered = true;
  }

  return chainStreams(copies, selection.fromTxId, log);
}

function dropSegment(journal: Journal): void {
  journal.segment?.stream.abort?.();
  journal.segment = undefined;
}

function textOf({ manager, segment }: Journal): string {
  return `JournalAndStream(mgr=${manager}, stream=${segment?.stream.name ?? null})`;
}
