/** The search for events with certain fields. */

import { expect, test } from 'vitest';
import type { CheckWorld, Matcher, TraceEvent } from '../../../../core/plugin/index.ts';
import { narrowByFields } from '../../../../plugins/linux/expectations/event-fields.ts';

test('each event is tested once, and those of another run anew', () => {
  const tested: unknown[] = [];
  const testAll: CheckWorld['testAll'] = (pairs) =>
    tested.push(pairs) > 0 && pairs.every(([, seen]) => seen === 'a');
  const eventOf = (program: string) => ({ data: { program } }) as unknown as TraceEvent;
  const fields = { program: { kind: 'text', text: 'a' } } as const;
  const find = (all: TraceEvent[], own: Record<string, Matcher> = fields) =>
    narrowByFields(all, own, { testAll } as CheckWorld).length;
  const [a, b] = [eventOf('a'), eventOf('b')];
  expect([find([b]), find([b, a]), find([b, a, eventOf('a')]), tested.length]).toEqual([
    0, 1, 2, 3,
  ]);
  expect(find([eventOf('b')])).toBe(0);
  expect(find([a], { ...fields, code: fields.program })).toBe(0);
  // What a placeholder stands for can change.
  expect(find([b], { program: { kind: 'text', text: ['$', '{{ name }}'].join('') } })).toBe(1);
});
