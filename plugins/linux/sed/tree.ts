/** A parsed script of sed. It is a flat list of commands, since branches may jump into and out of blocks. */

import type { Matcher } from '../lib/matcher.ts';

export type Address =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `+N` and `~N`, which only end a range. */
  | { readonly kind: 'following' | 'multiple'; readonly count: number }
  /** Without a matcher, it stands for the expression that was used last. */
  | { readonly kind: 'regex'; readonly matcher: Matcher | undefined };

export interface Substitution {
  readonly name: 's';
  readonly matcher: Matcher | undefined;
  readonly replacement: string;
  /** The number of the first match to replace. */
  readonly occurrence: number;
  readonly isGlobal: boolean;
  readonly prints: boolean;
  readonly path: string | undefined;
}

export type PlainName =
  '=' | 'd' | 'D' | 'F' | 'g' | 'G' | 'h' | 'H' | 'n' | 'N' | 'p' | 'P' | 'x' | 'z';

export type Action =
  | Substitution
  | { readonly name: PlainName | '{' | '}' }
  | { readonly name: 'a' | 'i' | 'c'; readonly text: string }
  | { readonly name: ':' | 'b' | 't' | 'T'; readonly label: string }
  | { readonly name: 'r' | 'w'; readonly path: string }
  | { readonly name: 'q' | 'Q'; readonly code: number }
  | { readonly name: 'l'; readonly width: number }
  | { readonly name: 'y'; readonly mapping: ReadonlyMap<string, string> };

export interface SedCommand {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  readonly action: Action;
  /** The index of the end of a block, or of the label of a branch. */
  target?: number;
}
