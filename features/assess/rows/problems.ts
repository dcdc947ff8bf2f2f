/** Keeps the sentence of each problem of an outcome together with the facts by which it is compared. */

import { describeHarm, type Harm } from '../../trials/harm.ts';
import type { ProblemFacts, RowOutcome } from '../assessment.ts';

export interface RowProblem extends ProblemFacts {
  readonly text: string;
}

type ProblemFields = Pick<RowOutcome, 'problems' | 'problemFacts'>;

const PHASES = { 'before-fault': 'even before the fault', repair: 'with a repair' };

export function problemFields(problems: readonly RowProblem[]): ProblemFields {
  const problemFacts = Object.fromEntries(problems.map(({ text, ...facts }) => [text, facts]));
  return { problems: Object.keys(problemFacts), ...(problems.length > 0 && { problemFacts }) };
}

export function problemsOf({ problems, problemFacts }: ProblemFields): RowProblem[] {
  return problems.map((text) => ({ kind: 'failure', of: text, ...problemFacts?.[text], text }));
}

export function problemOfHarm(harm: Harm): RowProblem {
  return { kind: harm.kind, of: harm.of, text: describeHarm(harm) };
}

export function inPhase(phase: keyof typeof PHASES, problem: RowProblem): RowProblem {
  return { ...problem, phase, text: `${PHASES[phase]}: ${problem.text}` };
}
