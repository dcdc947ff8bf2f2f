/** `script-cases.json` records what the scripts of Apache HBase 2.5.13 did in the sandbox. Ours must do the same. */

import { describe, expect, test } from 'vitest';
import { NO_SANDBOX, runLaunchers } from '../../support/launchers.ts';
import { play } from '../../support/play.ts';
import CASES from './script-cases.json' with { type: 'json' };
import { caseScript, observationOf, SANDBOX, START_DAEMONS } from './script-host.ts';

const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];

for (const { exit, output, daemons, ...commands } of CASES) {
  describe(Object.values(commands).join('; '), () => {
    const run = caseScript(commands);

    test('simulated', async () => {
      const timeline = [{ host: 'm1', run: 'bash', stdin: run }];
      const played = await play(
        { cluster: { hosts: { m1: { roles } } }, timeline },
        { executor: 'inline' },
      );
      const screen = played
        .expectPassed()
        .steps.at(-1)!
        .commands.flatMap((one) => one.output);
      const printed = screen.map(({ stream, text }) => (stream === 'stdout' ? text : '')).join('');
      expect(observationOf(printed)).toEqual({ exit, output, daemons });
    });

    test.skipIf(NO_SANDBOX)('launcher', () => {
      const { stdout } = runLaunchers(SANDBOX, START_DAEMONS + run);
      expect(observationOf(stdout)).toEqual({ exit, output, daemons });
    });
  });
}
