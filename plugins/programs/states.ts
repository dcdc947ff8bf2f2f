/** Derives the state and the actions of a program from its output lines, or its state from the answers to polls. */

import {
  type PollAnswer,
  type ProgramPlan,
  type StatePatterns,
  testMatcher,
  UNKNOWN_STATE,
  withoutMiddle,
} from '../../core/plugin/guest.ts';
import type { System } from '../../core/plugin/index.ts';
import { traceOf } from './trace.ts';

const MAX_QUOTED_LENGTH = 1_000;

export function lineReader(
  sys: System,
  program: ProgramPlan,
  onState?: () => void,
): (text: string) => void {
  const { name: role, exclusive = {} } = program;
  const states = program.command?.poll ? {} : (program.states ?? {});

  let current: string | undefined;
  return (text) => {
    const state = stateOf(text, states);
    const action = stateOf(text, exclusive);
    traceOf(sys).observe('printed', { role, text });
    // An action alone must not count as entering the state again.
    if (state !== undefined && (state !== current || state !== action)) sys.state(state);
    if (state !== undefined) onState?.();
    current = state ?? current;
    if (action !== undefined) traceOf(sys).observe('acted', { role, state: action, text });
  };
}

export function answerReader(
  sys: System,
  program: ProgramPlan,
  onState: () => void,
): (answer: PollAnswer) => void {
  const { name: role, states = {} } = program;
  let current = UNKNOWN_STATE;
  return ({ outcome, text }) => {
    const state = (outcome === 'answered' && stateOf(text, states)) || UNKNOWN_STATE;
    if (state === current && state !== UNKNOWN_STATE) return;
    const decisive = text.split('\n').find((line) => stateOf(line, states) === state) ?? text;
    traceOf(sys).observe('polled', { role, outcome, text: quote(decisive) });
    if (state !== current) sys.state(state);
    if (state !== UNKNOWN_STATE) onState();
    current = state;
  };
}

function quote(answer: string): string {
  return withoutMiddle(answer, MAX_QUOTED_LENGTH).replaceAll('\n', ' ');
}

function stateOf(text: string, lines: StatePatterns): string | undefined {
  return Object.keys(lines).find((state) =>
    lines[state]!.some((matcher) => testMatcher(matcher, text)),
  );
}
