/** `quorate serve`: runs a cluster in real time for real clients. */

import { readSeed } from '../../../features/config/values.ts';
import { allowCommandsOption } from '../../flags/allow-commands.ts';
import {
  keepLogsOption,
  paramOption,
  SEED_HELP,
  tokenOption,
} from '../../flags/selection-flags.ts';
import { readExecutor, readForward, readPort, readPortMap, readPorts } from '../../flags/values.ts';
import type { AddCommand } from '../command.ts';

const EXAMPLES = `
Examples:
  $ quorate serve compose.yaml --allow-commands -- pytest
      start the services, run your tests against them, and remove everything
  $ quorate serve quorate/zookeeper
  $ quorate serve cluster.yaml --port 2181
      serve m1 on port 2181, m2 on 2182, and so on
  $ quorate serve cluster.yaml --port m1=2181 --port m2=2281
  $ quorate serve cluster.yaml --timeline failover.yaml
      also run this scenario's steps
  $ quorate serve cluster.yaml --client s1 --client s2
      give two members of your service a simulated host each
  $ quorate serve cluster.yaml --web
      also serve the web UIs of NameNodes and other daemons
  $ quorate serve cluster.yaml --json
      print one line of JSON once clients can connect
  $ quorate serve cluster.yaml --record session.rec
      record what clients send
  $ quorate shell --attach http://127.0.0.1:40123
      open a shell from another terminal

All ports are on 127.0.0.1, so only programs on this machine can connect. The
cluster runs until Ctrl-C or SIGTERM, or until your command exits.

The command gets QUORATE_CONTROL, the address for steps, and a variable such as
QUORATE_ADDRESS_DB_5432 for each published port. While it runs, Quorate passes
all signals to it.

Exit status: that of your command, unless it is 0, or else
  0  stopped without a failure
  1  a check or an invariant failed (FAIL), or a claim was not proved (UNKNOWN)
  2  invalid input, or a port is in use
  3  an internal or plugin error, or a limit was reached
  129, 130, 143  another signal, over a second after the first
`;

export const addServe: AddCommand = (program, lazy) =>
  program
    .command('serve')
    .description('run a cluster in real time for real clients')
    .argument(
      '<file>',
      'a cluster, a Compose file, or a scenario that defines the cluster, the start stage and names',
    )
    .argument('[command...]', 'after `--`: a program to run once the cluster is ready')
    .addOption(allowCommandsOption())
    .option('--timeline <file>', 'run the timeline of this scenario in real time')
    .option('--start <stage>', 'the start stage, as in `start:` (default: running)')
    .option('--seed <n>', SEED_HELP, readSeed)
    .addOption(paramOption())
    .option(
      '--port <[host=]port>',
      'the local client port of a host, or of the first host if no host is given; can be ' +
        'repeated (default: free ports)',
      readPorts,
    )
    .option(
      '--client <host>',
      'also print a connect string whose connections originate on this host, so that its faults ' +
        'affect that client alone; can be repeated',
      (host: string, earlier: readonly string[] = []) => [...earlier, host],
    )
    .option(
      '--forward <host:port[=port]>',
      'forward a local port (default: the same number) to any port of a host; `53/udp` names a UDP port, and 0 any free one; can be repeated',
      readForward,
    )
    .option(
      '--web',
      'open the web port of every daemon, such as NameNodes; `--forward m1:9870=9870` chooses a ' +
        'local port',
    )
    .option(
      '--key-store <file>',
      'the key and certificate for `secureClientPort`, in PEM, PKCS#12 or JKS (default: generated for this run)',
    )
    .option(
      '--trust-store <file>',
      'the trusted certificates for clients of `secureClientPort` (default: generated for this run)',
    )
    .option(
      '--store-password <text>',
      'the password for both stores (default: the passwords in `zoo.cfg`)',
    )
    .option(
      '--neighbour <name:port[=port]>',
      'a real program that hosts can connect to by a name or an address such as 127.0.0.2; can ' +
        'be repeated',
      readPortMap,
    )
    .option('--save <file>', 'at the end, save the steps that were sent as a scenario')
    .addOption(keepLogsOption())
    .option('--record <file>', 'record all external input for `run --replay`')
    .option(
      '--json',
      "print only JSON: one line when the cluster is ready, and one with the timeline's verdict",
    )
    .option('--control <port>', 'the port of the control endpoint (default: a free port)', readPort)
    .option('--no-control', 'do not open a control endpoint')
    .addOption(
      tokenOption(
        'the token that clients of the control endpoint must send as `Authorization: Bearer` (default: a random one, in its URL)',
      ),
    )
    .option('--executor <kind>', 'threads (one per host) or inline', readExecutor, 'inline')
    .addHelpText('after', EXAMPLES)
    .action(lazy(async () => (await import('./action.ts')).serveCommand));
