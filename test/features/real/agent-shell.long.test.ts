/** The agent copies the state of one real bash to another, for parallel branches. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { Shell } from '../../../features/real/agent/shell.ts';

function openShell() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-shell-'));
  let output = '';
  let onEnd: (output: string) => void;
  const shell = new Shell({
    terminal: 'main',
    files: join(directory, 'terminal'),
    hasKeyboard: false,
    beforeEnd() {},
    sendReport(report) {
      if (!('kind' in report)) return;
      if (report.kind === EVENT_KIND.lineEnded) onEnd(output.trimEnd());
      else output = report.data.stream === 'typed' ? '' : output + report.data.text;
    },
  });
  onTestFinished(() => {
    shell.close();
    rmSync(directory, { recursive: true });
  });
  const run = (text: string) =>
    new Promise<string>((resolve) => {
      onEnd = resolve;
      shell.type({ verb: 'type', terminal: 'main', id: 1, text, stdin: null, env: {}, dir: null });
    });
  return { shell, run };
}

const STATE = [
  { set: 'cd /usr', change: 'cd /etc', show: 'pwd', shown: '/usr' },
  { set: `V=$'a "b\\nc'; IFS=:`, change: 'V=x; W=y', show: 'echo "$V${W-}"', shown: 'a "b\nc' },
  { set: 'export E=1', change: 'export V', show: 'printenv E V || :', shown: '1' },
  { set: 'L=(a "b c")', change: 'L+=(d)', show: 'echo "${L[-1]}"', shown: 'b c' },
  { set: 'set -- a "b c"', change: 'shift', show: 'echo "$2"', shown: 'b c' },
  { set: 'f() { echo 1; }', change: 'g() { :; }', show: 'type -t g || f', shown: '1' },
  { set: 'alias h="echo 2"', change: 'alias i=:', show: 'type -t i || h', shown: '2' },
  { set: 'set -eu', change: 'set +e -a', show: 'echo ${-//[^aeu]}', shown: 'eu' },
];

// Real hosts exist only on Linux.
test.runIf(process.platform === 'linux')(
  'a snapshot sets up a copy, whose changes are merged back',
  async () => {
    const [original, copy] = [openShell(), openShell()];
    for (const { set } of STATE) await original.run(set);
    const snapshot = (await original.shell.save(1))!;
    await original.run('OWN=1; E=2');
    copy.shell.startAsCopy(snapshot);
    for (const { show, shown } of STATE) expect(await copy.run(show), show).toBe(shown);
    for (const { change } of STATE) await copy.run(change);
    await copy.run('unset IFS');
    await original.shell.merge(copy.shell);
    const show =
      'echo $OWN $(pwd) $W ${L[-1]} $1 ${-//[^aeu]} ${IFS-none} $(printenv E V; type -t g i)';
    expect(await original.run(show)).toBe('1 /etc y d b c au none 2 x function alias');
  },
);
