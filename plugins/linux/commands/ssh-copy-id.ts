/**
 * ssh-copy-id: adds a public key to `authorized_keys` on another host, which requires a working login method.
 * It does not prompt for the password but assumes it was entered, so that a scenario can fix logins in one step.
 */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { resolvePath } from '../lib/paths.ts';
import { loginWith, parseDestination, SshChannel, SshFailure } from '../ssh/client.ts';
import type { Login } from '../ssh/frames.ts';
import { publicKeysIn } from '../ssh/keys.ts';
import { DEFAULT_IDENTITY_FILES, homeOf, withLogin } from '../ssh/log-in.ts';
import { readSshSettings } from '../ssh/options.ts';

const NAME = '/usr/bin/ssh-copy-id';
const APPEND =
  '[ -d .ssh ] || { mkdir .ssh && chmod 700 .ssh; }; cat >> .ssh/authorized_keys && chmod 600 .ssh/authorized_keys';

export const sshCopyId = command({
  name: 'ssh-copy-id',
  summary: 'Installs a public key on another host for ssh logins',
  usage: 'ssh-copy-id [-fn] [-i FILE] [-p PORT] [-o OPTION] [USER@]HOST',
  startup: { minMs: 100, maxMs: 200 },
  options: { flags: 'fn', values: 'iop' },
  async main(sys, options) {
    const [target] = options.operands;
    if (target === undefined)
      return sys.fail(1, `Usage: ${NAME} [-i [identity_file]] [user@]hostname`);

    const identity = options.value('i');
    const path = findPublicKey(sys, identity);
    if (path === undefined) {
      return sys.fail(1, `\n${NAME}: ERROR: ${describeMissingKey(identity)}`);
    }

    const inform = (text: string) => sys.stderr.write(`${NAME}: INFO: ${text}\n`);
    inform(`Source of key(s) to be installed: "${path}"`);

    const stdin = sys.disk.readText(path);
    const settings = readSshSettings(options, 'p');
    const to = { ...parseDestination(sys, target), ...settings, identities: [] };
    try {
      const channel = await SshChannel.open(sys, to);
      if (!options.has('f')) {
        inform(
          'attempting to log in with the new key(s), to filter out any that are already installed',
        );
        if (await channel.logIn(loginWith(to.user, publicKeysIn(stdin)))) {
          const warning = 'All keys were skipped because they already exist on the remote system.';
          return sys.fail(0, `\n${NAME}: WARNING: ${warning}\n`);
        }
        inform(
          '1 key(s) remain to be installed -- if you are prompted now it is to install the new keys',
        );
      }

      if (options.has('n')) {
        sys.stdout.write(`Would have added the following key(s):\n\n${stdin}`);
        return 0;
      }

      const append = (login: Login) => channel.run({ ...login, command: APPEND, stdin });
      const code = await withLogin(sys, channel, to, append, () => assumePassword(sys));
      if (code === 0) sys.print('\nNumber of key(s) added: 1\n');
      return Math.min(code, 1);
    } catch (error) {
      if (!(error instanceof SshFailure)) throw error;
      return sys.fail(1, `\n${NAME}: ERROR: ${error.message}\n`);
    }
  },
});

/** Without `identity`, takes the newest default key, which usually comes from the last ssh-keygen. */
function findPublicKey(sys: System, identity: string | undefined): string | undefined {
  const { disk } = sys;
  const names =
    identity === undefined
      ? DEFAULT_IDENTITY_FILES.map((name) => `${homeOf(sys)}/.ssh/${name}`)
      : [identity];

  const [newest] = names
    .map((name) => resolvePath(sys.cwd, name.endsWith('.pub') ? name : `${name}.pub`))
    .filter((file) => disk.exists(file))
    .sort((a, b) => disk.stat(b).modifiedMs - disk.stat(a).modifiedMs);
  return newest;
}

function describeMissingKey(identity: string | undefined): string {
  if (identity === undefined) return 'No identities found';
  return `failed to open ID file '${identity}': No such file`;
}

async function assumePassword(sys: System): Promise<string> {
  sys.stderr.write('\n');
  return 'typed';
}
