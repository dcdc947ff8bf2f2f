/** A change of a built-in object is noticed, however the code spells it. */

import { expect, test } from 'vitest';
import { GlobalSnapshot } from '../../../core/workers/global-snapshot.ts';

test.each([
  ['Math', 'round', Math.ceil],
  ['URL', 'greeting', 'hello'],
  ['Error', 'stackTraceLimit', 123],
  ['TextEncoder', 'shared', {}],
])('%s.%s', (name, key, value) => {
  const holder = Reflect.get(globalThis, name);
  const original = Reflect.getOwnPropertyDescriptor(holder, key);
  const snapshot = new GlobalSnapshot();
  const hasChanged = (word = name) => snapshot.mayHaveChanged(new Set([word, 'other']));

  holder[key] = value;
  const whileChanged = [hasChanged(), hasChanged('JSON')];
  if (original) Reflect.defineProperty(holder, key, original);
  else delete holder[key];

  expect([...whileChanged, hasChanged()]).toEqual([true, false, false]);
});
