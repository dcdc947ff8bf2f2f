/** `fault`: injects a fault, either immediately or when a process reaches a given system call or event. */

import { createMessage, msg } from '../../base/errors/message.ts';
import { faultLasts } from '../../plugin/declarations/define.ts';
import { defaultedOptions, readOptions } from '../../plugin/values/options.ts';
import type { MapEntry, MapNode, ScalarNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { predictEffects } from '../fault-effects.ts';
import { WRONG_FAULT_HINTS } from '../grammar/wrong-keys.ts';
import { commandPrograms, RealMembers } from '../real-members.ts';
import { findTriggerError, predictCallers, systemCallOf } from '../real-triggers.ts';
import type { FaultTrigger } from '../step-parts.ts';
import type { StepTitle } from '../step-title.ts';
import type { Scope } from '../validate/scope.ts';
import { entryOf } from '../validate/shape.ts';
import { readCallTrigger } from './call-trigger.ts';
import { COMMON_STEP_KEYS } from './common.ts';
import { defineVerb } from './define-verb.ts';
import { ifPossible } from './modifiers.ts';
import { readTrigger } from './trigger.ts';

const UNTITLED_KEYS = ['fault', 'if possible', ...Object.keys(COMMON_STEP_KEYS)];

export const fault = defineVerb({
  about: "Injects a fault. The fault's options are additional keys on the step",
  takes: 'fault',
  example: '{ fault: partition, between: [m1, rest], for: 30s, as: cut }',
  handle: 'fault',
  beside: {
    for: {
      about:
        'How long the fault lasts. With a range, the seed picks the duration. By default, it lasts until `heal` or the end of the run',
      takes: t.durationRange({ positive: true }),
      example: 'for: 30s',
    },
    before: {
      about:
        'Injects the fault on the host just before a process makes this call or emits this event. For a real process, `path` selects the file',
      takes: 'trigger',
      example: 'before: { call: fsync, nth: 2 }',
    },
    after: {
      about:
        'Injects the fault on the host just after a process makes this call or emits this event. Event fields act as filters',
      takes: 'trigger',
      example: 'after: { event: zookeeper/proposed }',
    },
    'if possible': ifPossible(
      'Skips the step instead of failing if the fault has no target or no effect',
    ),
  },
  choice: { of: ['before', 'after'] },
  read(step, scope) {
    const { verb, map, others } = step;
    const name = scope.scalar(verb.value, '`fault`', msg`[name-fault] the name of a fault`);
    if (!name) return undefined;

    const { faults } = scope.registry;
    const wrongNameHint = faults.has(name.text) ? undefined : WRONG_FAULT_HINTS.get(name.text);
    if (wrongNameHint)
      return scope.report('language/unknown-fault', { name: name.text }, name.at, wrongNameHint);

    const definition = scope.lookUp(faults, name, 'language/unknown-fault', 'faults');
    if (!definition) return undefined;

    const owner = msg`[fault] the fault \`${name.text}\``;
    const forEntry = entryOf(map, 'for');
    if (forEntry && !faultLasts(definition)) {
      const hint = msg`[over-once-undo] this fault is instantaneous; undo it with a separate step, such as \`heal: daemons\` after a \`wait\``;
      const parameters = { key: 'for', verb: owner, owners: '' };
      scope.report('language/misplaced', parameters, forEntry.keyAt, hint);
    }

    const nonOptionKeys = [...Object.keys(step.beside), ...Object.keys(COMMON_STEP_KEYS)];
    const source = { owner, entries: others, at: name.at, beside: nonOptionKeys };
    const options = readOptions(definition.options, source, scope);
    const trigger = entryOf(map, 'before') ?? entryOf(map, 'after');
    const armed = definition.isAtCall
      ? readCallTrigger(name, map, options, scope)
      : trigger && readTrigger(trigger, scope);

    const title = faultTitle(name.text, step.base.subject, map, scope);
    if (!options) return undefined;

    reportMissedEffect(name, options, scope);
    if (trigger && armed) reportUnseenCall(trigger, armed, options, scope);

    const range = step.beside.for;
    return {
      ...title,
      fault: name.text,
      options,
      ...defaultedOptions(definition.options, others),
      /** With `lastsRange`, this is its upper end until a run draws the value. */
      lasts: range?.max,
      ...(range && range.min < range.max && { lastsRange: range }),
      armed,
      ...(step.beside['if possible'] && { orSkip: true }),
    };
  },
});

function faultTitle(
  name: string,
  subject: StepTitle['subject'],
  map: MapNode,
  scope: Scope,
): StepTitle {
  const titleEntries = map.entries.filter(({ key }) => !UNTITLED_KEYS.includes(key));
  const titled = scope.titledStep('fault', (format) =>
    [subject, ...titleEntries.map(({ key, value }) => `${key}: ${format(value)}`)].join(', '),
  );

  const details = titleEntries.map(({ key, value }) => [key, scope.format(value)] as const);
  const facts = { fault: name, ...Object.fromEntries(details) };
  const messages = { title: createMessage('step/fault', facts, titled.title) };
  return { ...titled, messages };
}

function reportUnseenCall(
  { value }: MapEntry,
  armed: FaultTrigger,
  options: Parameters<typeof predictCallers>[0],
  scope: Scope,
): void {
  const call = systemCallOf(armed);
  if (call === undefined) return;

  const callers = predictCallers(options, scope.cluster);
  const code = findTriggerError(call, armed, callers, scope.cluster);
  if (code) scope.report(code, { call }, value.at);
}

/** Rejects a fault that is known not to reach a real process. */
function reportMissedEffect(
  name: ScalarNode,
  options: Parameters<typeof predictEffects>[1],
  scope: Scope,
): void {
  if (commandPrograms(scope.cluster).length === 0) return;

  const members = new RealMembers(scope.cluster, scope.registry);
  const effects = predictEffects(name.text, options, members.resolveStatically);
  const [missed] = members.findMissedEffects(effects);
  if (missed?.error) scope.report(missed.error, { fault: name.text, host: missed.host }, name.at);
}
