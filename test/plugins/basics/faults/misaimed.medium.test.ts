/** Faults that are aimed at a port or a directory that nothing uses. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const playAfter = (fault: string) =>
  play(
    `cluster: quorate/zookeeper
timeline:
  - { ${fault} }
  - { expect: { cluster: led }, for: 2s }`,
    { strict: true },
  );

test.each([
  ['partition, ports: [3888]', undefined],
  ['partition, ports: [3898]', 'check/misplaced-option'],
  ['delay, by: 1ms, ports: [3888, 3898]', 'check/misplaced-option'],
  ['partition, ports: [3898], if possible: true', undefined],
])('`%s` is doubted by %s', async (fault, rule) => {
  const { failure } = await playAfter(`fault: ${fault}, between: [m1, rest]`);
  expect(failure?.by).toBe(rule);
});

test('a disk fault in a missing directory is invalid input, and no defect in code', async () => {
  const { failure } = await playAfter('fault: disk, is: slow, host: m1, dir: /nowhere');
  expect(failure).toMatchObject({ by: 'machine/no-such-directory', exit: 2 });
});
