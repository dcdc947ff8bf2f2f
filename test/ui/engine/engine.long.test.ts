/**
 * The engine in a worker of Chromium: it yields the same traces as Node, and runs a lab. Runs a sample
 * of the scenarios; with `EVERY_SCENARIO=1`, all of them.
 */

import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { globSync } from 'tinyglobby';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import type { Engine, LabEvent } from '../../../ui/engine/protocol.ts';
import { play as playSource } from '../../support/play.ts';
import { DESK, scenarioWith, THROWING } from '../../support/plugin-bugs.ts';
import { play } from '../../support/ways.ts';
import { type Browser, NO_BROWSER, openWithEngine, startBrowser } from '../browser.ts';

/** Plugins of a user that import the public clients. */
const CLIENTS = 'examples/clients/*-failover.yaml';
/** A fault that selects its call by the function of a user's plugin. */
const CALLER = 'test/fixtures/claim/lost-claim.yaml';

const WITH_BUGS = 'test/fixtures/plugin-bugs/cluster.yaml';

/** Glob -> N: every Nth of its files is run. */
const EVERY: Readonly<Record<string, number>> = process.env.EVERY_SCENARIO
  ? { '*': 1, [CLIENTS]: 1 }
  : {
      'custom-role': 2,
      'zk-*': 22,
      recipes: 10,
      troubles: 40,
      'ha-hdfs': 40,
      hbase: 20,
      'yarn-ha': 16,
      [CLIENTS]: 1,
      [CALLER]: 1,
    };

/** For all scenarios in one test, on a slow machine. */
const ALL_TAKE_MS = 600_000;

/** Runs in the browser. */
declare const engine: Engine;

let browser: Browser;
let page: Page;
beforeAll(async () => {
  if (NO_BROWSER) return;
  browser = await startBrowser();
  const { registries } = await loadScenarios([
    'clusters/custom-role',
    'examples/clients',
    CALLER,
    WITH_BUGS,
  ]);
  page = await openWithEngine(browser, collectUserPlugins(registries.keys(), '.'));
});
afterAll(() => browser?.close());

describe.skipIf(NO_BROWSER)(`the engine${NO_BROWSER}`, () => {
  test.each(Object.entries(EVERY))(
    '%s: traces (1 in %i) are those of Node',
    async (folder, nth) => {
      const files = globSync(
        folder.endsWith('.yaml') ? folder : `clusters/${folder}/**/*.yaml`,
      ).sort();
      const all = files.filter((file) => /^timeline:/m.test(readFileSync(file, 'utf8')));
      const { scenarios, sources } = await loadScenarios(
        all.filter((_, at) => at % nth === nth - 1),
      );
      const expected: Record<string, string> = {};
      for (const scenario of scenarios) {
        const { result } = await play(scenario, scenario.seed);
        expected[`${scenario.file}: ${scenario.name}`] = result.traceHash;
      }
      expect(scenarios).not.toEqual([]);
      const found = await page.evaluate(
        async ([files, played]) => {
          const { scenarios } = await engine.open(files);
          const hashes: Record<string, string> = {};
          for (const { index, file, isCluster } of scenarios) {
            if (isCluster || !played.includes(file)) continue;
            const { run, result } = await engine.run({ scenario: index });
            await engine.forget(run);
            hashes[`${file}: ${result.name}`] = result.traceHash;
          }
          return hashes;
        },
        [Object.fromEntries(sources), scenarios.map(({ file }) => file)] as const,
      );
      expect(found).toEqual(expected);
    },
    ALL_TAKE_MS,
  );

  test("a bug in a plugin's callback ends the run as under Node", async () => {
    const bugs = [...THROWING, 'refusal', 'nothing'];
    for (const bug of bugs) {
      const scenario = scenarioWith(bug, `./${DESK}`);
      const { result } = await playSource(scenario, { strict: true });
      const found = await page.evaluate(async (text) => {
        await engine.open({ 'bug.yaml': text });
        return (await engine.run({ scenario: 0 })).result;
      }, JSON.stringify(scenario));
      expect([found.failure?.message, found.traceHash]).toEqual([
        result.failure?.message,
        result.traceHash,
      ]);
    }
  });

  test('a lab accepts commands, undoes a line, and interrupts an endless wait', async () => {
    const path = 'clusters/zk-ensemble/cluster.yaml';
    const news = await page.evaluate(
      async ([path, text]) => {
        const { scenarios } = await engine.open({ [path]: text });
        const heard: LabEvent[] = [];
        // Set by the script of comlink.
        const { proxy } = (globalThis as unknown as { Comlink: { proxy<T>(value: T): T } }).Comlink;
        const tell = proxy((event: LabEvent) => void heard.push(event));
        const lab = await engine.openLab({ scenario: scenarios[0]!.index }, tell);
        await lab.chart();
        await lab.type('m1', 'echo hello from $(hostname)');
        await lab.type('m1', ':kill QuorumPeerMain');
        await lab.undo();
        const endless = lab.type('m2', 'sleep infinity');
        await lab.interrupt('m2');
        await endless;
        await lab.type('m3', ':roles');
        await lab.close();
        return heard;
      },
      [path, readFileSync(path, 'utf8')] as const,
    );
    const screen = news
      .flatMap((event) =>
        event.kind === 'screen' ? [event.text] : event.kind === 'said' ? [english(event.line)] : [],
      )
      .join('');
    expect(screen).toContain('hello from m1\n');
    expect(screen).toContain('undone');
    // All three run again.
    expect(screen.match(/QuorumPeerMain (leader|follower)/g)).toHaveLength(3);
  });
});
