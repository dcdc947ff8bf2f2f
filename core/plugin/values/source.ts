/**
 * A part of a user's file as plain data, which can cross threads. Scalars keep their *source text*,
 * and all nodes have a location. Only the loader reads YAML.
 */

import type { Translatable } from '../../base/errors/message.ts';

export interface Span {
  /** The file name as the user gave it. */
  readonly file: string;
  /** Starts at 1. */
  readonly line: number;
  /** Starts at 1, in UTF-16 units. */
  readonly column: number;
  /** The length of the span within that line, in UTF-16 code units. */
  readonly length: number;
  /** If the value came from a placeholder, explains the substitution: "`${{ params.cut }}` is `90s`". */
  readonly via?: string;
  /** True if an error was already reported at this location, so that follow-on errors are suppressed. */
  readonly told?: true;
}

export interface ScalarNode {
  readonly kind: 'scalar';
  readonly text: string;
  /** The location of the text's first line. */
  readonly at: Span;
  /** True for a YAML block scalar (`|` or `>`), which is never interpreted as a file path. */
  readonly block?: boolean;
  /** For a loop variable that `with` passed to another file: its value in the calling file. */
  readonly loopValue?: SourceNode;
  /** The position of the first character. Set only if the text appears verbatim in the file, line by line. */
  readonly origin?: { readonly line: number; readonly column: number };
}

export interface MapEntry {
  readonly key: string;
  readonly keyAt: Span;
  readonly value: SourceNode;
}

export interface MapNode {
  readonly kind: 'map';
  readonly entries: readonly MapEntry[];
  readonly at: Span;
}

export interface ListNode {
  readonly kind: 'list';
  readonly items: readonly SourceNode[];
  readonly at: Span;
}

export type SourceNode = ScalarNode | MapNode | ListNode;

/** An error in a file: code, message, location and suggestion. */
export interface Problem extends Translatable {
  readonly code: string;
  readonly message: string;
  readonly at: Span;
  /** What to write instead, or the nearest valid spelling. */
  readonly hint?: string;
  /** For a warning about an unmodelled key that may affect recovery: the name of that key. */
  readonly recoveryKey?: string;
  /** For a warning about a name in a scenario or cluster file. Unless it is a typo, the name may well exist. */
  readonly suspect?: { readonly name: string; readonly isTypo: boolean };
  /** The facts of a plugin's advice. Other problems keep their facts in `messages`. */
  readonly facts?: Readonly<Record<string, string | number>>;
}
