/**
 * Parses `fails: { by: zookeeper/agreement, at: cut, when: { hit: pause } }`: the failure that a
 * scenario is expected to end with. Names are validated, so that a misspelt invariant is reported.
 */

import { msg } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import { didYouMean, reportInvalidChoice } from '../../plugin/values/names.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { MapNode, ScalarNode, SourceNode } from '../../plugin/values/source.ts';
import { type ExpectedFailure, FAILURE_KINDS, LOST_WRITES, labelsOf } from '../fails.ts';
import { allSteps, type ScenarioModel, type Step } from '../model.ts';
import type { Scope } from './scope.ts';
import { asList, checkKeys, entryOf, expectMap, mapAt } from './shape.ts';

export interface FailsSource {
  readonly root: MapNode;
  readonly steps: readonly Step[];
  readonly eventually: ScenarioModel['eventually'];
  readonly without: ScenarioModel['without'];
  /** The matrix values of this scenario, as text. */
  readonly cell: Readonly<Record<string, string>>;
  /** Matrix names and their possible values. */
  readonly axes: Readonly<Record<string, readonly string[]>>;
}

/** Returns the required failure, or undefined if there is none for these matrix values. */
export function readFails(source: FailsSource, scope: Scope): ExpectedFailure | undefined {
  const entry = entryOf(source.root, 'fails');
  const wanted = msg`[map-plugin-invariant] a map, such as \`{ by: plugin/invariant }\``;
  const map = mapAt(source.root, 'fails', scope, wanted);
  if (!entry || !map) return undefined;

  checkKeys(map, ['by', 'at', 'when'], '`fails`', scope);
  const applies = readWhen(map, source, scope);

  if (!entryOf(map, 'by')) {
    const parameters = { where: '`fails`', key: 'by', example: 'zookeeper/agreement' };
    return scope.report('language/missing-key', parameters, entry.keyAt);
  }

  const cause = scope.scalarAt(map, 'by');
  const isValid = cause && isValidCause(cause, source, scope);
  const step = readStepName(map, source, scope);
  if (!isValid || (entryOf(map, 'at') && step === undefined) || !applies) return undefined;
  return { by: cause.text, step, at: cause.at };
}

function isValidCause({ text, at }: ScalarNode, source: FailsSource, scope: Scope): boolean {
  const invariants = [...scope.registry.invariants.keys()];
  if (source.without.some(({ invariant }) => invariant === text)) {
    const keys = msg`[fails-without-same] \`fails: { by: ${text} }\` and \`without\` of the same invariant`;
    const hint = msg`[invariant-off-cannot] a disabled invariant cannot fail`;
    scope.report('language/both', { keys }, at, hint);
    return false;
  }
  const names = [...FAILURE_KINDS, LOST_WRITES, ...invariants, ...stepNames(source)];
  if (names.includes(text)) return true;
  const hint = didYouMean(text, names) ?? msg`[may] valid values: ${formatList(names)}`;
  scope.report('language/unknown-breaker', { name: text }, at, hint);
  return false;
}

function readStepName(map: MapNode, source: FailsSource, scope: Scope): string | undefined {
  const name = scope.scalarAt(map, 'at', msg`[handle-name-step] the handle or the name of a step`);
  const names = stepNames(source);
  if (!name || names.includes(name.text)) return name?.text;
  const none = msg`[give-step-breaks] name the step that must fail: \`as: hit\``;
  const availableHint =
    names.length === 0 ? none : msg`[steps-called] available steps: ${formatList(names)}`;
  const hint = didYouMean(name.text, names) ?? availableHint;
  return scope.report('language/unknown-step', { name: name.text }, name.at, hint);
}

function readWhen(map: MapNode, source: FailsSource, scope: Scope): boolean {
  const entry = entryOf(map, 'when');
  if (!entry) return true;

  const wanted = msg`[map-matrix-values] a map of matrix values, such as \`{ hit: pause }\``;
  const cells = expectMap(entry.value, '`when`', scope, wanted);
  const { axes, cell } = source;
  const names = Object.keys(axes);
  if (names.length === 0) {
    scope.report('language/needs', { key: 'when', other: '`matrix`' }, entry.keyAt);
  }
  if (!cells || names.length === 0) return false;

  const matchesByAxis = cells.entries.map(({ key, keyAt, value }) => {
    const values = axes[key];
    if (!values) {
      const hint = didYouMean(key, names) ?? msg`[matrix] matrix variables: ${formatList(names)}`;
      scope.report('language/unknown-key', { key, where: '`when`' }, keyAt, hint);
      return false;
    }

    const texts = asList(value).flatMap((item) => cellValue(item, values, scope) ?? []);
    return texts.includes(cell[key]!);
  });
  return matchesByAxis.every((matches) => matches);
}

function cellValue(node: SourceNode, values: readonly string[], scope: Scope): string | undefined {
  const scalar = scope.scalar(node, '`when`', msg`[value-matrix] a value of the matrix`);
  if (!scalar || values.includes(scalar.text)) return scalar?.text;
  return reportInvalidChoice(scope, scalar, values);
}

function stepNames({ steps, eventually }: FailsSource): string[] {
  const flattened = allSteps([...steps, ...eventually.flatMap((goal) => goal.steps)]);
  return unique([...flattened, ...eventually].flatMap(labelsOf));
}
