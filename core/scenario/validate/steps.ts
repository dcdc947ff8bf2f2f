/** Parses steps: finds the verb, checks the keys, and calls the parser of the verb. */

import { msg, type Text } from '../../base/errors/message.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { formatList, reportWrongShape } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { belongsUnder, checkOptionHint, tooHighHint } from '../grammar/step-levels.ts';
import { COMBINATOR_KEYWORDS } from '../grammar/value-words.ts';
import { readKeyword, readKeywords } from '../grammar/word.ts';
import { WRONG_COMMAND_KEY_HINTS, WRONG_KEY_HINTS } from '../grammar/wrong-keys.ts';
import type { Step } from '../model.ts';
import { allSteps } from '../model.ts';
import type { StepBase } from '../step-parts.ts';
import { stepTitle } from '../step-title.ts';
import { COMMON_STEP_KEYS } from '../verbs/common.ts';
import type { StepParseInput, VerbDefinition } from '../verbs/define-verb.ts';
import {
  isVerb,
  MODIFIERS,
  VERB_NAMES,
  type Verb,
  verbDefinition,
  verbModifiers,
} from '../verbs/index.ts';
import type { Scope } from './scope.ts';
import { entryOf, expectMap, formatOneLine } from './shape.ts';
import { isLoop, type RawStep, readLoop } from './step-loop.ts';
import { readWaivers } from './waivers.ts';

const KEY_WITHOUT_SPACE = /^([a-z]+):(\S.*)$/;

/** Parses a list of steps. Each can use the names bound by earlier steps. Invalid steps are reported and omitted. */
export function readSteps(node: SourceNode, scope: Scope, what: Text = '`steps`'): Step[] {
  if (node.kind !== 'list') {
    const hint =
      node.kind === 'map' ? msg`[begin-each-step] start each step with \`- \`` : undefined;
    return reportWrongShape(scope, node, what, msg`[list-steps] a list of steps`, hint) ?? [];
  }
  return node.items.flatMap((item) => {
    if (!scope.countStep(item.at)) return [];
    return readStep(item, scope) ?? [];
  });
}

export function readStep(node: SourceNode, scope: Scope): Step | undefined {
  // YAML reads `- wait:5s` as a string, and not as a map.
  const [, glued, rest] = (node.kind === 'scalar' && KEY_WITHOUT_SPACE.exec(node.text)) || [];
  if (glued !== undefined && isVerb(glued)) {
    const why = msg`[space-missing-after] a space is missing after the colon`;
    const hint = msg`[write-key-value] write \`${glued}: ${rest}\``;
    return scope.report('yaml/syntax', { why }, node.at, hint);
  }

  const wanted = msg`[map-host-run] a map, such as \`{ host: m1, run: jps }\``;
  const map = expectMap(node, msg`[step] a step`, scope, wanted);
  if (!map) return undefined;

  const skip = entryOf(map, 'skip');
  if (!skip) return readMap(map, scope);

  // A skipped step is validated too, but in a separate scope, since it will bind no names during the run.
  const inner = scope.branch();
  const step = readMap(map, inner);
  const why = msg`[step-binds-line] the step that binds it, on line ${skip.keyAt.line}, is skipped`;
  scope.hideNamesOf(inner, why);
  return step;
}

function readMap(map: MapNode, scope: Scope): Step | undefined {
  const verbs = map.entries.filter(({ key }) => isVerb(key));
  // In a `run` or `type` step, `expect` is not a second verb but the expected output.
  const isCommand = verbs.some(({ key }) => key === 'run' || key === 'type');
  const actualVerbs = verbs.filter(({ key }) => !(key === 'expect' && isCommand));
  const [verb, secondVerb] = actualVerbs;
  if (secondVerb) {
    const verbNames = actualVerbs.map(({ key }) => key);
    const hint = twoVerbsHint(verbNames);
    return scope.report(
      'language/two-verbs',
      { verbs: formatList(verbNames) },
      secondVerb.keyAt,
      hint,
    );
  }
  if (!verb) {
    return reportMissingVerb(map, scope);
  }

  const name = verb.key as Verb;
  const definition = verbDefinition(name);
  const hasUnknownKeys = checkKeys(map, verb, scope);
  checkCombinations(verb, map, definition, scope);

  const base = readBase(verb, map, scope);
  const parsed = isLoop(map)
    ? readLoop({ verb, map, base }, scope, readVerb)
    : readVerb({ verb, map, base }, scope);
  scope.bindCaptures();

  // Bind the `as` name only after parsing the step, so that a step cannot refer to itself.
  const handle = entryOf(map, 'as')?.value;
  if (base.as !== undefined) scope.bind(base.as, definition.handle ?? 'step', handle!.at);

  // Read `lesson` last, since its checks can use the names that the step binds.
  const lesson = readKeyword(COMMON_STEP_KEYS, 'lesson', map, scope);
  const step = parsed && lesson ? { ...parsed, lesson } : parsed;
  const waivers = faultOptions(verb, scope)?.includes('without') ? [] : readWaivers(map, scope);
  if (!step) return undefined;

  scope.recordSource(step, map);
  if (waivers.length > 0) scope.waiveForSteps(waivers, allSteps([step]));
  return hasUnknownKeys ? undefined : step;
}

function readVerb(step: RawStep, scope: Scope): Step | undefined {
  const { key } = step.verb;
  const siblings = Object.keys(verbModifiers(key as Verb));
  const read = () => scope.inside({ key, siblings }, () => readValues(step, scope));
  return scope.ownedBy(step.base.at, read, { isStep: true });
}

function readValues({ verb, map, base }: RawStep, scope: Scope): Step | undefined {
  const name = verb.key as Verb;
  const { takes, beside, read } = verbDefinition(name);
  const options = faultOptions(verb, scope) ?? [];
  const source: StepParseInput = {
    beside: readKeywords(beside, map, scope),
    value: typeof takes === 'object' ? takes.read(verb.value, scope, `\`${name}\``) : undefined,
    others: map.entries.filter(({ key }) => options.includes(key) || !isStepKey(key)),
    verb,
    map,
    base,
    readSteps,
    readStep,
  };
  const verbFields = read(source, scope);

  // Build the title after parsing, which determines the loop variables that are to be shown as host names.
  const titled = takes !== 'steps' && scope.titledStep(name, (format) => format(verb.value));
  return verbFields && ({ ...base, ...titled, verb: name, ...verbFields } as Step);
}

function isStepKey(key: string): boolean {
  return isVerb(key) || Object.hasOwn(MODIFIERS, key);
}

function twoVerbsHint(verbs: readonly string[]): Text | undefined {
  if (verbs.includes('expect') && verbs.includes('wait')) {
    return msg`[wait-until-something] to wait for a condition, use \`expect:\` with \`within:\``;
  }
  if (verbs.includes('steps') && verbs.includes('parallel')) {
    return msg`[put-steps-one] use \`- steps:\` as one branch of \`parallel:\``;
  }
  return undefined;
}

/** Returns the option names of the step's fault. Undefined for another verb, or an unknown fault. */
function faultOptions({ key, value }: MapEntry, scope: Scope): readonly string[] | undefined {
  if (key !== 'fault' || value.kind !== 'scalar') return undefined;
  const fault = scope.registry.faults.get(value.text);
  return fault && Object.keys(fault.definition.options);
}

/** Handles a step without a verb: reports its unknown keys if it has any, otherwise the missing verb. */
function reportMissingVerb(map: MapNode, scope: Scope): undefined {
  const unknown = map.entries.filter(({ key }) => !isStepKey(key));
  for (const { key, keyAt } of unknown) {
    const hint = scope.registry.faults.has(key)
      ? msg`[write-fault-options] write \`fault: ${key}\`, followed by its options`
      : (bareCheckHint(key, map, scope) ??
        wrongKeyHint(key, map, scope) ??
        didYouMean(key, [...VERB_NAMES, ...Object.keys(MODIFIERS)]));
    scope.report('language/unknown-key', { key, where: msg`[step] a step` }, keyAt, hint);
  }
  if (unknown.length > 0) return;

  const at = map.entries[0]?.keyAt ?? map.at;
  // A scenario shares some keys with steps, such as `always`.
  const hint = map.entries.length === 1 ? scope.outerKeyHint(map.entries[0]!.key) : undefined;
  scope.report('language/no-verb', { verbs: formatList(VERB_NAMES, 'or', 20) }, at, hint);
}

/** Reports keys that the verb does not allow. Returns true if there were any. */
function checkKeys(map: MapNode, entry: MapEntry, scope: Scope): boolean {
  const verb = entry.key as Verb;
  const options = faultOptions(entry, scope);
  const beside = [...Object.keys(verbModifiers(verb)), ...(options ?? [])];
  // For a fault, report only step keywords. The fault validates the remaining keys as its options.
  const rejectedEntries = map.entries
    .filter(({ key }) => key !== verb && !beside.includes(key))
    .filter(({ key }) => verb !== 'fault' || (options && isStepKey(key)));

  for (const { key, keyAt } of rejectedEntries) {
    if (Object.hasOwn(MODIFIERS, key)) {
      const owners = formatList(
        VERB_NAMES.filter((name) => Object.hasOwn(verbModifiers(name), key)),
      );
      const hint = options?.length
        ? msg`[fault-takes] this fault takes ${formatList(options)}`
        : (verbDefinition(verb).instead?.[key] ?? tooHighHint(key, map, scope.registry));
      scope.report('language/misplaced', { key, verb: nameOfStep(entry), owners }, keyAt, hint);
      continue;
    }

    const hint =
      wrongKeyHint(key, map, scope) ??
      didYouMean(key, [verb, ...beside, ...VERB_NAMES]) ??
      msg`[takes] \`${verb}\` takes ${formatList(beside, 'and', 20)}`;
    scope.report('language/unknown-key', { key, where: `\`${verb}\`` }, keyAt, hint);
  }

  return rejectedEntries.length > 0;
}

/** Faults differ in the keys that they take, so a message names the fault. */
function nameOfStep({ key, value }: MapEntry): Text {
  const isFault = key === 'fault' && value.kind === 'scalar';
  return isFault ? msg`[fault] the fault \`${value.text}\`` : `\`${key}\``;
}

function commandKeyHint(key: string, { entries }: MapNode): Text | undefined {
  const isCommand = entries.some((entry) => ['run', 'type', 'terminal'].includes(entry.key));
  return isCommand ? WRONG_COMMAND_KEY_HINTS.get(key) : undefined;
}

/** For the keys of a check that is written as a step, without `expect`. */
function bareCheckHint(key: string, map: MapNode, { registry }: Scope): Text | undefined {
  const isSubject = registry.expectations.has(key) || Object.hasOwn(COMBINATOR_KEYWORDS, key);
  return isSubject ? belongsUnder('expect', key) : checkOptionHint(key, map, registry);
}

function wrongKeyHint(key: string, map: MapNode, scope: Scope): Text | undefined {
  return (
    commandKeyHint(key, map) ??
    tooHighHint(key, map, scope.registry) ??
    (Object.hasOwn(WRONG_KEY_HINTS, key) ? WRONG_KEY_HINTS[key] : otherPlaceHint(key, map, scope))
  );
}

/**
 * Suggests where a misplaced key belongs. A key that is also a check, such as `cluster`, is not sent outside the step.
 */
function otherPlaceHint(key: string, map: MapNode, scope: Scope): Text | undefined {
  const file = entryOf(map, 'configure')?.value;
  if (file?.kind === 'scalar') {
    const { keys = {} } = scope.registry.configurationFiles.get(file.text)?.definition ?? {};
    return Object.hasOwn(keys, key) || key.includes('.') ? belongsUnder('set', key) : undefined;
  }
  return scope.registry.expectations.has(key) ? undefined : scope.outerKeyHint(key);
}

function checkCombinations(
  verb: MapEntry,
  map: MapNode,
  { beside, choice }: VerbDefinition,
  scope: Scope,
): void {
  for (const [key, { needs }] of Object.entries(beside)) {
    if (needs === undefined || entryOf(map, needs)) continue;
    const unaccompanied = entryOf(map, key);
    if (unaccompanied)
      scope.report('language/needs', { key, other: `\`${needs}\`` }, unaccompanied.keyAt);
  }
  if (!choice) return;

  const chosen = choice.of.flatMap((key) => entryOf(map, key) ?? []);
  const [, secondChoice] = chosen;
  if (secondChoice) {
    const keys = formatList(chosen.map(({ key }) => key));
    scope.report('language/both', { keys }, secondChoice.keyAt, choice.hint);
  }
  if (chosen.length === 0 && choice.needed !== undefined) {
    const parameters = { key: verb.key, other: formatList(choice.of, 'or') };
    scope.report('language/needs', parameters, verb.keyAt, choice.needed);
  }
}

function readBase(verb: MapEntry, map: MapNode, scope: Scope): StepBase {
  const isGroup = verbDefinition(verb.key as Verb).takes === 'steps';
  const { lesson: _, without: __, ...keywords } = COMMON_STEP_KEYS;
  const { at: notBefore, shows = [], ...common } = readKeywords(keywords, map, scope);
  return {
    at: verb.keyAt,
    firstLine: map.entries[0]?.keyAt.line ?? verb.keyAt.line,
    ...stepTitle(verb.key, isGroup ? '' : formatOneLine(verb.value)),
    notBefore,
    shows,
    ...common,
  };
}
