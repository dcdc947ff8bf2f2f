/** The plugins in the guide for plugin authors behave as the guide says. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { play } from '../../support/play.ts';
import { GUIDES, snippetsOf } from './guides.ts';

test.each(GUIDES)('the guide %s contains code snippets', (guide) => {
  expect(snippetsOf(guide).length).toBeGreaterThan(2);
});

describe('plugins from the guide', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-guide-'));
    for (const { text } of GUIDES.flatMap(snippetsOf)) {
      const name = /^ {2}name: '(\w+)'/m.exec(text)?.[1];
      if (name) writeFileSync(join(folder, `${name}.ts`), text);
    }
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test("the guide's plugins behave as described", async () => {
    const hosts = {
      m1: { roles: ['QuorumPeerMain', 'Store', 'Printer'] },
      m2: { roles: ['QuorumPeerMain', 'Counter', 'Printer'] },
      m3: { roles: ['QuorumPeerMain', 'QueueServer'] },
    };
    const own = ['greeter', 'store', 'queue', 'counter', 'printer'];
    const plugins = ['zookeeper', ...own.map((name) => `./${name}.ts`)];
    const timeline = [
      { host: 'm1', run: 'greet Ada', expect: 'Hello, Ada.' },
      { host: 'm3', run: 'greet', expect: { exit: 2, stderr: 'usage: greet NAME' } },
      { host: 'm1', run: 'q m3 push a; q m2 push b', exit: 1, expect: { stdout: 'ok' } },
      { host: 'm2', run: 'q m3 pop; q m3 pop', expect: 'a\nthe queue is empty' },
      { expect: { 'counter/count': 'at least 2', on: 'm2' }, within: '5s' },
      { host: 'm1', run: 'pkill -HUP -f Store' },
      { expect: { event: 'store/reloaded' }, within: '1s' },
      { host: 'm1', run: 'pkill -f Store' },
      { expect: { process: 'Store', host: 'm1', is: 'gone' }, within: '3s' },
      { expect: { event: 'process/exited', program: 'Store', code: 0 } },
      { expect: { count: 'printing Printer', is: 1 }, within: '5s' },
      { expect: { event: 'printer/printed', page: 3 }, within: '5s' },
    ];
    (await play({ cluster: { hosts, plugins }, timeline }, { folder })).expectPassed();
  });

  test("the guide's plugin has the bug in the sequence diagram, and the fix works", async () => {
    const guide = readFileSync(GUIDES[0]!, 'utf8');
    const scenario = parse(/^```yaml mirror.yaml\n([\s\S]*?)^```/m.exec(guide)![1]!);
    const broken = await play(scenario, { folder });
    expect(broken.result.passed).toBe(false);
    expect(broken.calls({ failed: true }).at(-1)?.error).toMatch(/^expected entry 1,/);
    const [fix] = /^next = .*/m.exec(guide)!;
    const source = readFileSync(join(folder, 'mirror.ts'), 'utf8');
    writeFileSync(join(folder, 'mended.ts'), source.replace('} catch {', `} catch { ${fix}`));
    scenario.cluster.plugins = ['./mended.ts'];
    (await play(scenario, { folder })).expectPassed();
  });

  test("the guide's metric counts events during a fault and outside it", async () => {
    const guide = readFileSync(GUIDES[0]!, 'utf8');
    const scenario = parse(/^```yaml ticker.yaml\n([\s\S]*?)^```/m.exec(guide)![1]!);
    (await play(scenario, { folder })).expectPassed();
  });

  test("the guide's HTTP and RPC workload detects data that a server loses", async () => {
    const hosts = { m1: { roles: 'NoteServer' }, m2: { roles: 'NoteServer' }, m3: {} };
    const run = await play(
      {
        cluster: { hosts, plugins: ['./notes.ts', './writers.ts'] },
        workloads: { writer: { workload: 'writers/add', host: 'm3' } },
        timeline: [
          { wait: '1s' },
          { host: 'm1', run: 'touch /etc/standby; note hi', expect: 'hi' },
          { wait: '1s' },
        ],
        eventually: [{ measure: 'writer.lost', is: 'at least 1' }],
      },
      { folder },
    );
    run.expectPassed();
  });

  test("the guide's invariant catches the broken counter", async () => {
    const cluster = { hosts: { m1: { roles: 'Counter' } }, plugins: ['./counter.ts'] };
    const timeline = [{ fault: 'counter/skip', for: '5s' }, { wait: '6s' }];
    (await play({ cluster, timeline }, { folder })).expectFailed('counter/no-gaps');
  });
});
