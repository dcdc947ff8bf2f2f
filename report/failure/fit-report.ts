/**
 * Shortens a section of a failure report for the default screen.
 *
 * Facts are counted, never measured: the screen has every fact that is not a detail, up to a number for each kind.
 * So a long name or a narrow terminal can make the screen taller, but cannot push a fact off it.
 */

import { english } from '../../core/base/errors/message.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import { type FactFormat, factLines } from './fact-lines.ts';
import { type FactKind, type ReportFact, type Section, withoutDetails } from './model/fact.ts';
import { fits } from './screen.ts';

/** A check's text of up to this many rows is shown in full. A longer one is probably a list or a dump. */
export const MAX_SENTENCE_HEIGHT = 6;

/** A kind that is not listed has no limit. */
const MAX_FACTS: Partial<Record<Section, Partial<Record<FactKind, number>>>> = {
  saw: { 'other-failure': 3 },
  commands: { error: 3 },
  now: { daemon: 4, condition: 4, await: 3 },
  calls: { call: 2 },
  errors: { error: 2 },
};

/** A reader takes these sections for complete lists, so they say how many facts are missing. */
const COMPLETE_SECTIONS: readonly Section[] = ['saw', 'commands', 'now'];

/** The rows after which a text is cut. The kinds that quote a program's output get the fewest. */
const HEIGHTS: Partial<Record<FactKind, number>> = {
  member: 2,
  expected: 3,
  call: 4,
  event: 4,
  actual: 5,
  error: 4,
  daemon: 6,
  history: 10,
  drift: Number.POSITIVE_INFINITY,
  step: Number.POSITIVE_INFINITY,
};
const DEFAULT_HEIGHT = 8;

export interface ScreenFormat extends Pick<FactFormat, 'style' | 'file'> {
  /** True if the check wrote its own failure text. That may end with advice, so it should not be truncated. */
  readonly mayAdvise: boolean;
}

export function fitSection(
  section: Section,
  facts: readonly ReportFact[],
  format: ScreenFormat,
): string[] {
  const excess = excessFacts(section, withoutDetails(facts));
  const lines = factsOnScreen(section, facts).flatMap((fact) => linesWithEffects(fact, format));
  if (excess.length > 0 && COMPLETE_SECTIONS.includes(section))
    lines.push(format.style.dim(`… and ${excess.length} more`));

  return lines;
}

export function factsOnScreen(section: Section, facts: readonly ReportFact[]): ReportFact[] {
  const mainFacts = withoutDetails(facts);
  const excess = excessFacts(section, mainFacts);
  return mainFacts.filter((fact) => !excess.includes(fact));
}

/** Whether the screen drops or cuts a fact of this section. Details do not count, since every report has some. */
export function isShortened(
  section: Section,
  facts: readonly ReportFact[],
  format: ScreenFormat,
): boolean {
  const mainFacts = withoutDetails(facts);
  return (
    excessFacts(section, mainFacts).length > 0 || mainFacts.some((fact) => isCut(fact, format))
  );
}

function excessFacts(section: Section, facts: readonly ReportFact[]): ReportFact[] {
  return groupBy(facts, ({ kind }) => kind).flatMap((alike) =>
    alike.slice(MAX_FACTS[section]?.[alike[0]!.kind] ?? alike.length),
  );
}

function isCut(fact: ReportFact, format: ScreenFormat, parent?: ReportFact): boolean {
  const shown = factLines(fact, { ...format, parent, height: maxHeight(fact, format) });
  const whole = factLines({ ...fact, gist: undefined }, { ...format, parent, height: Infinity });
  if (fact.isOmissionNotice || shown.join('\n') !== whole.join('\n')) return true;

  return withoutDetails(fact.effects).some((effect) => isCut(effect, format, fact));
}

function linesWithEffects(fact: ReportFact, format: ScreenFormat, parent?: ReportFact): string[] {
  return [
    ...factLines(fact, { ...format, parent, height: maxHeight(fact, format) }),
    ...withoutDetails(fact.effects).flatMap((effect) => linesWithEffects(effect, format, fact)),
  ];
}

function maxHeight({ kind, text, gist, isWhole }: ReportFact, { mayAdvise }: ScreenFormat): number {
  if (isWhole || (kind === 'stack' && gist === undefined)) return Number.POSITIVE_INFINITY;
  if (kind === 'actual' && mayAdvise && fits(english(text).split('\n'), MAX_SENTENCE_HEIGHT))
    return MAX_SENTENCE_HEIGHT;

  return HEIGHTS[kind] ?? DEFAULT_HEIGHT;
}
