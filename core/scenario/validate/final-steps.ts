/** Parses the entries of `eventually`: checks, which may have a name, and the steps that make sense after a timeline. */

import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { blankStep } from '../blank.ts';
import type { Step } from '../model.ts';
import { GROUP_MONITOR_KEYWORDS } from '../monitors.ts';
import { finalTitle } from '../step-title.ts';
import { isVerb } from '../verbs/index.ts';
import { readChecks } from './checks.ts';
import type { Scope } from './scope.ts';
import { formatOneLine } from './shape.ts';
import { readStep } from './steps.ts';

/** The verbs allowed in `eventually`. Monitoring has ended by then, so a fault or an edit would go unchecked. */
export const FINAL_VERBS: readonly string[] = ['expect', 'run', 'wait', 'let', 'steps', 'use'];
/** The keys that give a check a name, as they do for a step. */
export const LABEL_KEYS: readonly string[] = ['name', 'as'];

/**
 * Parses one entry. It is a step if it has a verb, unless its first key apart from `name` and `as` names a check.
 * Anything else is parsed as checks, each of which becomes an `expect` step.
 */
export function readFinalSteps(node: SourceNode, scope: Scope): Step[] {
  if (node.kind !== 'map') return readCheckSteps(node, scope);

  const subject = node.entries.find(({ key }) => !LABEL_KEYS.includes(key));
  const isCheck = scope.registry.expectations.has(subject?.key ?? '');
  if (!isCheck && node.entries.some(({ key }) => isVerb(key))) {
    const step = readStep(node, scope);
    return step ? [asFinal(step, scope)] : [];
  }

  const isLabel = ({ key }: MapEntry) =>
    LABEL_KEYS.includes(key) && !(subject && isOptionOf(subject, key, scope));
  const labels: MapNode = { ...node, entries: node.entries.filter(isLabel) };
  const check: MapNode = { ...node, entries: node.entries.filter((entry) => !isLabel(entry)) };
  const [name, as] = [scope.textAt(labels, 'name'), scope.textAt(labels, 'as')];
  return readCheckSteps(check, scope).map((step) => ({ ...step, name: name ?? as, as }));
}

/** A plugin's check, or an event, may have its own `name`. */
function isOptionOf(subject: MapEntry, key: string, { registry }: Scope): boolean {
  const options = registry.expectations.get(subject.key)?.definition.options;
  const event =
    subject.key === 'event' ? registry.events.get(formatOneLine(subject.value)) : undefined;
  return key in { ...options, ...event?.definition.fields };
}

function readCheckSteps(node: SourceNode, scope: Scope): Step[] {
  return readChecks(node, scope).map((check) => ({
    ...blankStep(check.at, ''),
    ...finalTitle(check.title),
    verb: 'expect',
    checks: [check],
    within: undefined,
    throughout: undefined,
  }));
}

function asFinal(step: Step, scope: Scope): Step {
  const key = unsupportedKey(step);
  if (key !== undefined)
    scope.report(
      'language/misplaced',
      { key, verb: '`eventually`', owners: '`timeline`' },
      step.at,
    );
  if (step.verb !== 'steps' || key !== undefined) return { ...step, ...finalTitle(step.title) };

  // These groups have no line in the report, so their first step shows their heading.
  const steps = step.steps.map((inner, at) =>
    at === 0 ? { ...inner, name: inner.name ?? step.name } : inner,
  );
  return { ...step, steps: steps.map((inner) => asFinal(inner, scope)) };
}

function unsupportedKey(step: Step): string | undefined {
  if (!FINAL_VERBS.includes(step.verb)) return step.verb;
  // `since` needs the check's past values, which are recorded only for checks in the timeline.
  if (step.verb === 'expect' && step.within?.since !== undefined) return 'since';
  if (step.verb !== 'steps') return undefined;
  if (step.notBefore !== undefined) return 'at';
  if (step.batch !== undefined) return 'batch';
  return GROUP_MONITOR_KEYWORDS.find((word) => step[word]?.length);
}
