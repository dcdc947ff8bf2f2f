/** Turns the mistakes that a run has met in a plugin's code into notes, which reports show and `--strict` judges. */

import { groupBy } from '../../base/util/lists.ts';
import { isDaemonRole, type Registry } from '../../plugin/loading/registry.ts';
import { formatSuggestion, nearestStrictly } from '../../plugin/values/names.ts';
import { warning } from '../../plugin/values/problem.ts';
import type { ScenarioResult, VacuousCheck } from '../../result/result.ts';
import { isDeclaredAbsent } from '../../scenario/absent-programs.ts';
import type { ScenarioModel, Step } from '../../scenario/model.ts';
import { moreSevere, toNote } from '../../scenario/strict.ts';
import {
  fromMistakeAnnotation,
  MISTAKE_TAG,
  type ProgramMistake,
  SCRIPT_INCOMPLETE,
} from '../../simulator/host/records/mistakes.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';

type StepLookup = (path: string) => Step | undefined;

export function collectMistakes(
  annotations: readonly Annotation[],
  registry: Registry,
  scenario: ScenarioModel,
  stepAt: StepLookup,
): VacuousCheck[] {
  const tagged = annotations.filter(({ words }) => words[0] === MISTAKE_TAG);
  // Note incomplete scripts only for daemons and workloads. sshd runs commands for a client, which sees their exit
  // status.
  const runsScripts = (program: string) =>
    isDaemonRole(registry, program) || registry.workloads.has(program);
  const mistakes = tagged
    .map(({ words }) => fromMistakeAnnotation(words))
    .filter(({ code, program }) => code !== SCRIPT_INCOMPLETE || runsScripts(program));
  return toNotes(mistakes, scenario, stepAt);
}

/** Adds notes for mistakes that were found from outside the hosts, unless the run has them already. */
export function withMistakes(
  result: ScenarioResult,
  mistakes: readonly ProgramMistake[],
  scenario: ScenarioModel,
): ScenarioResult {
  const known = result.vacuous.map(({ why }) => why);
  const added = toNotes(mistakes, scenario).filter(({ why }) => !known.includes(why));
  return added.length === 0 ? result : { ...result, vacuous: [...result.vacuous, ...added] };
}

function toNotes(
  mistakes: readonly ProgramMistake[],
  scenario: ScenarioModel,
  stepAt?: StepLookup,
): VacuousCheck[] {
  const notes = mistakes
    .filter(({ code }) => !scenario.silencedNotes?.includes(code))
    .filter(({ facts }) => !isDeclaredAbsent(scenario.cluster, facts.notFound ?? ''))
    .map(({ program, code, rule, facts, spelling, isMinor, ...mistake }) => {
      const meant = mistake.meant ?? (spelling && meantName(spelling.given, spelling.known));
      const { at } = stepAt?.(mistake.step ?? '') ?? scenario;
      const note = toNote(program, warning(code, facts, at, formatSuggestion(meant)), rule);
      return isMinor && meant === undefined ? { ...note, isMinor } : note;
    });
  return groupBy(notes, ({ why }) => why).map((same) => same.reduce(moreSevere));
}

/** The name that is spelt nearly so, or that is longer or shorter by a word: `ttl` for `ttlMs`, `createMode` for `mode`. */
function meantName(given: string, known: readonly string[]): string | undefined {
  const words = (name: string) =>
    name.split(/(?=[A-Z][a-z])|[^A-Za-z]+/).map((word) => word.toLowerCase());
  const isPart = (part: string, whole: string) =>
    words(part).every((word) => word === 'ms' || words(whole).includes(word));
  return (
    nearestStrictly(given, known) ??
    known.find((name) => isPart(name, given) || isPart(given, name))
  );
}
