/**
 * The verdict on the history of a set, or of lists that only grow.
 *
 * `checkCollection` does the analysis; this file words the result. A final read fetches a server's state after the
 * clients have ended. A write is lost if it was acknowledged and a final read lacks it. An anomaly is any other wrong
 * read. A vacuous history lacks the writes or final reads to prove anything, and gives a failure too. Dirty reads
 * that cause no anomaly give a note.
 */

import { english, joinTexts, msg, type Text } from '../../base/errors/message.ts';
import { compact, groupBy, maxBy, unique } from '../../base/util/lists.ts';
import { checkCollection } from '../../plugin/history/collections/check.ts';
import type {
  CollectionModel,
  CollectionResult,
  DirtyRead,
  LostWrite,
  ReadAnomaly,
} from '../../plugin/history/collections/types.ts';
import type { ModelInput } from '../../plugin/history/models.ts';
import { isEqual, valueKey } from '../../plugin/history/value-key.ts';
import type { CollectionSummary, LostValue } from '../../result/history-result.ts';
import { LOST_WRITES } from '../../scenario/fails.ts';
import { formatSeconds } from '../../simulator/kernel/time.ts';
import { vacuousHistory } from './no-verdict.ts';
import {
  effectiveOperations,
  formatValue,
  type HistoryVerdict,
  type RecordedOperation,
} from './recorded.ts';

type Checked = CollectionResult<RecordedOperation>;
type Lost = LostWrite<RecordedOperation>;
type Dirty = DirtyRead<RecordedOperation>;
type Anomaly = ReadAnomaly<RecordedOperation>;

const MAX_NAMED_VALUES = 8;
const MAX_GROUPS_OF_LOSSES = 3;
const MAX_REPORTED_VALUES = 1_000;

export function judgeCollection(
  workload: string,
  model: CollectionModel,
  history: readonly RecordedOperation[],
): HistoryVerdict {
  const operations = effectiveOperations(history).map(withRedirect);
  const checked = checkCollection(model, operations);
  const isViolated = checked.lost.length > 0 || checked.anomalies.length > 0;
  const unproven = checked.vacuous && vacuousHistory(workload, checked.vacuous);
  const result = {
    operations: operations.length,
    linearizable: isViolated ? false : undefined,
    collection: summaryOf(model, checked, history),
  };

  const lost = checked.lost.length || (unproven?.lost ?? 0);
  if (isViolated) return { result, lost, failure: violation(workload, checked, history) };
  if (!unproven)
    return { result, lost, dirtyValues: checked.dirty && describeDirtyValues(checked.dirty) };

  const requiredOperations = history.filter((operation) =>
    checked.vacuous === 'no-write' ? !isRead(operation) : operation.isFinal,
  );
  return { result, lost, failure: { ...unproven.failure, actual: lastErrors(requiredOperations) } };
}

/**
 * Files a redirected final read under a separate server name. Only each server's last final read counts, and a response
 * from another server must not replace its own.
 */
function withRedirect(operation: RecordedOperation): RecordedOperation {
  const { isFinal, server, answeredBy = server } = operation;
  if (!isFinal || server === undefined || answeredBy === server) return operation;
  return { ...operation, server: `${server} ${answeredBy}` };
}

function summaryOf(
  { collection, allow = [] }: CollectionModel,
  { valid, lost, anomalies, dirty }: Checked,
  history: readonly RecordedOperation[],
): CollectionSummary {
  const finalReads = history.filter(({ isFinal, server }) => isFinal && server !== undefined);
  const writes = history.filter((operation) => !isRead(operation) && isAcknowledged(operation));
  const countKeys = (reads: readonly RecordedOperation[]) =>
    unique(reads.map((read) => valueKey(inputOf(read).key))).length;
  const countAnomalies = (wanted: Anomaly['kind']) =>
    anomalies.filter(({ kind }) => kind === wanted).length;

  return {
    model: collection,
    allow: allow.filter((name) => name !== 'dirty-reads'),
    ...(allow.includes('dirty-reads') && { allowsDirtyReads: true }),
    ...(dirty && { dirtyValues: dirty.length }),
    valid,
    acknowledgedWrites: writes.length,
    lastWriteMs: maxBy(writes, ({ endMs }) => endMs!)?.endMs,
    keys: countKeys(history),
    // After a redirect, the answer says nothing about the server that was asked.
    finalReads: unique(finalReads.flatMap((read) => [read.server!, serverOf(read)!])).map(
      (server) => ({
        server,
        answeredKeys: countKeys(
          finalReads.filter((read) => isAcknowledged(read) && serverOf(read) === server),
        ),
      }),
    ),
    lost: lost.slice(0, MAX_REPORTED_VALUES).map(lostValue),
    wrongReads: {
      unexpected: countAnomalies('unexpected'),
      duplicated: countAnomalies('duplicated'),
      stale: countAnomalies('stale'),
      order: countAnomalies('order'),
    },
  };
}

function lostValue({ write, reads }: Lost): LostValue {
  const { key, value } = inputOf(write);
  return {
    key,
    value,
    sentMs: write.startMs,
    acknowledgedMs: write.endMs!,
    server: serverOf(write),
    faults: (write.faults ?? []).map(english),
    missingOn: unique(compact(reads.map(serverOf))).sort(),
  };
}

function violation(
  workload: string,
  { lost, anomalies, dirty = [] }: Checked,
  history: readonly RecordedOperation[],
): HistoryVerdict['failure'] {
  const anomalyLines = groupBy(anomalies, ({ kind }) => kind).map(([first, ...more]) => {
    const text = describeAnomaly(first!, history);
    return more.length === 0
      ? text
      : msg`[more-such-reads] ${text} (${more.length + 1} such reads)`;
  });
  const end = (lost[0]?.reads[0] ?? anomalies[0]!.read).end!;

  return {
    kind: 'invariant',
    by: lost.length > 0 ? LOST_WRITES : 'linearizability',
    ...(lost.length > 0
      ? lossHeadline(workload, lost, history)
      : { ...anomalyHeadline(workload, anomalies[0]!), ...rollbackHint(anomalies[0]!, dirty) }),
    actual: joinTexts([...describeLosses(lost), ...anomalyLines], '\n'),
    about: end,
    exit: 1,
    time: end.time,
  };
}

function lossHeadline(
  workload: string,
  lost: readonly Lost[],
  history: readonly RecordedOperation[],
) {
  const { length } = lost;
  const surviving = new Set<unknown>(
    history.flatMap(({ isFinal, output }) => (isFinal ? (output ?? []) : [])),
  );
  const isElsewhere = lost.every(({ write }) => surviving.has(inputOf(write).value));
  const mayBeLag = isElsewhere && !isSkipped(lost[0]!, history);
  const hasNeverRead = history.every(({ output }) => !Array.isArray(output) || output.length === 0);

  return {
    ...(hasNeverRead && {
      hint: msg`[history-nothing-read] No read has ever returned a value, so first check that the write stores it, and that the read shows it.`,
    }),
    ...(mayBeLag && {
      hint: msg`[history-lost-elsewhere] Another server still has the data, and this run cannot tell a permanent loss from slow replication. To find out, end all faults within the timeline, or raise \`catch-up\`.`,
    }),
    message:
      length === 1
        ? msg`[history-lost-write] 1 acknowledged write of \`${workload}\` is lost`
        : msg`[history-lost-writes] ${length} acknowledged writes of \`${workload}\` are lost`,
    lostWrites: lost.slice(0, MAX_NAMED_VALUES).map((loss) => ({
      value: inputOf(loss.write).value,
      startUs: loss.write.begin.time,
      endUs: loss.write.end!.time,
      server: serverOf(loss.write),
      missedUs: firstReadWithout(loss, history).end!.time,
    })),
    expected: msg`[rule-no-loss] Each final read has every acknowledged value`,
  };
}

/**
 * The first read that lacks a value for good. A replica may only be lagging, so it must follow every read that had the
 * value, and a read from the server that acknowledged the value is preferred.
 */
function firstReadWithout(
  { write, reads }: Lost,
  history: readonly RecordedOperation[],
): RecordedOperation {
  const { key, value } = inputOf(write);
  const laterReads = history
    .filter((read) => isRead(read) && inputOf(read).key === key && Array.isArray(read.output))
    .filter(({ begin, end }) => end && begin.time > write.end!.time);
  const lastWith = laterReads.findLastIndex(({ output }) => (output as unknown[]).includes(value));
  const lacking = laterReads.slice(lastWith + 1);

  return lacking.find((read) => serverOf(read) === serverOf(write)) ?? lacking[0] ?? reads[0]!;
}

/**
 * A replica that merely lags lacks the latest writes of a server. If it lacks 7, but has 9, which the same server
 * accepted afterwards, then replication has skipped 7, and nothing suggests that waiting would help.
 */
function isSkipped({ write, reads }: Lost, history: readonly RecordedOperation[]): boolean {
  const laterValues = new Set<unknown>(
    history
      .filter((operation) => !isRead(operation) && serverOf(operation) === serverOf(write))
      .filter(({ begin }) => begin.time > write.end!.time)
      .map((operation) => inputOf(operation).value),
  );

  return reads.flatMap(({ output }) => output ?? []).some((value) => laterValues.has(value));
}

function anomalyHeadline(
  workload: string,
  { kind }: Anomaly,
): { message: Text; expected: Text; hint?: Text } {
  switch (kind) {
    case 'unexpected':
      return {
        message: msg`[history-unexpected] a read of \`${workload}\` has an unexpected value`,
        expected: msg`[rule-only-written] A read has only values that clients have written`,
        hint: msg`[history-unexpected-hint] The service must start empty unless \`first-value\` is above its data, an error must not count as an answer, and a write may count as failed only if it never takes effect.`,
      };
    case 'duplicated':
      return {
        message: msg`[history-duplicated] a read of \`${workload}\` has a value more than once`,
        expected: msg`[rule-once] Each write takes effect at most once`,
        hint: msg`[history-duplicated-hint] If the service promises only at-least-once delivery, set \`allow: duplicates\` in the workload.`,
      };
    case 'stale':
      return {
        message: msg`[history-stale] a read of \`${workload}\` is stale`,
        expected: msg`[rule-not-stale] A read has every value that was acknowledged or read before it began`,
        hint: msg`[history-stale-hint] If replicas may lag by design, set \`allow: stale-reads\` in the workload.`,
      };
    case 'order':
      return {
        message: msg`[history-order] the appends of \`${workload}\` have no consistent order`,
        expected: msg`[rule-order] A list grows only at its end`,
      };
  }
}

/** A read looks stale or disordered after a rollback too, and then lag is the wrong explanation. */
function rollbackHint(
  { kind, read, value, otherValue }: Anomaly,
  dirty: readonly Dirty[],
): { hint?: Text } {
  if (kind !== 'stale' && kind !== 'order') return {};

  const rolledBack = dirty
    .map(({ write }) => inputOf(write))
    .filter(({ key }) => isEqual(key, inputOf(read).key))
    .find((input) => isEqual(input.value, value) || isEqual(input.value, otherValue));
  if (!rolledBack) return {};

  return {
    hint: msg`[history-dirty-hint] ${formatValue(rolledBack.value)} was read but never acknowledged, and no final read has it. If the service may show uncommitted writes, add \`dirty-reads\` to the workload's \`allow\`.`,
  };
}

/** Names only the servers that are known to lack all the values, since one that was not read may still have them. */
function describeDirtyValues(dirty: readonly Dirty[]): Text {
  const missingOn = dirty
    .map(({ finalReads }) => compact(finalReads.map(serverOf)))
    .reduce((common, servers) => common.filter((server) => servers.includes(server)));
  return describeMissing(dirty, unique(missingOn).sort());
}

function describeMissing(values: readonly (Lost | Dirty)[], servers: readonly string[]): Text {
  return servers.length > 0
    ? msg`[lost-missing-on] missing on ${servers.join(', ')}: ${listValues(values)}`
    : msg`[lost-missing] missing: ${listValues(values)}`;
}

/**
 * Describes the lost values in groups, largest first. A group has the same acknowledging server, the same faults in
 * force, and the same servers that lack the values.
 */
function describeLosses(lost: readonly Lost[]): Text[] {
  const groups = groupBy(lost, (loss) => {
    const { server, faults, missingOn } = lostValue(loss);
    return valueKey([server, faults, missingOn]);
  }).sort((a, b) => b.length - a.length);
  const unlistedLosses = groups.slice(MAX_GROUPS_OF_LOSSES).flat();
  return [
    ...groups.slice(0, MAX_GROUPS_OF_LOSSES).flatMap(describeGroup),
    ...(unlistedLosses.length > 0
      ? [msg`[lost-also] also lost: ${listValues(unlistedLosses)}`]
      : []),
  ];
}

function describeGroup(group: readonly Lost[]): Text[] {
  const [first, last] = [group[0]!.write, group.at(-1)!.write];
  const { server, missingOn } = lostValue(group[0]!);
  const missing = describeMissing(group, missingOn);

  const when =
    first === last
      ? msg`[lost-at] at ${endOf(first)}`
      : msg`[lost-from-to] from ${endOf(first)} to ${endOf(last)}`;
  const acknowledged = server
    ? msg`[lost-acknowledged-by] acknowledged by ${server} ${when}`
    : msg`[lost-acknowledged] acknowledged ${when}`;

  const { faults = [] } = first;
  if (faults.length === 0) return [missing, acknowledged];
  return [missing, msg`[lost-during] ${acknowledged}, during ${joinTexts(faults, '; ')}`];
}

function listValues(lost: readonly (Lost | Dirty)[]): Text {
  const names = lost.slice(0, MAX_NAMED_VALUES).map(({ write }) => {
    const { key, value } = inputOf(write);
    return key === undefined ? formatValue(value) : `${formatValue(value)} (${key})`;
  });
  const more = lost.length - names.length;
  return more > 0 ? msg`[lost-and-more] ${names.join(', ')} and ${more} more` : names.join(', ');
}

function describeAnomaly(anomaly: Anomaly, history: readonly RecordedOperation[]): Text {
  const read = nameOf(anomaly.read);
  const [value, otherValue] = [anomaly.value, anomaly.otherValue].map(formatValue);
  const otherOperation = anomaly.other!;

  switch (anomaly.kind) {
    case 'unexpected': {
      const refused = history.find(
        (candidate) =>
          candidate.outcome === 'failed' && isEqual(inputOf(candidate).value, anomaly.value),
      );
      return refused
        ? msg`[read-has-refused] ${read} has ${value}, although ${nameOf(refused)} failed: ${refused.end!.data.why}`
        : msg`[read-has-unwritten] ${read} has ${value}, which no client had written there`;
    }
    case 'duplicated':
      return msg`[read-has-twice] ${read} has ${value} more than once`;
    case 'stale':
      return isRead(otherOperation)
        ? msg`[read-lacks-seen] ${read} lacks ${value}, which ${nameOf(otherOperation)} had returned`
        : msg`[read-lacks-acknowledged] ${read} lacks ${value}, although ${nameOf(otherOperation)} had been acknowledged`;
    case 'order':
      return isRead(otherOperation)
        ? msg`[reads-disagree] ${read} has ${value} where ${nameOf(otherOperation)} has ${otherValue}`
        : msg`[read-has-overtaken] ${read} lacks ${otherValue} before ${value}, which was sent after ${nameOf(otherOperation)}`;
  }
}

/** The last error from each server. */
function lastErrors(operations: readonly RecordedOperation[]): Text | undefined {
  const errors = operations.filter((operation) => operation.end && !isAcknowledged(operation));
  const lines = groupBy(errors, ({ server = '' }) => server).map((serverErrors) => {
    const { begin, end } = serverErrors.at(-1)!;
    return `${begin.data.what}: ${end!.data.why}`;
  });
  return lines.join('\n') || undefined;
}

function nameOf(operation: RecordedOperation): string {
  return `\`${operation.begin.data.what}\` (${endOf(operation)})`;
}

function endOf({ end }: RecordedOperation): string {
  return formatSeconds(end!.time);
}

function serverOf({ answeredBy, server }: RecordedOperation): string | undefined {
  return answeredBy ?? server;
}

function inputOf({ input }: RecordedOperation): ModelInput {
  return input as ModelInput;
}

function isRead(operation: RecordedOperation): boolean {
  return inputOf(operation).op === 'read';
}

function isAcknowledged({ outcome }: RecordedOperation): boolean {
  return outcome === 'acknowledged';
}
