/**
 * A gap is something that a command tried and the simulated host could not do for it, so that its result says nothing
 * about the cluster. Hosts send gaps to the timeline beside the trace.
 */

export type Gap =
  /** The shell found no such program. */
  | { readonly kind: 'missing'; readonly name: string }
  /** A program or feature is not modelled. */
  | { readonly kind: 'refused'; readonly name: string }
  /** An ssh client has learnt that its remote command met the `missing` or `refused` gap with this name. */
  | { readonly kind: 'remote'; readonly name: string }
  /** A simulated connection was refused at a port on which a real process may listen. */
  | { readonly kind: 'port'; readonly host: string; readonly port: number }
  /** A tool has listed the processes or sockets of a host with real ones, or has searched them for `wanted` in vain. */
  | { readonly kind: 'unseen'; readonly tool: string; readonly wanted?: string }
  /** The simulated clock of a host with a real process was set. */
  | { readonly kind: 'clock' }
  /** A real process was started by a step with `dir`. */
  | { readonly kind: 'directory'; readonly program: string };

export type ReportedGap = Gap & {
  /** Empty for a command that came through ssh. */
  readonly terminal: string;
  /** See `LaunchContext.isTested`. */
  readonly isTested: boolean;
};

/** The tag of the message. */
export const GAP_MESSAGE = 'gap';
