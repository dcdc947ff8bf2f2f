/** The search for events with certain fields. */

import { expect, test } from 'vitest';
import type { CheckWorld, Matcher, TraceEvent } from '../../../../core/plugin/index.ts';
import { findEvents, hasFields } from '../../../../plugins/basics/checks/event-fields.ts';

test('each event is tested once, and those of another run anew', () => {
  const tested: unknown[] = [];
  const testAll: CheckWorld['testAll'] = (pairs) =>
    tested.push(pairs) > 0 && pairs.every(([, seen]) => seen === 'a');
  const eventOf = (program: string) => ({ data: { program } }) as unknown as TraceEvent;
  const fields = { program: { kind: 'text', text: 'a' } } as const;
  const usual: { fields: Record<string, Matcher> } = { fields };
  const find = (all: TraceEvent[], options = usual, scope = '') =>
    findEvents(all, options, scope, (event) =>
      hasFields(event, options.fields, { testAll } as CheckWorld),
    ).length;
  const [a, b] = [eventOf('a'), eventOf('b')];
  expect([find([b]), find([b, a]), find([b, a, eventOf('a')]), tested.length]).toEqual([
    0, 1, 2, 3,
  ]);
  expect(find([eventOf('b')])).toBe(0);
  expect(find([a], { fields: { ...fields, code: fields.program } })).toBe(0);
  // Other hosts, and what a placeholder stands for, can change the result.
  const text = ['$', '{{ name }}'].join('');
  const changing = { fields: { program: { kind: 'text', text } } } as const;
  tested.length = 0;
  for (const scope of ['m1', 'm2']) {
    find([b], usual, scope);
    find([b], changing);
  }
  expect(tested).toHaveLength(4);
});
