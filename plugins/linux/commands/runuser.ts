/** runuser: like su, but only for root. With `-u`, it runs a command without a shell. */

import type { System } from '../../../core/plugin/index.ts';
import { accountOf, loginEnvironment } from '../lib/accounts.ts';
import { rawCommand } from '../lib/command.ts';
import { CommandError } from '../lib/errors.ts';
import { parseOptions } from '../lib/options.ts';
import { execAsChild } from '../lib/relay.ts';
import { runShellAs } from './su.ts';

export const runuser = rawCommand({
  name: 'runuser',
  summary: 'Runs a command as another user, for root',
  usage: 'runuser -u USER [--] COMMAND [ARG]... | [-l] [-c COMMAND] [-s SHELL] [USER]',
  main(sys, args) {
    if (sys.user !== 'root') throw new CommandError('may not be used by non-root users');
    return /^(-u|--user)/.test(args[0] ?? '')
      ? runCommand(sys, args)
      : runShellAs(sys, 'runuser', args);
  },
});

function runCommand(sys: System, args: readonly string[]): Promise<number> {
  const options = parseOptions(args, { values: 'u', long: { user: 'u' } });
  if (options.operands.length === 0) throw new CommandError('no command was specified');

  const name = options.value('u') ?? '';
  const account = accountOf(sys, name);
  const unknown = 'does not exist or the user entry does not contain all the required fields';
  if (!account) throw new CommandError(`user ${name} ${unknown}`);

  const env = new Map([
    ...sys.env,
    ...loginEnvironment(account),
    ['PATH', sys.env.get('PATH') ?? ''],
  ]);
  const how = { env, user: account.name, takesSignals: false };
  return execAsChild(
    sys,
    'runuser',
    options.operands,
    how,
    (word, why) => `failed to execute ${word}: ${why}`,
  );
}
