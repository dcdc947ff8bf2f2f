/** Parses a fault's `before` and `after` keys: the system call or event that triggers the fault. */

import { msg } from '../../base/errors/message.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import { TEXT_SCHEMA } from '../../plugin/values/json-schema.ts';
import type { MapEntry, MapNode, ScalarNode } from '../../plugin/values/source.ts';
import type { Options } from '../../plugin/values/type.ts';
import { t } from '../../plugin/values/types.ts';
import { readKeywords, type ValueType } from '../grammar/word.ts';
import type { FaultTrigger } from '../step-parts.ts';
import { readEvent } from '../validate/checks.ts';
import { checkFilter } from '../validate/event-filters.ts';
import type { Scope } from '../validate/scope.ts';
import { checkKeys, entryOf, expectMap } from '../validate/shape.ts';

/** The system calls that can trigger a fault, as the simulated machine names them. */
const TRIGGER_CALLS: readonly string[] = [
  'fsync',
  'rename',
  'write',
  'truncate',
  'unlink',
  'mkdir',
  'read',
  'connect',
  'listen',
  'send',
  'close',
  'spawn',
  'kill',
  'exit',
  'lock',
  'unlock',
  'symlink',
];

const event: ValueType<string> = {
  kind: 'event',
  read: (node, scope) => readEvent(node, scope) && (node as ScalarNode).text,
  schema: () => TEXT_SCHEMA,
};

export const TRIGGER_KEYWORDS = {
  call: {
    about: 'A system call that the process makes',
    takes: t.oneOf(...TRIGGER_CALLS),
    example: 'call: fsync',
  },
  event: {
    about: 'An event that the process emits',
    takes: event,
    example: 'event: zookeeper/proposed',
  },
  path: {
    about:
      "With `call`, for a real process: the file's name, or the end of its path in the data directory. `*` matches any text",
    takes: t.text(),
    example: 'path: wal/*.log',
  },
  nth: {
    about: 'Which occurrence, counted from 1',
    takes: t.int({ min: 1 }),
    example: 'nth: 2',
    default: '1',
  },
};

/** With an event, `path` is one of its fields. */
const { path: PATH_KEYWORD, ...COMMON_KEYWORDS } = TRIGGER_KEYWORDS;

/** Parses `before: { call: fsync, nth: 2 }` or `after: { event: zookeeper/proposed }`. */
export function readTrigger(
  { key, keyAt, value }: MapEntry,
  scope: Scope,
): FaultTrigger | undefined {
  const where = `\`${key}\``;
  const wanted = msg`[map-call-fsync] a map, such as \`{ call: fsync, nth: 2 }\` or \`{ event: zookeeper/proposed }\``;
  const map = expectMap(value, where, scope, wanted);
  if (!map) return undefined;

  const [callEntry, eventEntry] = [entryOf(map, 'call'), entryOf(map, 'event')];
  const eventName = eventEntry?.value.kind === 'scalar' ? eventEntry.value.text : '';
  const declared = scope.registry.events.get(eventName)?.definition.fields ?? {};
  const keywords = eventEntry ? COMMON_KEYWORDS : TRIGGER_KEYWORDS;
  checkKeys(map, Object.keys({ ...keywords, ...declared }), where, scope);

  if (callEntry && eventEntry) {
    const keys = msg`[call-event] \`call\` and \`event\``;
    return scope.report('language/both', { keys }, eventEntry.keyAt);
  }
  if (!callEntry && !eventEntry) {
    return scope.report('language/missing-key', { where, key: 'call', example: 'fsync' }, keyAt);
  }

  const { call, event: kind, nth = 1 } = readKeywords(COMMON_KEYWORDS, map, scope);
  const fields = readFields(map, declared, scope);

  const when = key as FaultTrigger['when'];
  const occurrence = { nth, ...(fields && { fields }) };
  if (call !== undefined)
    return { when, subject: { call }, ...occurrence, ...readPath(map, scope) };
  if (kind !== undefined) return { when, subject: { event: kind }, ...occurrence };
  return undefined;
}

function readPath(map: MapNode, scope: Scope): Pick<FaultTrigger, 'path'> {
  const { path } = readKeywords({ path: PATH_KEYWORD }, map, scope);
  if (path === undefined) return {};

  const isOutside = path.startsWith('/') || path.split('/').includes('..');
  if (isOutside)
    scope.report('cluster/path-outside-disk', { path }, entryOf(map, 'path')!.value.at);
  return { path };
}

function readFields(map: MapNode, declared: Options, scope: Scope): FaultTrigger['fields'] {
  const fields: Record<string, Matcher> = {};
  for (const entry of map.entries) {
    const field = declared[entry.key];
    if (!field || entry.key in COMMON_KEYWORDS) continue;
    const matcher = scope.withoutCaptures(() => t.matcher(field).read(entry.value, scope));
    if (!matcher) continue;
    checkFilter(entry, field, matcher, undefined, scope);
    fields[entry.key] = matcher;
  }
  return Object.keys(fields).length > 0 ? fields : undefined;
}
