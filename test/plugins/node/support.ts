/** Plays Node programs, from the fixtures or from texts. */

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { play } from '../../support/play.ts';

export const FIXTURES = resolve('test/fixtures/node');

type Run = Awaited<ReturnType<typeof play>>;

/** A folder with these files, which the end of the test removes. */
export function project(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-node-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** A scenario in which the program `App` is a role of the hosts `on`, and a command everywhere. */
export function scenarioOf(program: object, timeline: readonly object[], on: string[] = []) {
  const hosts = Object.fromEntries(
    ['m1', 'm2'].map((host) => [host, on.includes(host) ? { roles: 'App' } : {}]),
  );
  return { cluster: { plugins: 'node', hosts, programs: { App: program } }, timeline };
}

export function printed(run: Run, host?: string): string[] {
  const events = run.events('node/printed').filter((event) => (host ?? event.host) === event.host);
  return events.map(({ data }) => `${data.text}`);
}

/** Types `App` on m1, and expects this exit code. */
export async function runScript(script: string, exit: number | 'any' = 0): Promise<Run> {
  const run = await play(scenarioOf({ script }, [{ host: 'm1', run: 'App', exit }]));
  run.expectPassed();
  return run;
}

/** The real Node is right, in its standard output and its exit code. */
export async function expectSameAsNode(name: string): Promise<void> {
  const script = join(FIXTURES, 'same', name);
  const env = { TZ: 'UTC', LANG: 'C' };
  const { exit, stdout } = await new Promise<{ exit: number; stdout: string }>((done) => {
    execFile(process.execPath, [script], { env }, (error, stdout) =>
      done({ exit: Number(error?.code ?? 0), stdout }),
    );
  });
  expect(stdout).not.toBe('');
  const timeline = [{ host: 'm1', run: 'App 2>/dev/null', exit, expect: stdout }];
  (await play(scenarioOf({ script }, timeline))).expectPassed();
}
