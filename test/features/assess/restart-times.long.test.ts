/** `--against` gives the new runs the restart times that the stored report's runs had. */

import { expect, test } from 'vitest';
import { useDefaultTiming } from '../../support/timing.ts';
import { project } from './project.ts';

useDefaultTiming();

test('a report from before the default restart times is compared without them', async () => {
  const here = project({ 'cluster.yaml': 'extends: quorate/zookeeper' });
  const assess = (...flags: string[]) =>
    here.assess('cluster.yaml', '--only', 'killed', '--no-advice', ...flags);

  const current = await assess();
  const old = { ...current, hasDefaultRestartTimes: undefined, waitMs: 1_200_000 };
  here.write('current.json', JSON.stringify(current));
  here.write('old.json', JSON.stringify(old));

  expect((await assess('--against', 'current.json')).waitMs).toBe(1_208_000);
  expect((await assess('--against', 'old.json')).waitMs).toBe(1_200_000);
});
