/**
 * ssh: runs a command on another host. It reads standard input to the end before it sends the
 * command, so a remote program cannot interact with a local one.
 */

import type { System } from '../../../core/plugin/index.ts';
import { hasKeyboardInput, reportSimplification } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import type { Options } from '../lib/options.ts';
import { parseDestination, SshChannel, SshFailure } from '../ssh/client.ts';
import { encodeInput } from '../ssh/frames.ts';
import { withLogin } from '../ssh/log-in.ts';
import { readSshSettings } from '../ssh/options.ts';

const NO_TERMINAL = 'Pseudo-terminal will not be allocated because stdin is not a terminal.\n';

export const ssh = command({
  name: 'ssh',
  summary: 'Runs a command on another host',
  usage: 'ssh [-nqtTx] [-o OPTION] [-p PORT] [-i KEY] [-l USER] [USER@]HOST COMMAND...',
  startup: { minMs: 50, maxMs: 100 },
  options: { flags: 'nqtTx4C', values: 'opil', ordered: true, usageCode: 255 },
  async main(sys, options) {
    const settings = readSshSettings(options, 'p');
    const [target, ...words] = options.operands;
    if (target === undefined) return sys.fail(255, `usage: ${ssh.usage}`);

    const { user, host } = parseDestination(sys, target);
    const isInteractive = hasKeyboardInput(sys) && !options.has('n');
    if (words.length === 0 && isInteractive) throw new NotModelled('interactive session');

    const hasTerminal = wantsTerminal(sys, options, isInteractive);
    try {
      const to = { user: options.value('l') ?? user, host, ...settings };
      const channel = await SshChannel.open(sys, to);
      const hasInput = !options.has('n') && !isInteractive;
      const input = hasInput ? await sys.stdin.readAll() : new Uint8Array();
      // A terminal would echo the input, and never pass on its end.
      if (hasTerminal && input.length > 0) throw new NotModelled('option -tt with input');

      const command = words.length > 0 ? words.join(' ') : undefined;
      if (words.length === 0 && !options.has('T')) {
        sys.stderr.write(NO_TERMINAL);
      }

      const code = await withLogin(sys, channel, to, (login) =>
        channel.run({ ...login, command, ...encodeInput(input) }, hasTerminal),
      );
      channel.close();
      // The shell of `ssh HOST bash` or `ssh -t HOST sudo -i` would take the next lines, which must not run here.
      if (isInteractive && channel.wantedCommands) throw new NotModelled('interactive session');

      if (hasTerminal && !options.has('q')) sys.stderr.write(`Connection to ${host} closed.\n`);
      return code;
    } catch (error) {
      if (!(error instanceof SshFailure)) throw error;
      return options.has('q') ? 255 : sys.fail(255, error.message);
    }
  },
});

/** `-t` gets a terminal only if ssh itself has one, and `-tt` always. */
function wantsTerminal(sys: System, options: Options, isInteractive: boolean): boolean {
  if (options.all('o').some((option) => /^requesttty[=\s]+(yes|force)/i.test(option)))
    reportSimplification(sys, 'ssh -o RequestTTY');
  if (!options.has('t') || options.has('T')) return false;

  const ownWords = sys.argv.slice(1, -options.operands.length);
  const letters = ownWords.filter((word) => /^-[nqtx4C]+$/.test(word)).join('');
  const isForced = /t.*t/.test(letters);
  if (isForced || isInteractive) return true;

  if (options.operands.length > 1 && !options.has('q')) sys.stderr.write(NO_TERMINAL);
  return false;
}
