/**
 * An observation is a fact that a strict rule may need: a check passed, a command was missing, a process exited. Whoever
 * records one knows no code, level or wording. The rules (core/rules) turn observations into notes.
 */

/** The fields of each kind of observation. A kind is declared beside the rules that read it, by augmenting this interface. */
// biome-ignore lint/suspicious/noEmptyInterface: the rules add its members
export interface Observations {}

export type ObservationKind = keyof Observations;

export type Observation<Kind extends ObservationKind = ObservationKind> = {
  [K in Kind]: { readonly kind: K } & Readonly<Observations[K]>;
}[Kind];
