/** The syntax tree of a statement. */

import type { Value } from './values.ts';

export type Node =
  | { readonly kind: 'value'; readonly value: Value }
  /** A string with `#{…}` interpolation. */
  | { readonly kind: 'text'; readonly parts: readonly Node[] }
  | { readonly kind: 'list'; readonly items: readonly Node[] }
  | { readonly kind: 'hash'; readonly pairs: readonly (readonly [key: Node, value: Node])[] }
  | { readonly kind: 'range'; readonly from: Node; readonly to: Node; readonly isOpen: boolean }
  | { readonly kind: 'variable' | 'constant'; readonly name: string }
  | { readonly kind: 'assignment'; readonly name: string; readonly value: Node }
  | { readonly kind: 'index'; readonly of: Node; readonly at: Node }
  | {
      readonly kind: 'operation';
      readonly operator: string;
      readonly left: Node;
      readonly right: Node;
    }
  | Call;

export interface Call {
  readonly kind: 'call';
  readonly receiver?: Node;
  readonly name: string;
  readonly args: readonly Node[];
  readonly block?: Block;
}

/** `{ |row| … }` and `do |row| … end` */
export interface Block {
  readonly parameters: readonly string[];
  readonly body: readonly Node[];
}
