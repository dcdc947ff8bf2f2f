/** Says where a key belongs if it is valid at another level of its step: beside the verb, in a check or in a result. */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import type { MapNode, SourceNode } from '../../plugin/values/source.ts';
import type { Enclosing } from '../validate/scope.ts';
import { asList, entryOf } from '../validate/shape.ts';
import { COMBINATOR_KEYWORDS, MATCHER_KEYWORDS, RESULT_KEYWORDS } from './value-words.ts';

export function belongsUnder(parent: string, key: string): Text {
  return msg`[belongs-under] it belongs under \`${parent}\`: \`${parent}: { ${key}: … }\``;
}

export function tooDeepHint(key: string, enclosing: Enclosing | undefined): Text | undefined {
  if (!enclosing?.siblings.includes(key)) return undefined;
  return msg`[belongs-to-step] it is nested too deeply: move it out, next to \`${enclosing.key}\``;
}

/** For a key of `step` that its verb does not take. */
export function tooHighHint(key: string, step: MapNode, registry: Registry): Text | undefined {
  if (['run', 'type', 'terminal'].some((word) => entryOf(step, word))) {
    const isOfResult = Object.hasOwn(RESULT_KEYWORDS, key) || Object.hasOwn(MATCHER_KEYWORDS, key);
    return isOfResult ? belongsUnder('expect', key) : undefined;
  }
  const checks = entryOf(step, 'expect') ?? entryOf(step, 'wait');
  return checks && checkOptionHint(key, checks.value, registry);
}

/** For a key that is written next to these checks, although one of them takes it. */
export function checkOptionHint(
  key: string,
  checks: SourceNode,
  registry: Registry,
): Text | undefined {
  return asList(checks).flatMap((check) => {
    const subject = check.kind === 'map' ? check.entries[0] : undefined;
    if (!subject || subject.key === key) return [];

    const { key: name, value } = subject;
    if (Object.hasOwn(COMBINATOR_KEYWORDS, name))
      return checkOptionHint(key, value, registry) ?? [];

    const event =
      name === 'event' && value.kind === 'scalar' ? registry.events.get(value.text) : undefined;
    const options = {
      ...registry.expectations.get(name)?.definition.options,
      ...event?.definition.fields,
    };

    return Object.hasOwn(options, key)
      ? msg`[belongs-in-check] it belongs inside the check: \`{ ${name}: …, ${key}: … }\``
      : [];
  })[0];
}
