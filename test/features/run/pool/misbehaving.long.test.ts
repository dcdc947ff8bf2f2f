/**
 * Programs that loop, flood, leak, throw or use real timers: each ends its run with a clear
 * message and exit code 3, and the next scenario still runs.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';
import { lineOf, scenarioWith } from '../../../support/plugin-bugs.ts';

const PASSES = 'test/fixtures/scenarios/passes.yaml';
const ENVIRONMENT = { QUORATE_WATCHDOG_SECONDS: '2', QUORATE_MEMORY_MB: '64' };

const PROGRAMS: Record<string, { kind: string; message: RegExp; environment?: object }> = {
  loops: {
    kind: 'executor/did-not-return',
    message: /^spin .*on m2 did not return from event \d+ within 2 s$/,
  },
  'chases-promises': {
    kind: 'executor/did-not-return',
    message: /^chase .*on m2 did not return from event \d+ within 2 s$/,
  },
  floods: {
    kind: 'kernel/livelock',
    message: /^flood .*on m2 prevents virtual time from advancing: \d+ events at 0\.\d+ s$/,
  },
  // The memory can also run out between two events of m2.
  leaks: {
    kind: 'executor/thread-died',
    message: /^the thread for (m2.*|the run) died: .*memory limit/,
    // On a busy machine, the last garbage collections take longer than the watchdog allows.
    environment: { QUORATE_WATCHDOG_SECONDS: '600' },
  },
  babbles: {
    kind: 'kernel/too-long',
    message: /^the run reached the limit of 5 s of virtual time$/,
  },
  throws: { kind: 'machine/program-threw', message: /^stumble .*on m2 threw TypeError: / },
  foreign: {
    kind: 'kernel/foreign-wake',
    message: /^wander .*on m2 waited for something other than a `sys`/,
  },
  chances: { kind: 'machine/trapped', message: /^gamble .*on m2 used Math\.random\(\)/ },
};

describe.each(['threads', 'inline'])('%s', (executor) => {
  test.each(Object.keys(PROGRAMS))('a program that %s gets a clear report', async (program) => {
    const file = `test/fixtures/scenarios/${program}.yaml`;
    const parameters = ['run', file, PASSES, '--executor', executor, '--reporter', 'json'];
    const { code, stdout } = await quorate(parameters, {
      ...ENVIRONMENT,
      ...PROGRAMS[program]!.environment,
    });
    const { scenarios } = JSON.parse(stdout);
    expect(scenarios[0].failure).toMatchObject({
      kind: PROGRAMS[program]!.kind,
      message: expect.stringMatching(PROGRAMS[program]!.message),
      exit: 3,
    });
    expect(scenarios[0].steps[0]).toMatchObject({ title: 'run: echo before', passed: true });
    expect(scenarios[1]).toMatchObject({ file: PASSES, passed: true });
    expect(code).toBe(3);
  });
});

/** Hosts run built-in commands in threads that earlier runs of the command have used. */
test.each([
  ['never ends', `echo ${'a'.repeat(60)} | grep -E '(a+)+b'`, 'executor/did-not-return', '2'],
  ['eats memory', 'seq 1 1000000 | sed p | sed p | sort', 'executor/thread-died', '600'],
])(
  'a command that %s loses its threads, and new threads run the next scenario',
  async (_, run, kind, watchdogSeconds) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    const files = ['cat /dev/null', run, 'echo after'].map((command, at) => {
      const file = join(folder, `${at}.yaml`);
      writeFileSync(
        file,
        `cluster: { hosts: [m1, m2] }\ntimeline: [{ host: m2, run: ${JSON.stringify(command)} }]\n`,
      );
      return file;
    });
    const parameters = ['run', ...files, '-j', '1', '--reporter', 'json'];
    const environment = { ...ENVIRONMENT, QUORATE_WATCHDOG_SECONDS: watchdogSeconds };
    const { stdout } = await quorate(parameters, environment);
    const { scenarios } = JSON.parse(stdout);
    expect(scenarios).toMatchObject([{ passed: true }, { failure: { kind } }, { passed: true }]);
    rmSync(folder, { recursive: true });
  },
);

test.each([
  ['check', 'inline', 'the check `open` of the plugin `desk` did not return within 1 s'],
  ['invariant', 'inline', 'the invariant `polite` of the plugin `desk` did not return within 1 s'],
  ['measure', 'inline', 'the metric `questions` of the plugin `desk` did not return within 1 s'],
  ['view', 'threads', 'a view of Desk (pid'],
])(
  'an endless loop in a %s ends the run, and names its line (%s)',
  async (place, executor, message) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'endless.yaml');
    writeFileSync(file, JSON.stringify(scenarioWith(`endless ${place}`)));
    const parameters = ['run', file, '--executor', executor, '-v'];
    const { code, stdout } = await quorate(parameters, { QUORATE_WATCHDOG_SECONDS: '1' });
    expect(stdout).toContain(message);
    expect(stdout).toContain(lineOf(place));
    expect(code).toBe(3);
  },
);

test('an aborted run shows the step that was running', async () => {
  const file = 'test/fixtures/scenarios/loops.yaml';
  const { stdout } = await quorate(['run', file], ENVIRONMENT);
  expect(stdout).toContain('> 6 |   - { host: m2, run: spin }');
  expect(stdout).toContain('root@m1:~# echo before');
});
