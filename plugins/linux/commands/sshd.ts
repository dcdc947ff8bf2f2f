/**
 * sshd: lets other hosts run commands and copy files here. A remote command runs in a non-login
 * bash, which does not read /etc/profile: a common reason why a script does not find a program.
 */

import { SystemError } from '../../../core/plugin/index.ts';
import { rawCommand } from '../lib/command.ts';
import { LoginPolicy } from '../ssh/admission.ts';
import { SshServerSession } from '../ssh/server.ts';

const PORT = 22;

export const sshd = rawCommand({
  name: 'sshd',
  summary: 'Serves ssh and scp on port 22',
  usage: 'sshd',
  kind: 'role',
  startup: { minMs: 10, maxMs: 30 },
  main(sys) {
    let admission = new LoginPolicy(sys);
    sys.onSignal('HUP', () => {
      admission = new LoginPolicy(sys);
    });

    for (const port of new Set(admission.ports.length > 0 ? admission.ports : [PORT])) {
      try {
        sys.net.listen(port, (connection) => new SshServerSession(sys, connection, admission));
      } catch (error) {
        if (!(error instanceof SystemError)) throw error;
        sys.stderr.write(
          `error: Bind to port ${port} on 0.0.0.0 failed: Address already in use.\n`,
        );
        return sys.fail(255, 'Cannot bind any address.');
      }
    }

    return sys.forever();
  },
});
