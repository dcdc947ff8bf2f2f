/** A real server that keeps a set in a file, and a runner for it. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import type { LoadedScenario } from '../../../../core/scenario/scenario-loader.ts';
import { RealTrialRunner } from '../../../../features/explore/real/runner.ts';
import { RunPool } from '../../../../features/run/pool/run-pool.ts';
import { requireNoProblems } from '../../../../features/trials/runner.ts';
import { SecretMask } from '../../../../report/redaction/secret-mask.ts';

/**
 * `forgets` loses everything at a restart. `hides` shows its first value only once it has 20. `rewrites` writes its file anew
 * at each start. `spoils` loses everything at a clean stop that follows a crash.
 */
type Behaviour = 'keeps' | 'forgets' | 'hides' | 'rewrites' | 'spoils';

const SERVER = `const fs = require('node:fs');
const [port, file, behaviour] = process.argv.slice(2);
if (fs.existsSync('lock')) process.exit(1);
fs.writeFileSync(file, '', { flag: behaviour === 'forgets' ? 'w' : 'a' });
if (behaviour === 'rewrites') fs.writeFileSync(file, fs.readFileSync(file));
if (behaviour === 'spoils') {
  const hasCrashed = fs.existsSync(file + '.running');
  fs.writeFileSync(file + '.running', '');
  process.on('SIGTERM', () => {
    fs.rmSync(file + '.running');
    if (hasCrashed) fs.truncateSync(file);
    process.exit();
  });
}
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') fs.appendFileSync(file, url.slice(1) + ' ');
  const values = fs.readFileSync(file, 'utf8').split(' ');
  response.end(values.slice(behaviour === 'hides' && values.length < 20 ? 1 : 0).join(' '));
}).listen(port, '127.0.0.1', () => console.log('listening'));`;

const scenarioText = (behaviour: Behaviour, nemesis: string) => `cluster:
  programs:
    Store:
      command: node store.cjs \${{ port }} \${{ data }}/set ${behaviour}
      http: 80
      states: { up: listening }
      workload:
        model: set
        allow: [stale-reads]
        every: 100ms
        catch-up: 100ms
        operations: { add: { http: "POST /\${{ value }}" }, read: { http: GET / } }
  hosts: { s1: { roles: Store }, c1: {} }
timeline: []
nemesis: ${nemesis}`;

export async function withStore(
  behaviour: Behaviour,
  use: (scenario: LoadedScenario, runner: RealTrialRunner) => Promise<void>,
  nemesis = '{ kinds: kill, faults: 1 }',
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'store-'));
  writeFileSync(join(folder, 'store.cjs'), SERVER);
  const pool = new RunPool(1, 'inline');
  const runner = new RealTrialRunner(pool, relative('.', folder), new SecretMask());

  try {
    const { loaded } = requireNoProblems(
      await runner.read([['a.yaml', scenarioText(behaviour, nemesis)]]),
    );
    await use(loaded[0] as LoadedScenario, runner);
  } finally {
    await pool.close();
    runner.close();
    rmSync(folder, { recursive: true });
  }
}
