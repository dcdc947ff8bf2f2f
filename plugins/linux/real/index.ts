/** Linux support for runs against real software: hosts use this machine's commands and a real sshd. */

import type { RealDefinition } from '../../../core/plugin/real.ts';

const AT_A_CALL = { whyNot: 'the single calls on a real connection cannot be seen' };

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
  // These commands need other users, raw sockets, or a terminal.
  refuses: ['su', 'useradd', 'chown', 'ping', 'less', 'watch', 'quorate-cut-power'],
  accepts: {
    systemctl: {
      flags: ['--now', '--quiet', '-q', '--no-pager', '--full', '-l', '--no-wall', '-i'],
      subcommands: [
        ...['start', 'stop', 'restart', 'reload', 'enable', 'disable', 'is-active', 'is-enabled'],
        ...['daemon-reload', 'reboot', 'poweroff', 'halt'],
      ],
    },
    sudo: {
      options: ['-u'],
      flags: ['-E', '-H', '-n'],
      lacks({ args, operands }) {
        const options = args.slice(0, args.length - operands.length);
        const user = options.find((word) => !word.startsWith('-') && word !== 'root');
        return user && `the command \`sudo -u ${user}\``;
      },
    },
  },
  faults: {
    kill: { how: 'SIGKILL' },
    stop: { how: 'SIGTERM, and SIGKILL after its `timeout`' },
    restart: { how: '`stop`, then the start command' },
    pause: { how: 'SIGSTOP and SIGCONT' },
    'power-off': {
      how: 'ends the network and all processes at once, and an isolated disk loses unsynced data',
    },
    reboot: { how: 'SIGTERM to one system after another, then the host loses power' },
    partition: { how: 'the firewall of the receiver drops the packets' },
    loss: { how: 'the firewall of the receiver drops packets at random' },
    delay: { whyNot: 'it needs the kernel module `sch_netem`, which only root can load' },
    disk: { how: 'a file system in memory shrinks to its use and `free`', only: { is: ['full'] } },
    clock: { whyNot: 'all hosts have the wall clock of this machine' },
    replace: { how: 'the host loses power and gets a new address' },
    unresolvable: { how: 'the name leaves `/etc/hosts`' },
    'fail-call': AT_A_CALL,
    'hold-call': AT_A_CALL,
    'lose-answer': AT_A_CALL,
  },
  expectations: {
    role: { how: 'states are read from logs' },
    process: { how: 'reads `/proc`' },
    count: { how: 'states are read from logs' },
    cluster: {
      how: 'states and members are read from logs, which in Hadoop 2 show a dead DataNode up to five minutes late; for `serving` and `redundant`, Java agents answer inside the NameNodes of Hadoop 3 and the ResourceManager',
      only: { cluster: ['led', 'whole', 'serving', 'redundant'] },
    },
    file: { how: 'reads the file on its host', only: { synced: [false] } },
    log: { how: 'reads the real log' },
    event: { how: 'has the events of hosts, daemons and workloads, and those below' },
    measure: { how: 'has those of workloads, and those of plugins that need only these events' },
  },
  // Masks background job notices: bash prints them only on a terminal, which shells in real runs do not have.
  masks: [
    // Only an interactive bash reports its background jobs.
    [/^\[\d+\] \d+$/, ''],
    [/^\[\d+\][+-]? +(Done|Exit \d+) .*/, ''],
    // Without a terminal, bash adds the pid and the command.
    [/^bash: +\d+ Killed .*/, 'Killed'],
    // JDK 25 warns when a library lists all time zones, and has no option against it.
    [/^WARNING: Use of the three-letter time zone ID .*/, ''],
    // The progress meter of curl. An error can follow on its last line.
    [/^ +% Total +% Received .*|^ +Dload +Upload .*/, ''],
    [/\r *\d+( +[\d.]+[kMG]?){7}( +[\d-]+:[\d-]{2}:[\d-]{2}){3} +[\d.]+[kMG]?/g, ''],
    // The speed that `dd` reports.
    [/(?<= copied, ).*B\/s$/, '…'],
    // Some releases of `ss` leave no blank between its last two headings.
    [/Address:PortProcess/, 'Address:Port Process'],
    // A simulated archive is a stub of one line.
    [/^Length: \d+ (?=\[application\/octet-stream)|(?<=\.gz’ saved )\[\d+\/\d+\]/, ''],
  ],
} satisfies RealDefinition;
