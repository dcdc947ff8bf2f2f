/** The flags of `quorate run`: validated, without defaults. */

import type { Shard } from '../../report/reporter.ts';
import type { SharedFlags } from '../commands/command.ts';
import type { NameFilter, TagFilter } from '../selection/filters.ts';
import type { RealFlags } from './real-flags.ts';
import type { ReporterChoice } from './values.ts';

export interface RunFlags extends SharedFlags, RealFlags {
  readonly name?: NameFilter;
  readonly tag?: readonly TagFilter[];
  /** Undefined: the seed of each scenario. */
  readonly seed?: number;
  readonly seeds?: readonly number[];
  readonly shard?: Shard;
  readonly param?: Readonly<Record<string, string>>;
  readonly executor?: 'threads' | 'inline' | 'real';
  readonly jobs?: number;
  readonly bail?: boolean;
  /** Microseconds of wall-clock time. */
  readonly timeout?: number;
  /** Microseconds of virtual time. */
  readonly maxTime?: number;
  readonly reporter?: readonly ReporterChoice[];
  readonly trace?: string;
  readonly verifyDeterminism?: boolean;
  /** The line of a step, or `failure` to stop where a step fails. */
  readonly break?: number | 'failure';
  readonly pause?: boolean;
  readonly lastFailed?: boolean;
  readonly replay?: string;
  readonly watch?: boolean;
  readonly update?: boolean;
  readonly list?: boolean;
  readonly passWithNoTests?: boolean;
  readonly verbose?: boolean;
  readonly printConfig?: boolean;
}
