/** The flags of `quorate run`: validated, without defaults. */

import type { DurationRange } from '../../core/plugin/values/duration.ts';
import type { JunitFormat, Shard } from '../../report/reporter.ts';
import type { SharedFlags } from '../commands/command.ts';
import type { NameFilter, TagFilter } from '../selection/filters.ts';
import type { RealFlags } from './real-flags.ts';
import type { ReporterChoice } from './values.ts';

export interface RunFlags extends SharedFlags, RealFlags {
  readonly name?: NameFilter;
  readonly tag?: readonly TagFilter[];
  /** If undefined, each scenario uses its own seed. */
  readonly seed?: number;
  readonly seeds?: readonly number[];
  readonly uptime?: DurationRange;
  readonly shard?: Shard;
  readonly param?: Readonly<Record<string, string>>;
  readonly executor?: 'threads' | 'inline' | 'real';
  readonly jobs?: number;
  readonly allowCommands?: boolean;
  readonly strict?: boolean;
  readonly why?: boolean;
  readonly whyRuns?: number;
  readonly bail?: boolean;
  readonly retryStalled?: number;
  /** The wall-clock limit of one run, in microseconds. */
  readonly timeout?: number;
  /** The virtual-time limit of one run, in microseconds. */
  readonly maxTime?: number;
  readonly reporter?: readonly ReporterChoice[];
  readonly junitFormat?: JunitFormat;
  readonly trace?: string;
  readonly verifyDeterminism?: boolean;
  /** Where to stop: a step's line number, or `failure` for the step that fails. */
  readonly break?: number | 'failure';
  readonly pause?: boolean;
  readonly lastFailed?: boolean;
  readonly replay?: string;
  readonly watch?: boolean;
  readonly update?: boolean;
  readonly passWithNoTests?: boolean;
  readonly verbose?: boolean;
  readonly printConfig?: boolean;
}
