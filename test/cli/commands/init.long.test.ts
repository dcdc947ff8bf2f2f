/** The template of `quorate init --plugin`. */

import { expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';
import { useDefaultTiming } from '../../support/timing.ts';

useDefaultTiming();

test('the scenarios of a new plugin pass with every executor', async () => {
  const flags = ['--verify-determinism', '--reporter', 'json'];
  const { code, stdout } = await quorate(['run', 'templates/plugin', ...flags]);
  const { scenarios } = JSON.parse(stdout);
  expect({ code, played: scenarios.length }).toEqual({ code: 0, played: 2 });
  const all = scenarios as { readonly determinism: { readonly same: boolean } }[];
  expect(all.every(({ determinism }) => determinism.same)).toBe(true);
});

test.each([
  ['assess', '--only', 'loses power'],
  ['explore', '--no-opening', '--runs', '2'],
])('`quorate %s` passes with a new plugin', async (command, ...flags) => {
  const words = [command, 'templates/plugin/scenarios/cluster.yaml', ...flags, '-j', '1'];
  const { code, stdout } = await quorate([...words, '--reporter', 'json']);
  expect([code, JSON.parse(stdout).passed]).toEqual([0, true]);
});
