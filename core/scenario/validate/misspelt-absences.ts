/** Finds the names that a scenario expects to be absent, and that are probably typos of names in its commands. */

import { spellingDistance } from '../../plugin/values/names.ts';
import { createScalarNode } from '../../plugin/values/problem.ts';
import type { Span } from '../../plugin/values/source.ts';
import { allSteps, type Step } from '../model.ts';
import type { MonitoredChecks } from '../monitors.ts';
import type { Check } from '../step-parts.ts';
import type { Scope } from './scope.ts';

/** An absolute path, or a quoted name such as a row in the HBase shell. Other words are commands and options. */
const NAME_IN_COMMAND = /(?<![\w./:}-])\/[\w./-]+|(?<=')[\w.:-]+(?=')/g;
const MIN_WORD_LENGTH = 4;

interface Place {
  readonly title: string;
  readonly at: Span;
}

interface Absence {
  readonly place: Place;
  readonly names: readonly string[];
}

export function observeMisspeltAbsences(
  steps: readonly Step[],
  monitors: MonitoredChecks,
  scope: Scope,
): void {
  const commands = allSteps(steps).map((step) => ({ step, names: namesIn(step) }));
  const absences = [
    ...allSteps(steps).flatMap((step) => absencesOfStep(step, scope)),
    ...absencesOfMonitors(monitors, scope),
  ];

  for (const { place, names } of absences.filter(({ names }) => names.length > 0)) {
    const used = commands.flatMap(({ step, names }) => (step === place ? [] : names));
    for (const name of names.filter((name) => !used.includes(name))) {
      const meant = used.find((other) => isSlipOf(name, other));
      const node = createScalarNode(place.title, place.at);
      if (meant) scope.observe({ kind: 'misspelt-absence', name, meant }, node);
    }
  }
}

function namesIn(step: Step): string[] {
  if (step.verb === 'run') return step.text.match(NAME_IN_COMMAND) ?? [];
  if (step.verb !== 'type' || !('line' in step.input)) return [];
  return step.input.line.match(NAME_IN_COMMAND) ?? [];
}

function absencesOfStep(step: Step, scope: Scope): Absence[] {
  if (step.verb === 'expect') return absencesOfChecks(step.checks, false, scope);
  if (step.verb === 'steps') return absencesOfMonitors(step, scope);
  if (step.verb !== 'run') return [];

  const { exit = [0] } = step.result;
  const mustFail = exit === 'nonzero' || (exit !== 'any' && !exit.includes(0));
  return mustFail ? [{ place: step, names: namesIn(step) }] : [];
}

function absencesOfMonitors(monitors: MonitoredChecks, scope: Scope): Absence[] {
  const { always, never, sometimes = [], whenever = [] } = monitors;
  const awaited = whenever.flatMap(({ when, answer }) => [...when, ...answer]);
  return [
    ...absencesOfChecks([...always, ...sometimes, ...awaited], false, scope),
    ...absencesOfChecks(never, true, scope),
  ];
}

function absencesOfChecks(checks: readonly Check[], isNegated: boolean, scope: Scope): Absence[] {
  return checks.flatMap((check) => {
    if (check.kind !== 'check')
      return absencesOfChecks(check.checks, isNegated !== (check.kind === 'not'), scope);

    const { definition } = scope.registry.expectations.get(check.expectation)!;
    const isAboutExistence = 'exists' in definition.options;
    const expectsPresence = check.options.exists !== false;
    const names = Object.values(check.options).filter((option) => typeof option === 'string');
    return isAboutExistence && expectsPresence === isNegated ? { place: check, names } : [];
  });
}

/** Names that differ on purpose usually do so in a digit, a short word or the last letter, as `/lock` and `/locks` do. */
function isSlipOf(name: string, meant: string): boolean {
  if (spellingDistance(name, meant) !== 1) return false;

  const wordsOf = (text: string): string[] => text.split(/[^a-z]+/i);
  const written = wordsOf(name).find((word) => !wordsOf(meant).includes(word)) ?? '';
  const intended = wordsOf(meant).find((word) => !wordsOf(name).includes(word)) ?? '';
  const stemLength = Math.max(written.length, intended.length) - 1;
  const hasSameStem = written.slice(0, stemLength) === intended.slice(0, stemLength);
  return written !== '' && intended.length >= MIN_WORD_LENGTH && !hasSameStem;
}
