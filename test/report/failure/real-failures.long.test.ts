/**
 * Deliberately broken scenarios and their exact reports. Each report must say what happened and why,
 * down to the configuration key.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { ProgressBoard } from '../../../core/workers/progress-board.ts';
import { loadProjectSettings } from '../../../features/config/project-settings.ts';
import { runScenario } from '../../../features/run/run.ts';
import { drawFailure } from '../../../report/failure/failure.ts';
import { drawShortEnd, drawShortFailure } from '../../../report/failure/short-failure.ts';
import { fitLines } from '../../../report/text/fit.ts';
import { styleFor } from '../../../report/text/style.ts';
import { useDefaultTiming } from '../../support/timing.ts';

const FOLDER = 'test/fixtures/failures';
const files = readdirSync(FOLDER).filter(
  (name) => name.endsWith('.yaml') && name !== 'cluster.yaml',
);

/** The failure in both forms, without the folder in its places. */
async function drawn(name: string): Promise<{ short: string; whole: string }> {
  const file = `${FOLDER}/${name}`;
  const { scenarios, problems } = await loadScenarios(
    [file],
    (await loadProjectSettings(false)).settings,
  );
  expect(problems).toEqual([]);
  const { result } = await runScenario(scenarios[0]!, {
    seed: 1,
    executor: 'inline',
    perThread: 1,
    windows: 'reach',
    progressMemory: ProgressBoard.forLanes(scenarios[0]!.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
  const replay = `npx quorate run ${name} --seed 1`;
  const local = JSON.parse(JSON.stringify(result).replaceAll(`${FOLDER}/`, '')) as typeof result;
  const failure = { ...local.failure!, replay };
  const style = styleFor(false);
  const readFile = (path: string) => readFileSync(`${FOLDER}/${path}`, 'utf8');
  const short = [
    ...drawShortFailure(local, { style, columns: 80, readFile }),
    ...drawShortEnd({ ...failure, whyCommand: `${replay} --why` }, style),
  ];
  const whole = drawFailure({ ...local, failure }, { style, columns: undefined, readFile });
  const text = (lines: readonly string[]) => `${lines.join('\n').trimEnd()}\n`;
  return { short: text(fitLines(short, 80)), whole: text(whole) };
}

describe('failure explanations', () => {
  for (const file of files) {
    test(file, async () => {
      const { short, whole } = await drawn(file);
      await expect(`${short}\n${whole}`).toMatchFileSnapshot(
        `../../golden/report/failures/${file.replace('.yaml', '.txt')}`,
      );
    });
  }
});

/** Blocks of the page that follow `<!-- failure: name -->`. */
function shownIn(page: string): [string, string][] {
  const blocks = page.matchAll(/<!-- failure: ([\w-]+) -->\n+```text\n([\s\S]*?)```/g);
  return [...blocks].map(([, name = '', text = '']) => [name, text]);
}

test('the docs page about failures matches the real output', async () => {
  useDefaultTiming();
  const shown = shownIn(readFileSync('docs/reading-a-failure.md', 'utf8'));
  expect(shown).toHaveLength(4);
  for (const [name, text] of shown)
    expect(Object.values(await drawn(`${name}.yaml`))).toContain(text);
});
