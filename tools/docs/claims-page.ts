/**
 * docs/course/claims.md: what the textbook claims and what is true (docs/course/claims.yaml), with the steps that
 * show it (`shows:`) or deviate from the book (`differs:`).
 */

import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Step } from '../../core/scenario/model.ts';
import { filledIn, table } from './markdown.ts';
import { scenarios } from './scenarios.ts';

interface Claim {
  /** What the book says. */
  readonly says: string;
  /** What the real software does. */
  readonly so: string;
  /** Why no step shows it. */
  readonly unplayed?: string;
}

/** A scenario step that demonstrates a claim. */
export interface Showing {
  readonly row: string;
  readonly file: string;
  readonly line: number;
}

export async function claimsPage(): Promise<string> {
  const shown = await showings();
  return filledIn('docs/course/claims.md', { lab: rows('A', shown), theory: rows('B', shown) });
}

/** The claims by id, in the order of the book. */
export function claims(): Readonly<Record<string, Claim>> {
  return parse(readFileSync('docs/course/claims.yaml', 'utf8')) as Readonly<Record<string, Claim>>;
}

/** Finds the steps that refer to a claim. */
export async function showings(): Promise<Showing[]> {
  const found = scenarios.flatMap(({ file, timeline }) =>
    allSteps(timeline).flatMap(({ at, shows, differs }): Showing[] => {
      const rows = differs === undefined ? shows : [...shows, differs.split(' - ')[0] ?? ''];
      return rows.map((row) => ({ row, file, line: at.line }));
    }),
  );
  // A matrix expands one file into many scenarios with the same steps.
  const seen = new Map(
    found.map((showing) => [`${showing.row} ${showing.file} ${showing.line}`, showing]),
  );
  return [...seen.values()];
}

function rows(chapter: string, shown: readonly Showing[]): string {
  const own = Object.entries(claims()).filter(([row]) => row.startsWith(chapter));
  const cells = own.map(([row, { says, so, unplayed }]) => {
    const steps = shown.filter((showing) => showing.row === row);
    const places = new Set(
      steps.map(({ file, line }) => `[${file.slice(9)}:${line}](../../${file}#L${line})`),
    );
    return [row, says, so, unplayed ?? [...places].join('<br>')];
  });
  return table(['Row', 'The book says', 'What is true', 'Step'], cells);
}

function allSteps(steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => {
    const inner = step.verb === 'steps' || step.verb === 'parallel' ? allSteps(step.steps) : [];
    return [step, ...inner];
  });
}
