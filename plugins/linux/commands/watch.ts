/** watch: repeats a command until Ctrl-C. Each output is printed below the previous one. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { CommandError } from '../lib/errors.ts';
import { ignoreKeyboard } from '../lib/keyboard.ts';
import { duration } from '../lib/numbers.ts';

const MIN_INTERVAL_S = 0.1;
const COLUMNS = 80;

export const watch = command({
  name: 'watch',
  summary: 'Runs a command repeatedly',
  usage: 'watch [-egt] [-n SECONDS] COMMAND [ARG]...',
  options: {
    flags: 'egt',
    numbers: { n: duration((text) => new CommandError(`failed to parse argument: '${text}'`)) },
    long: { errexit: 'e', chgexit: 'g', 'no-title': 't', interval: 'n' },
    ordered: true,
  },
  async main(sys, options) {
    const text = options.operands.join(' ');
    if (text === '') throw new CommandError('no command');

    const seconds = Math.max(MIN_INTERVAL_S, (options.number('n') ?? 2_000) / 1_000);
    const endsAlone = options.has('e', 'g');
    if (!endsAlone) void ignoreKeyboard(sys);

    for (let last: string | undefined; ;) {
      const { output, code } = await run(sys, text);
      if (!options.has('t')) {
        const title = `Every ${seconds.toFixed(1)}s: ${text}`;
        const place = `${sys.host.name}: ${formatTime(sys.clock.wall(), '%c')}`;
        sys.print(`${title.padEnd(COLUMNS - 1 - place.length)} ${place}\n`);
      }

      sys.stdout.write(output);
      if (options.has('e') && code !== 0) return 8;
      if (options.has('g') && last !== undefined && last !== output) return 0;

      last = output;
      await sys.sleep(seconds * 1_000);
    }
  },
});

async function run(sys: System, text: string) {
  const decoder = new TextDecoder();
  let output = '';
  const child = sys.spawnProgram('bash', ['sh', '-c', text], {
    env: sys.env,
    stdin: 'null',
    stdout: { collect: (bytes) => (output += decoder.decode(bytes, { stream: true })) },
    stderr: 'stdout',
  });
  const { code } = await child.exited;
  return { output, code };
}
