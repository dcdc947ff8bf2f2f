/**
 * A gap is something that a command tried and the simulated host could not do for it, so that its result says nothing
 * about the cluster. Hosts send gaps to the timeline outside the trace, so they do not change its hash.
 * core/timeline/assertions/gaps.ts observes those that no step expects.
 */

import type { Lane } from '../../kernel/lane.ts';
import { annotateObservation } from './observations.ts';

export type Gap =
  /** A program or script does not exist, or cannot be executed. */
  | {
      readonly kind: 'missing';
      readonly name: string;
      /** Every host starts with it, so a real host would lack it too after the same steps. */
      readonly isRemoved?: boolean;
      /** Where it is installed, if only the PATH lacks it. */
      readonly offPath?: { readonly host: string; readonly path: string };
    }
  /** A program or feature is not modelled. */
  | { readonly kind: 'refused'; readonly name: string }
  /** `ulimit` has set a limit that a real process could run into. */
  | { readonly kind: 'limit'; readonly setting: string }
  /** A command has run, but has met a simplification that can change its result. */
  | { readonly kind: 'simplified'; readonly name: string }
  /** No gap itself: an ssh client takes over the gaps of the session that it is about to start. */
  | { readonly kind: 'session'; readonly session: string }
  /** A command has rejected its arguments, and so has tried nothing. */
  | { readonly kind: 'usage'; readonly tool: string }
  /** A simulated connection was refused at a port on which a real process may listen. */
  | { readonly kind: 'port'; readonly host: string; readonly port: number }
  /** A tool has listed the processes or sockets of a host with real ones, or has searched them for `wanted` in vain. Simulated processes have listened on `knownPorts`. */
  | {
      readonly kind: 'unseen';
      readonly host: string;
      readonly tool: string;
      readonly wanted?: string;
      readonly knownPorts: readonly number[];
    }
  /** `rm -f` has found no such file on a host with a real daemon, whose files it does not see. */
  | { readonly kind: 'unseen-file'; readonly host: string; readonly path: string }
  /** A command did not start, because one of its redirections failed. */
  | { readonly kind: 'redirect'; readonly argv: readonly string[] }
  /** The simulated clock of a host with a real process was set. */
  | { readonly kind: 'clock' }
  /** A real process or a Node program was started by a step with `dir`. */
  | { readonly kind: 'directory'; readonly program: string };

/** Who answers for the gaps of a process. Children inherit it, and keep it when their parent exits. */
export type GapOwner =
  | { readonly terminal: string }
  /** An ssh session, by the client's address and port. */
  | { readonly session: string }
  /** A daemon or workload. */
  | { readonly program: string };

export interface GapOrigin {
  readonly owner: GapOwner;
  /** As in `LaunchContext`. */
  readonly command: number;
  readonly isStatusTested: boolean;
}

export type ReportedGap = Gap & GapOrigin;

/** Observes a gap that belongs to no step in the user's files: one of a workload, a restart or the start stage. */
export function annotateGap(lane: Lane, program: string, gap: Gap, isInStartStage = false): void {
  if (!('name' in gap)) return;

  const { name } = gap;
  const isRemoved = gap.kind === 'missing' && gap.isRemoved === true;
  annotateObservation(lane, {
    observation: { kind: 'gap-outside-step', name, notFound: name, isInStartStage, isRemoved },
    program,
  });
}

/** The tag of the message. */
export const GAP_MESSAGE = 'gap';

/** The shell's statuses for a command that it cannot execute or find. */
export const CANNOT_RUN: readonly number[] = [126, 127];
