/** Folds repeated calls, such as heartbeats and retries, for the terminal, the shell and the page. */

import type { CallParty, LoggedCall } from '../../result/call-log.ts';

export interface FoldedCall {
  /** The first of the calls. */
  readonly call: LoggedCall;
  readonly last: LoggedCall;
  readonly count: number;
}

export interface FoldOptions {
  /** Ascending times, such as those of faults, that no fold may span. */
  readonly breaksMs?: readonly number[];
}

export function foldCalls(calls: readonly LoggedCall[], options?: FoldOptions): FoldedCall[] {
  return groupRepeats(calls, options).map((group) => ({
    call: group[0]!,
    last: group.at(-1)!,
    count: group.length,
  }));
}

/**
 * A call joins the previous one with the same processes, method and paths if both had the same result, whatever other
 * calls lie between them. Numbers in paths and errors are ignored. The groups are in the order of their first calls.
 */
export function groupRepeats<Call extends LoggedCall>(
  calls: readonly Call[],
  { breaksMs = [] }: FoldOptions = {},
): Call[][] {
  const groups: Call[][] = [];
  const latestGroupByRequest = new Map<string, Call[]>();
  let nextBreak = 0;
  for (const call of calls) {
    while (nextBreak < breaksMs.length && breaksMs[nextBreak]! <= call.startMs) {
      latestGroupByRequest.clear();
      nextBreak++;
    }

    const request = `${partyKey(call.from)} ${partyKey(call.to)} ${requestKey(call)}`;
    const group = latestGroupByRequest.get(request);
    if (group && resultKey(group.at(-1)!) === resultKey(call)) group.push(call);
    else {
      groups.push([call]);
      latestGroupByRequest.set(request, groups.at(-1)!);
    }
  }

  return groups;
}

/** Equal for calls that ask for the same thing, apart from sequence numbers and ids. */
export function requestKey({ protocol, method, paths }: LoggedCall): string {
  return `${protocol}/${method} ${withoutNumbers(paths.join(' '))}`;
}

/** Equal for calls that ended in the same way. */
export function resultKey({ outcome, error = '' }: LoggedCall): string {
  return error === '' ? outcome : `${outcome} ${withoutNumbers(error)}`;
}

function partyKey({ host, pid, port }: CallParty): string {
  return `${host}/${pid}:${port}`;
}

/**
 * Replaces numbers, and the hexadecimal ids of sessions and locks, with `#`. The lookbehind spares up to three digits
 * at the very start, so that an HTTP error keeps its status: `503 after 20 ms` becomes `503 after # ms`.
 */
export function withoutNumbers(text: string): string {
  return text.replace(/(?<!^\d{0,2})(?:(?:0x)?[\da-f]{8,}|-?\d+)/g, '#');
}
