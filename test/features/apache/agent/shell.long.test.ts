/** Commands that overlap in a terminal of a real host, each in a real bash. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EVENT_KIND } from '../../../../core/simulator/host/kinds.ts';
import { Shell } from '../../../../features/apache/agent/shell.ts';
import { updatesVariable } from '../../../../features/apache/agent/shell-state.ts';
import { AgentTerminal } from '../../../../features/apache/agent/terminal.ts';

function openTerminal() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-shell-'));
  const commands: { output: string; end(output: string): void }[] = [];
  const shells: Shell[] = [];
  const terminal = new AgentTerminal('main', (name) => {
    const shell = new Shell({
      terminal: name,
      files: join(directory, `terminal-${shells.length}`),
      hasKeyboard: false,
      beforeEnd() {},
      sendReport(report) {
        if (!('kind' in report) || report.data.stream === 'typed') return;
        const command = commands[Number(report.data.id)]!;
        if (report.kind === EVENT_KIND.lineEnded) command.end(command.output.trimEnd());
        else command.output += report.data.text;
      },
    });
    shells.push(shell);
    return shell;
  });
  onTestFinished(() => {
    for (const shell of shells) shell.close();
    rmSync(directory, { recursive: true });
  });
  const run = (text: string, name = 'main') =>
    new Promise<string>((end) => {
      const id = commands.push({ output: '', end }) - 1;
      const line = { terminal: name, id, text, stdin: null, env: {}, dir: null };
      void terminal.type({ verb: 'type', ...line, isInBranch: true });
    });
  const fifo = join(directory, 'fifo');
  execFileSync('mkfifo', [fifo]);
  return { run, block: `cat ${fifo}`, release: `: >${fifo}` };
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
const onLinux = test.runIf(process.platform === 'linux');

onLinux('a command sees what finished commands have left, while the shell is busy', async () => {
  const { run, block, release } = openTerminal();
  for (const { set } of STATE) await run(set);
  const busy = run(`OWN=1; E=2; ${block}`);
  for (const { show, shown } of STATE) expect(await run(show, 'main#2'), show).toBe(shown);
  for (const { change } of STATE) await run(change, 'main#2');
  expect(await run(`unset IFS; echo $W; ${release}`, 'main#2')).toBe('y');
  await busy;
  const show =
    'echo $OWN $(pwd) $W ${L[-1]} $1 ${-//[^aeu]} ${IFS-none} $(printenv E V; type -t g i)';
  expect(await run(show)).toBe('1 /etc y d b c au none 2 x function alias');
});

onLinux.each([
  ['n=$((n + 1))', 'cannot both update $n'],
  ['n=$RANDOM$RANDOM', undefined],
])('two overlapping `%s` fail with: %s', async (text, error) => {
  const { run, block, release } = openTerminal();
  await run('n=0');
  const both = [run(`${block}; ${text}`), run(`${text}; ${release}`, 'main#2')];
  expect((await Promise.all(both)).join('')).toEqual(error ? expect.stringContaining(error) : '');
});

onLinux('`exit` leaves the shell to the commands that overlap with it', async () => {
  const { run, block, release } = openTerminal();
  await run('V=1');
  await Promise.all([run(`${block}; exit 3`), run(`W=2; ${release}`, 'main#2')]);
  expect(await run('echo $V $W')).toBe('1 2');
});

test('updates are told from plain assignments', () => {
  const updates = ['n=$((n+1))', 'n="$n x"', 'n+=(x)', '((n++))', 'let n=n+1', 'n[1]=x'];
  const others = ['n=$(hostname); echo $n', 'for n in a b; do :; done', 'nn=$n', 'n=$nn'];
  expect([...updates, ...others].filter((text) => updatesVariable(text, 'n'))).toEqual(updates);
});
