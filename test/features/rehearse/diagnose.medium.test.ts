/** Which changed setting is named as the cause, if it is scripted which plans fail. */

import { expect, test } from 'vitest';
import { findBreakingSetting, type PlanTest } from '../../../features/rehearse/runs/diagnose.ts';
import { zooCfg } from '../assess/project.ts';
import { planned } from './planned.ts';

test('the first setting that breaks a plan is named, if the plan passes with all others', async () => {
  const keys = ['syncLimit', 'maxClientCnxns', 'snapCount'];
  const { context, changes } = await planned(
    { 'zoo.cfg': zooCfg(['z1', 'z2', 'z3'], keys.map((key) => `${key}=5`).join('\n')) },
    { 'zoo.cfg': zooCfg(['z1', 'z2', 'z3', 'z4'], keys.map((key) => `${key}=9`).join('\n')) },
  );
  const { settings } = changes();
  const restarts = new Set<number>();
  const culprit = async (isBad: (changed: string[]) => boolean, tried = settings) => {
    const fails: PlanTest = async ({ subject }, plan) => {
      const now = subject.target.hosts[0]!.conf['zoo.cfg']!.keys;
      restarts.add(plan.steps.filter(({ down }) => down).length);
      expect(now).toHaveProperty(['server.4']);
      return isBad(keys.filter((key) => now[key] === '9'));
    };
    const passes: PlanTest = async (...words) => !(await fails(...words));
    return (await findBreakingSetting(context, tried, { fails, passes }))?.key;
  };
  for (const key of keys) expect(await culprit((changed) => changed.includes(key))).toBe(key);
  expect(await culprit((changed) => changed.length > 0)).toBeUndefined();
  expect(await culprit(() => true)).toBeUndefined();
  expect(await culprit(() => expect.unreachable(), [])).toBeUndefined();
  expect(Math.min(...restarts)).toBe(3);
});
