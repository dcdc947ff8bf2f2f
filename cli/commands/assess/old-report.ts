/** Reads the JSON report that `assess --against` may get in place of the old files. */

import { statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { readText } from '../../../core/base/input/text.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { type DurationRange, formatDuration } from '../../../core/plugin/values/duration.ts';
import { withStatedTiming } from '../../../core/scenario/default-timing.ts';
import { describeDamage } from '../../../core/scenario/schema/published.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import type { AssessOptions } from '../../../features/assess/assess.ts';
import { ASSESSMENT_SCHEMA, type Assessment } from '../../../features/assess/assessment.ts';
import type { AssessmentComparison } from '../../../features/assess/comparison/against.ts';
import { waitBeyond } from '../../../features/assess/comparison/policy.ts';
import { upgradeSchema } from '../../../features/assess/upgrade/index.ts';
import { limitOf } from '../../../features/trials/limits.ts';
import type { UserCluster } from '../../../features/trials/target.ts';

/** The file's content, from which the published schema is generated. */
export interface StoredReport extends Assessment {
  /** The version that wrote it. */
  readonly quorate: string;
  /** Set by `--against`. */
  readonly against?: AssessmentComparison;
}

/** Returns undefined if the path is no report of Quorate, such as a blueprint. @throws QuorateError assess/bad-old-report */
export function readOldReport(path: string): StoredReport | undefined {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return undefined;

  const text = readText(path);
  const refusal = (why: string) => new QuorateError('assess/bad-old-report', { path, why });

  // Detect a report by pattern, since a tool may have sorted its keys or truncated it.
  const isQuorateReport =
    /^\s*\{/.test(text) && /"(schema":\s*"quorate-|withoutFault":)/.test(text);
  if (!isQuorateReport) return undefined;

  let stored: { readonly schema?: string };
  try {
    stored = JSON.parse(text);
  } catch {
    throw refusal('it is not valid JSON');
  }

  const schema = upgradeSchema(stored.schema ?? ASSESSMENT_SCHEMA);
  if (schema !== ASSESSMENT_SCHEMA) throw refusal('it is not an `assess` report');

  const damage = describeDamage('assessment', { ...stored, schema: stored.schema && schema });
  if (damage) throw refusal(`it is damaged: ${damage}`);

  // Parse again to drop the fields that are `null`, so that they read as unset.
  const report: StoredReport = JSON.parse(text, (_, value) => value ?? undefined);
  if (report.interrupted) throw refusal('its run was interrupted');
  if (report.isQuick) throw refusal('it was generated with `--quick`');
  return report;
}

/** New runs use the old report's uptimes, or rows would differ without a change. */
export function uptimeOfReport({ uptime }: StoredReport): DurationRange | undefined {
  return uptime && { min: Math.round(uptime.minMs * 1_000), max: Math.round(uptime.maxMs * 1_000) };
}

/** Likewise, they get the default restart times only if the old report's runs had them. */
export function withRestartTimesOfReport(target: UserCluster, report: StoredReport): UserCluster {
  return report.hasDefaultRestartTimes
    ? target
    : { ...target, cluster: withStatedTiming(target.cluster) };
}

/** Returns notes on why the comparison may mislead. @throws QuorateError assess/bad-old-report */
export function checkComparable(
  path: string,
  old: StoredReport,
  current: Omit<AssessOptions, 'acceptedRisks'>,
): string[] {
  const differingFlags = differingOldFlags(old, current);
  if (differingFlags.length > 0) {
    const why = `it was generated with \`${differingFlags.join('` and `')}\``;
    throw new QuorateError('assess/bad-old-report', { path, why });
  }

  return compact([
    !old.uptime &&
      'The old report did not vary the uptime, so these runs do not either. Generate a new one without `--against`.',
    old.quorate !== packageVersion() &&
      `The old report was written by Quorate ${old.quorate}, so a row may differ even if you changed nothing.`,
  ]);
}

/** The old report's flags that differ from the current ones. Any difference rules out a comparison. */
function differingOldFlags(
  old: StoredReport,
  current: Omit<AssessOptions, 'acceptedRisks'>,
): string[] {
  const formatMs = (ms: number) => formatDuration(ms * 1_000);
  const flags: string[] = [];

  if (old.seed !== current.seed) flags.push(`--seed ${old.seed}`);
  if (old.limitMs !== current.limitMs) flags.push(`--limit ${formatMs(old.limitMs)}`);
  for (const service of Object.keys({ ...old.serviceLimitsMs, ...current.serviceLimitsMs })) {
    const oldLimitMs = limitOf(old, service);
    if (oldLimitMs !== limitOf(current, service))
      flags.push(`--limit ${service}=${formatMs(oldLimitMs)}`);
  }
  if (waitBeyond(old, old.waitMs) !== current.waitMs) flags.push(`--wait ${formatMs(old.waitMs)}`);

  const oldSessionsMs = old.withoutFault?.sessions?.map(({ requestedMs }) => requestedMs) ?? [];
  if (!isDeepStrictEqual(new Set(oldSessionsMs), new Set(current.sessionsMs))) {
    const sessionFlags = oldSessionsMs.map((ms) => `--session ${formatMs(ms)}`);
    flags.push(sessionFlags.join(' ') || 'no --session');
  }

  if (old.only && old.only.text !== current.only?.text) flags.push(`--only ${old.only.text}`);
  return flags;
}
