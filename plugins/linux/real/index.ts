/** Real hosts run this machine's own commands, and a real sshd. */

import type { RealDefinition } from '../../../core/plugin/real.ts';

export default {
  needs: { sshd: 'openssh-server', ssh: 'openssh-client', 'ssh-keygen': 'openssh-client' },
  packages: {
    nc: 'netcat-openbsd',
    curl: 'curl',
    lsof: 'lsof',
    netstat: 'net-tools',
    file: 'file',
    ps: 'procps',
    pgrep: 'procps',
    pkill: 'procps',
    fuser: 'psmisc',
    killall: 'psmisc',
  },
  // They need other users, raw sockets, a keyboard, an init system, or the archives that only a simulated `wget` finds.
  refuses: ['su', 'sudo', 'useradd', 'chown', 'systemctl', 'wget', 'ping', 'less', 'watch'],
  faults: ['kill', 'stop', 'pause', 'power-off', 'partition', 'replace', 'unresolvable'],
  expectations: ['role', 'process', 'count', 'cluster', 'file', 'log', 'event', 'measure'],
  // bash announces background jobs only on a terminal, which the shell of a real host lacks.
  masks: [[/^\[\d+\] \d+$/, '']],
} satisfies RealDefinition;
