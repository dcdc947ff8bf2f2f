/** Reads the keys `limits` and `acceptedRisks` of a configuration file. */

import type { Text } from '../../core/base/errors/message.ts';
import { parseDuration } from '../../core/plugin/values/duration.ts';
import { didYouMean } from '../../core/plugin/values/names.ts';
import { describeNodeKind, formatList, problem } from '../../core/plugin/values/problem.ts';
import type { MapEntry, Problem, SourceNode } from '../../core/plugin/values/source.ts';
import type { AcceptedRisk, GivenLimit } from '../../features/assess/comparison/policy.ts';

const LIMIT_KEYS = ['limit', 'reason'];
const RISK_KEYS = ['service', 'limit', 'reason'];

export function readLimits({ key, value }: MapEntry, problems: Problem[]): GivenLimit[] {
  if (value.kind !== 'map')
    return reportWrongType(key, value, 'a map, such as `{ YARN: 20m }`', problems);

  return value.entries.flatMap((entry) => {
    // In the short form, `YARN: 20m`, the whole value is the limit.
    const [limit = entry.value, reason] = valuesOfKeys(entry.value, LIMIT_KEYS, problems);
    const limitMs = durationMsOf(limit);
    if (!limitMs)
      return reportWrongType(
        entry.key,
        limit,
        'a duration, or `{ limit: 20m, reason: TEXT }`',
        problems,
      );
    if (reason && !textOf(reason)) return reportWrongType('reason', reason, 'a string', problems);

    return {
      ...(entry.key !== 'default' && { service: entry.key }),
      limitMs,
      ...(reason && { reason: textOf(reason) }),
      from: placeOf(entry),
    };
  });
}

export function readAcceptedRisks({ key, value }: MapEntry, problems: Problem[]): AcceptedRisk[] {
  if (value.kind !== 'map')
    return reportWrongType(key, value, 'a map, such as `{ m1 loses power: REASON }`', problems);
  return value.entries.flatMap((entry) => {
    const isList = entry.value.kind === 'list' && entry.value.items.length > 0;
    return (isList ? entry.value.items : [entry.value]).flatMap((node) =>
      readRisk(entry, node, problems),
    );
  });
}

function readRisk(entry: MapEntry, node: SourceNode, problems: Problem[]): AcceptedRisk[] {
  // In the short form, `m1 loses power: REASON`, the whole value is the reason.
  const [service, limit, reason = node] = valuesOfKeys(node, RISK_KEYS, problems);
  const isUnlimited = limit && textOf(limit).toLowerCase() === 'none';
  const limitMs = limit && durationMsOf(limit);
  const wanted = 'the reason, or `{ service: YARN, limit: 20m, reason: TEXT }`';
  if (!textOf(reason)) reportWrongType(entry.key, reason, wanted, problems);
  if (service && !textOf(service))
    reportWrongType('service', service, 'the name of one service', problems);
  if (limit && !limitMs && !isUnlimited)
    reportWrongType('limit', limit, 'a duration, or `none`', problems);

  return [
    {
      failure: entry.key,
      reason: textOf(reason),
      ...(service && { service: textOf(service) }),
      ...(limitMs && { limitMs }),
      ...(isUnlimited && { isUnlimited }),
      from: placeOf(entry),
    },
  ];
}

/** The values of these keys, if the node is a map. Any other key is a problem. */
function valuesOfKeys(node: SourceNode, keys: readonly string[], problems: Problem[]) {
  const parts = node.kind === 'map' ? node.entries : [];
  for (const { key, keyAt } of parts.filter((part) => !keys.includes(part.key))) {
    const hint = didYouMean(key, keys) ?? `valid keys: ${formatList(keys, 'and')}`;
    problems.push(problem('config/unknown-key', { key, file: keyAt.file }, keyAt, hint));
  }
  return keys.map((name) => parts.find((part) => part.key === name)?.value);
}

function durationMsOf(node: SourceNode): number | undefined {
  if (node.kind !== 'scalar') return undefined;
  const parsed = parseDuration(node.text);
  if ('wrong' in parsed || parsed.value <= 0) return undefined;
  return parsed.value / 1_000;
}

function textOf(node: SourceNode): string {
  return node.kind === 'scalar' ? node.text.trim() : '';
}

/** A length of 0 means that the key has no position, as in a configuration file that is a script. */
function placeOf({ keyAt: { file, line, column, length } }: MapEntry): string {
  return length > 0 ? `${file}:${line}:${column}` : file;
}

function reportWrongType(
  key: string,
  node: SourceNode,
  wanted: string,
  problems: Problem[],
): never[] {
  const got = describeValue(node);
  problems.push(problem('config/wrong-type', { key, file: node.at.file, wanted, got }, node.at));
  return [];
}

function describeValue(node: SourceNode): Text {
  if (node.kind !== 'scalar') return describeNodeKind(node);
  const text = textOf(node);
  return text ? `\`${text}\`` : 'empty';
}
