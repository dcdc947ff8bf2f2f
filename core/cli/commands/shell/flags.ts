/** The flags of `quorate shell`, for local and attached sessions. */

import type { RunFlags } from '../../flags/run-flags.ts';

export interface ShellFlags extends Pick<RunFlags, 'color' | 'seed' | 'param'> {
  readonly start?: string;
  readonly executor: 'threads' | 'inline';
  /** The control URL of a served cluster. */
  readonly attach?: string;
  readonly token?: string;
}
