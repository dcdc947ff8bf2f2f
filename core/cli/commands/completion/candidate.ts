/** A completion candidate. */

export interface Candidate {
  /** The whole word. A word that ends in `=`, `:` or `/` is incomplete. */
  readonly value: string;
  readonly about: string;
}
