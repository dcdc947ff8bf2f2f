/** What Quorate declares about a service that it knows, and the helpers that those declarations share. */

import { parse } from 'yaml';
import { unique } from '../../../../core/base/util/lists.ts';
import { singleQuoted } from '../../../../core/plugin/values/shell-words.ts';
import { starterCluster } from '../../starters.ts';
import type { RemarkCode } from '../remarks.ts';
import type { Plain, PlannedService } from '../service.ts';

export interface Members {
  readonly services: readonly PlannedService[];
  /** For each service: see {@link describingText}. */
  readonly texts: readonly string[];
  /** The same for the whole project, since a job may be what joins the members. */
  readonly projectText: string;
  /** Whether the project has other members too. */
  readonly hasNeighbours: boolean;
  /** For the names of its clients. Empty unless the project has several stores of this kind. */
  readonly suffix: string;
}

export interface KnownSetup {
  /** The keys that tell the members' states. */
  readonly keys: Plain;
  readonly leaderState?: string;
  readonly workload?: Plain;
  /** The programs that the workload and `forming` run, by name. */
  readonly clients?: Readonly<Record<string, Plain>>;
  /** The service whose variables the clients need. */
  readonly loginOf?: PlannedService | undefined;
  /** Commands for a client's host, after which the service takes writes. */
  readonly forming?: readonly string[];
  readonly remark?: RemarkCode | undefined;
}

export interface KnownService {
  readonly program: string;
  readonly image: RegExp;
  /** Matches a command that starts the server. Other services may use the image for its tools. */
  readonly server: RegExp;
  /** Set if a project may have several independent stores of this kind. It then has no such sign. */
  readonly replication?: RegExp;
  /** The signs of a setup that Quorate cannot follow, by the remark that says so. */
  readonly obstacles: Partial<Record<RemarkCode, RegExp>>;
  /** Returns a remark if it cannot follow how the members are set up. */
  setUp(members: Members): KnownSetup | RemarkCode;
}

/**
 * The `programs` of `init --cluster NAME`. They write to a table or key `items`, which the user's application may have too.
 * @param renamed further words to replace
 */
export function starter(
  name: string,
  renamed: Readonly<Record<string, string>> = {},
): Readonly<Record<string, Plain>> {
  const words = new Map(Object.entries({ items: 'quorate_items', ...renamed }));
  return parse(starterCluster(name).replace(/\w+/g, (word) => words.get(word) ?? word)).programs;
}

/** The inverse of `splitCommand`. */
export function joinCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w./-]+$/.test(word) ? word : singleQuoted(word))).join(' ');
}

export function mentions(texts: readonly string[], pattern: RegExp): boolean {
  return texts.some((text) => pattern.test(text));
}

/** Returns what the pattern captures in each text, if that is the same in all. */
export function commonValue(texts: readonly string[], pattern: RegExp, fallback: string) {
  const [value, another] = unique(texts.map((text) => pattern.exec(text)?.[1] ?? fallback));
  return another === undefined ? value : undefined;
}
