/** The flags of `quorate serve`, as `command.ts` parses them. */

import type { ForwardingOptions, PortMap } from '../../../features/serve/forwarding.ts';
import type { PortOptions } from '../../../features/serve/ports.ts';
import type { UserStores } from '../../../features/serve/tls/served-tls.ts';
import type { RunFlags } from '../../flags/run-flags.ts';

export interface ServeFlags
  extends Pick<RunFlags, 'color' | 'seed' | 'param' | 'allowCommands' | 'keepLogs'>,
    Pick<ForwardingOptions, 'forward'>,
    UserStores {
  readonly config?: string | boolean;
  readonly timeline?: string;
  readonly start?: string;
  readonly port?: PortOptions;
  readonly neighbour?: Readonly<Record<string, PortMap>>;
  readonly client?: readonly string[];
  readonly web?: boolean;
  readonly json?: boolean;
  /** The control port. False with `--no-control`. If undefined, a free port is used. */
  readonly control?: number | false;
  readonly token?: string;
  readonly record?: string;
  readonly save?: string;
  readonly executor: 'threads' | 'inline';
}
