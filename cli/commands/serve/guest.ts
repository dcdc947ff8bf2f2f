/** What uses a served cluster from within Quorate's process, and ends it: the user's command, or a shell. */

import type { ServeInfo } from './format.ts';

export interface Guest {
  /** If so, its failure means that the user's tests have failed. Otherwise it shows its steps itself. */
  readonly isCommand: boolean;
  /** Returns its exit status. While it runs, the signals are its own. */
  run(info: ServeInfo): Promise<number>;
  /** Makes `run` return, because the cluster has ended. */
  abort(): void;
}
