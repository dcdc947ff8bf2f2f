/** Modifiers shared by several verbs, and the parsing of modifiers that belong together. */

import type { DurationRange } from '../../plugin/values/duration.ts';
import { schemaRef } from '../../plugin/values/json-schema.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import { t } from '../../plugin/values/types.ts';
import { plainText } from '../grammar/value-types.ts';
import type { ValueType } from '../grammar/word.ts';
import type { ExpectedResult, TimeLimit } from '../step-parts.ts';
import { type DefaultStream, readResult } from '../validate/result.ts';
import { entryOf } from '../validate/shape.ts';

export const host = {
  about: 'The host to run the step on. With a list or `all`, the step runs on each host in turn',
  takes: t.selector(),
  example: 'host: [m1, m2]',
};

export const atOnce = {
  about: 'Runs on all hosts in parallel instead of one at a time',
  takes: t.bool(),
  example: 'at once: true',
  default: 'false',
};

export const within = {
  about:
    'How long to wait for the expected result. A range also sets the earliest time at which it may occur',
  takes: t.durationRange({ single: 'zero' }),
  example: 'within: 1s..6s',
};

export const since = {
  about: 'Measures `within` from the end of the named step, or from the start of the named fault',
  takes: t.handle(),
  example: 'since: stop',
  needs: 'within',
};

export function ifPossible(about: string) {
  return { about, takes: t.bool(), example: 'if possible: true', default: 'false' };
}

export const terminal = {
  about: 'A named shell that stays open between steps. The first step that uses it sets its host',
  takes: { ...plainText, kind: 'name', schema: () => schemaRef('name') },
  example: 'terminal: alice',
};

/** Defines the modifier for a command's expected output. A bare string or matcher applies to the `main` stream. */
export function expectOutput(main: DefaultStream, about: string) {
  const takes: ValueType<ExpectedResult> = {
    kind: 'result',
    read: (node, scope) => readResult(node, main, scope),
    schema: () => schemaRef('result'),
  };
  return { about, takes, example: 'expect: active' };
}

const SECOND = 1_000_000;

interface StepWithLimit {
  readonly beside: {
    readonly within: DurationRange | undefined;
    readonly since: string | undefined;
    readonly every?: number | undefined;
  };
  readonly map: MapNode;
}

export function readTimeLimit({ beside, map }: StepWithLimit): TimeLimit | undefined {
  const at = entryOf(map, 'within')?.keyAt;
  if (!beside.within || !at) return undefined;
  return { ...beside.within, every: beside.every ?? SECOND, since: beside.since, at };
}
