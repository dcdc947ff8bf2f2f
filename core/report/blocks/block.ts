/** The parts of a report that is a document. The terminal, Markdown and HTML draw each in their way. */

/** In all texts but `quote`, backticks mark code. */
export type Block =
  | { readonly heading: string; readonly level: 2 | 3 }
  | { readonly text: string }
  | { readonly list: readonly string[] }
  | { readonly quote: readonly string[] }
  | { readonly table: readonly (readonly Field[])[]; readonly hasHead: boolean };

export interface Field {
  readonly text: string;
  readonly isBad?: boolean;
  /** The file of the scenario that shows it. */
  readonly scenario?: string | undefined;
}
