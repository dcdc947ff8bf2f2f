/** Collects the call log, which the hosts keep in every run. */

import type { CallLog } from '../../result/call-log.ts';
import { joinRecords, readRecords, withLatestCalls } from '../../trace/calls/read-log.ts';
import type { Collector } from './collector.ts';

export interface CallLogSettings {
  /** Keeps at most this many calls, those nearest the end. Default: all that the hosts have kept. */
  readonly maxCalls?: number;
  /** Adds short arguments and results, in which the caller must mask the input's secrets. */
  readonly withValues?: boolean;
  /** Keeps the paths of logins and the like, for the assertions of a test. No report may show such a log. */
  readonly isUnmasked?: boolean;
}

export function callsCollector({
  maxCalls = Infinity,
  withValues = false,
  isUnmasked = false,
}: CallLogSettings = {}): Collector {
  return {
    keepsCallValues: withValues,
    async collect({ coordinator, spec, outcome }) {
      const records = await readRecords(coordinator.inspectHost, spec.cluster.hosts);
      const { end } = outcome;
      const options = { withValues, isUnmasked };
      return { calls: lazily(() => withLatestCalls(joinRecords(records, end, options), maxCalls)) };
    },
  };
}

/** Every test gets the log, but few read it. */
function lazily(build: () => CallLog): CallLog {
  let log: CallLog | undefined;
  const built = () => (log ??= build());

  return {
    get calls() {
      return built().calls;
    },
    get console() {
      return built().console;
    },
    get events() {
      return built().events;
    },
    get dropped() {
      return built().dropped;
    },
  };
}
