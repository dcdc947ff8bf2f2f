/** The project's settings in `shell` and `serve`. */

import { expect, onTestFinished, test } from 'vitest';
import { quorate, start } from '../support/cli.ts';
import { waitForStdout } from '../support/serve.ts';
import { tempProject } from '../support/temp-project.ts';

const CONFIG = 'uptime: 7s\nsoftware: zookeeper=3.10.0\n';
/** The admin server is off by default since ZooKeeper 3.10. */
const ASK_ADMIN = 'curl m1:8080/commands/ruok';

test('`run` repeats the trace of a session that `shell` has saved', async () => {
  const { root, run } = tempProject({ 'quorate.config.yaml': CONFIG });
  const input = `${ASK_ADMIN}\n:wait 1s..2s\n:save s.yaml\n`;
  const { stdout } = await quorate(['shell', 'quorate/zookeeper'], {}, root, input);
  const [, hash] = /^trace (\w{12})/m.exec(stdout)!;
  expect((await run('run s.yaml')).stdout).toMatch(new RegExp(`PASS .* trace ${hash}`));
});

test('`serve` runs the configured release, and says if it is not strict', async () => {
  const { root } = tempProject({
    'quorate.config.yaml': `${CONFIG}strict: false\n`,
    's.yaml': `cluster: quorate/zookeeper\ntimeline: [{ host: m1, run: ${ASK_ADMIN}, exit: 7 }]\n`,
  });
  const started = start(['serve', 's.yaml', '--timeline', 's.yaml', '--json'], {}, root);
  onTestFinished(() => void started.child.kill());
  expect(await waitForStdout(started, /"passed":.*\n/)).toContain('"passed":true,"isStrict":false');
});
