/**
 * ssh: runs a command on another host. It reads standard input to the end before it sends the
 * command, so a remote program cannot interact with a local one.
 */

import { hasKeyboardInput } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { parseDestination, SshChannel, SshFailure } from '../ssh/client.ts';
import { withLogin } from '../ssh/log-in.ts';
import { readSshSettings } from '../ssh/options.ts';

export const ssh = command({
  name: 'ssh',
  summary: 'Runs a command on another host',
  usage: 'ssh [-nqTx] [-o OPTION] [-p PORT] [-i KEY] [-l USER] [USER@]HOST COMMAND...',
  startup: { minMs: 50, maxMs: 100 },
  options: { flags: 'nqTx4C', values: 'opil', ordered: true, usageCode: 255 },
  async main(sys, options) {
    const settings = readSshSettings(options, 'p');
    const [target, ...words] = options.operands;
    if (target === undefined) return sys.fail(255, `usage: ${ssh.usage}`);
    const { user, host } = parseDestination(sys, target);
    const isInteractive = hasKeyboardInput(sys) && !options.has('n');
    if (words.length === 0 && isInteractive) throw new NotModelled('interactive session');
    try {
      const to = { user: options.value('l') ?? user, host, ...settings };
      const channel = await SshChannel.open(sys, to);
      const hasInput = !options.has('n') && !isInteractive;
      const stdin = hasInput ? new TextDecoder().decode(await sys.stdin.readAll()) : '';
      const command = words.length > 0 ? words.join(' ') : undefined;
      if (words.length === 0 && !options.has('T')) {
        sys.stderr.write(
          'Pseudo-terminal will not be allocated because stdin is not a terminal.\n',
        );
      }
      const code = await withLogin(sys, channel, to, (login) =>
        channel.run({ ...login, command, stdin }),
      );
      channel.close();
      return code;
    } catch (error) {
      if (!(error instanceof SshFailure)) throw error;
      return options.has('q') ? 255 : sys.fail(255, error.message);
    }
  },
});
