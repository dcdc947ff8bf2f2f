/** The context of the RPC services of an active ResourceManager: its parts, and all applications. */

import type { Application } from './application.ts';
import type { RMContext } from './rm-context.ts';

export interface ServiceContext extends RMContext {
  readonly applications: ReadonlyMap<string, Application>;
}
