/** `quorate compare` simulates the uptime of the real run first, and others before it reports a difference. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { saveOutcome } from '../../../features/compare/saved.ts';
import { play } from '../../support/ways.ts';
import { project } from '../assess/project.ts';

/** The scenario passes only in one minute of the run. A simulation in that minute stands in for the real side. */
function compareInMinute(minute: number, savedUptimeMs?: number, ...flags: string[]) {
  return compareTimeline([onlyInMinute(minute)], minute, savedUptimeMs, flags);
}

const onlyInMinute = (minute: number) => ({ host: 'm1', run: `date +%M | grep -q 0${minute}` });

async function compareTimeline(
  timeline: readonly object[],
  minute: number,
  savedUptimeMs?: number,
  flags: readonly string[] = [],
) {
  const here = project({ 's.yaml': JSON.stringify({ cluster: { hosts: ['m1'] }, timeline }) });
  const scenario = (await loadScenarios([join(here.folder, 's.yaml')])).scenarios[0]!;
  const uptime = { min: minute * 60e6, max: minute * 60e6 };
  const outcome = outcomeOf((await play({ ...scenario, uptime }, 1)).result);
  const saved = { versions: {}, slackMs: 0, simulationMs: 1, outcome };
  saveOutcome(scenario, { ...saved, uptimeMs: savedUptimeMs });
  return here.run('compare', 's.yaml', '--saved', ...flags);
}

test('a result that needs a longer uptime is the same, and the report says so', async () => {
  const { code, stdout } = await compareInMinute(1);
  expect(stdout).toContain("differs at the real run's uptime of 0s, but agrees at 1m10s");
  expect(code).toBe(0);
});

test('a result that no uptime explains differs', async () => {
  const { code, stdout } = await compareInMinute(9);
  expect(stdout).toContain('also differs at 5 longer uptimes');
  expect(code).toBe(1);
});

test('a broken run at a longer uptime does not agree with a real failure of the same step', async () => {
  const breaks = [{ let: { x: 'm1' } }, { host: 'm1', write: `/\${{ x.host }}`, from: 'conf' }];
  const { code, stdout } = await compareTimeline([onlyInMinute(1), ...breaks], 1);
  expect(stdout).toContain('also differs at 5 longer uptimes');
  expect(code).toBe(1);
});

test.each([
  [9, 540_000],
  [0, undefined],
])('an outcome saved in minute %d keeps its own uptime', async (minute, uptimeMs) => {
  const { stdout } = await compareInMinute(minute, uptimeMs, '--uptime', '20m', '--json');
  const [comparison] = JSON.parse(stdout);
  expect(comparison.verdict).toBe('same');
  expect(comparison.otherUptimes).toBeFalsy();
});
