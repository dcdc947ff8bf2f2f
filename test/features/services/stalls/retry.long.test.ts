/** A real stall, from the command line. The member stops Quorate's process in its first run only. */

import { expect, test } from 'vitest';
import { start } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { UNISOLATED } from '../support.ts';

const STALL_ONCE = `[ -e stalled ] && exit; touch stalled
quorate=$(cut -d ' ' -f 4 /proc/$PPID/stat); kill -STOP $quorate; sleep 3; kill -CONT $quorate`;

function stallingProject() {
  const programs = {
    Member: { command: 'echo is up; exec sleep 600', states: { up: 'is up' } },
    Stall: { command: STALL_ONCE },
  };
  const scenario = {
    cluster: { ...UNISOLATED, plugins: [], programs, hosts: { s1: { roles: 'Member' } } },
    timeline: [{ host: 's1', run: 'Stall & sleep 0.5; wait $!', expect: { took: 'at most 2s' } }],
  };
  return tempProject({ 'test.yaml': JSON.stringify(scenario) });
}

const RUN = ['run', 'test.yaml', '--allow-commands'];

test('without retries, the verdict is UNKNOWN, and names the check, the stall and the remedy', async () => {
  const { root, write } = stallingProject();
  write('quorate.config.yaml', 'retryStalled: 0');

  const { code, stdout } = await start(RUN, {}, root).ended;
  expect(code).toBe(1);
  expect(stdout).toMatch(/UNKNOWN.*Stall.*this machine stalled for .*--retry-stalled N/s);
});

test('the run is repeated, and the logs of both attempts are kept', async () => {
  const { root, read } = stallingProject();
  const { code, stdout } = await start([...RUN, '--keep-logs', 'logs'], {}, root).ended;
  expect(code, stdout).toBe(0);
  expect(stdout).toMatch(/attempt 1 of .* `logs\/test`/);
  expect(read('logs/test/README.md')).toContain('inconclusive');
});
