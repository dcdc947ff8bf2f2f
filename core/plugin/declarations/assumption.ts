/** What an import assumes, and which verdicts are unknown because of it. */

import type { Statement } from './statement.ts';

/** Something that an import assumes. Built-in plugins supply a full `Statement`; a user's plugin needs only `why`. */
export interface Assumption extends Partial<Statement> {
  /** What is assumed, in one or two sentences. */
  readonly why: string;
  /** A few words for the line next to the verdict of a run, such as "invented workers". */
  readonly summary?: string;
  /** The verdicts that may be wrong if the assumption is. Default: every verdict. */
  readonly affects?: AffectedVerdicts;
  /** What would settle it, as a phrase to follow "Provide". Default: the URL of the running cluster. */
  readonly supply?: string;
  /** For a stand-in or a guess: the names of the services that may not work at all because of it. */
  readonly touches?: readonly string[];
  /** For a guess: the role whose hosts it chooses. It ends once the cluster file lists their daemons. */
  readonly places?: string;
  /** Every other possibility. `assess` simulates each one, and trusts a verdict if they all agree on it. */
  readonly alternatives?: readonly Alternative[];
}

/** How the cluster differs if an assumption is wrong. */
export interface Alternative {
  /** Completes "This failure is survived if …" or "… is not survived if …". */
  readonly condition: string;
  /** Replacement contents for the imported files, by absolute path. They may contain secrets. */
  readonly sourceTexts?: Readonly<Record<string, string>>;
  /** Replacement contents for scripts, by their paths on the hosts. */
  readonly scripts?: Readonly<Record<string, string>>;
}

export type AffectedVerdicts =
  /**
   * No verdict is affected, for one of these reasons:
   * - `stated`: the assumption follows from the imported files.
   * - `equivalent`: the stand-in behaves like the original during a failure.
   * - `outside`: the assumption concerns nothing that gets a verdict.
   * - `guess`: a `Guess` covers the assumption, and is evaluated separately for each failure.
   */
  | { readonly verdicts: 'none'; readonly because: 'stated' | 'equivalent' | 'outside' | 'guess' }
  /** All verdicts on the services that depend on one of these roles. */
  | { readonly verdicts: 'services'; readonly roles: readonly string[] }
  /** Like `services`, but only for failures that hit one of these roles. */
  | { readonly verdicts: 'losses'; readonly roles: readonly string[] }
  /** Like `losses`, but only for passes in which the daemon stops responding: the real timeout may be far longer. */
  | { readonly verdicts: 'silences'; readonly roles: readonly string[] }
  /** Like `losses`, but only for passes near the outage limit (`narrow-passes`), or for pod replacements. */
  | { readonly verdicts: 'narrow-passes' | 'replacements'; readonly roles: readonly string[] }
  /** Like `losses`, but only for passes of a pod replacement or a rollout, which need the daemon's data to be kept. */
  | { readonly verdicts: 'kept-data'; readonly roles: readonly string[] }
  /**
   * Verdicts on host failures, and on a service that does not start. The real daemons may be co-located differently.
   */
  | { readonly verdicts: 'hosts' }
  /** Passing verdicts on rack failures. A real rack may have more hosts, or the masters may not be rack-aware. */
  | { readonly verdicts: 'racks' }
  /** No verdict is affected: these hosts share one machine, and `assess` also simulates losing them together. */
  | { readonly verdicts: 'machine'; readonly hosts: readonly string[] }
  /**
   * Passes near the outage limit, and failures that the imported files do not explain. The real defaults may differ.
   */
  | { readonly verdicts: 'defaults' }
  /** Only failing verdicts, since the real cluster may have more than was imported, such as these `hosts`. */
  | { readonly verdicts: 'failures'; readonly hosts?: readonly string[] }
  /** Failing verdicts in which clients wait for a daemon that has exited, since the real cluster would restart it. */
  | { readonly verdicts: 'restarts'; readonly hosts?: readonly string[] };

export function stated(statement: Statement): Assumption {
  return { ...statement, affects: { verdicts: 'none', because: 'stated' } };
}

export function equivalent(statement: Statement): Assumption {
  return { ...statement, affects: { verdicts: 'none', because: 'equivalent' } };
}

export function outside(statement: Statement): Assumption {
  return { ...statement, affects: { verdicts: 'none', because: 'outside' } };
}

export function weighedAsGuess(statement: Statement): Assumption {
  return { ...statement, affects: { verdicts: 'none', because: 'guess' } };
}
