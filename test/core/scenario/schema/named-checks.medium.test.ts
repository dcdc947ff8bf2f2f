/** The schema looks into a check of `eventually` that has a name. */

import { expect, test } from 'vitest';
import { packagedValidator } from './validator.ts';

const isValid = (more: object) =>
  packagedValidator('scenario.json')({
    cluster: 'quorate/zookeeper',
    timeline: [{ wait: '1s' }],
    ...more,
  });

test.each([
  [{ znode: '/a' }, { znode: '/a', exsts: true }],
  [{ cluster: 'whole' }, { clutser: 'whole' }],
  [{ not: { znode: '/a' } }, { not: { znod: '/a' } }],
  [{ event: 'zookeeper/established' }, { event: 'zookeeper/establishd' }],
])('a named check %j is valid, and %j is not', (right, wrong) => {
  expect(isValid({ eventually: { name: 'a', ...right } })).toBe(true);
  expect(isValid({ eventually: [{ ...right, as: 'a' }] })).toBe(true);
  expect(isValid({ eventually: { name: 'a', ...wrong } })).toBe(false);
  expect(isValid({ always: { name: 'a', ...right } })).toBe(false);
});
