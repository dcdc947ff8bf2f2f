/** What the subcommands of `hdfs debug` have in common. */

import type { System } from '../../../../core/plugin/index.ts';
import type { Configuration } from '../../../hadoop-common/api.ts';

export interface DebugCommand {
  readonly usage: string;
  readonly help: string;
  /** @param args never empty; the command removes the options that it consumes. @throws JavaException */
  run(sys: System, args: string[], conf: Configuration): number | Promise<number>;
}
