/** `quorate troubles` must explain each error that a scenario of `clusters/` logs. */

import { allTroubles } from '../../cli/commands/troubles/log-lines.ts';
import { TroubleMatcher } from '../../features/interactive/troubles/match.ts';

export const ADD_A_ROW = 'errors that need a row in clusters/troubles/log-lines.json';

/** An entry must be known inside a log too. */
const OTHER = '2025-01-01 00:00:00,000 INFO ipc.Server: IPC Server Responder: starting';

const matcher = new TroubleMatcher(allTroubles());

export function unexplained(errors: readonly string[]): string[] {
  // After a broken invariant, a host's answer can also have its warnings.
  const severe = errors.filter((entry) => /\b(ERROR|FATAL)\b/.test(entry));
  const isKnown = (text: string) => matcher.inText(text).some(({ isCandidate }) => !isCandidate);
  return severe.filter((entry) => !isKnown(entry) || !isKnown(`${OTHER}\n${entry}\n${OTHER}`));
}
