/**
 * Restarts without an outage. `graceful_stop.sh` empties one RegionServer before it stops it, and can
 * start it again and give it its regions back. `rolling-restart.sh` restarts the masters and then each
 * RegionServer; with `--graceful`, it runs `graceful_stop.sh` on each instead. The balancer is off meanwhile.
 */

import type { CommandDefinition } from '../../../core/plugin/index.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { bytesOf } from '../protocols/bytes.ts';
import type { HBaseScriptContext } from './environment.ts';
import { hbaseScript, loadScriptConfiguration } from './environment.ts';
import { runDaemonScriptOn, runOnBackupMasters, runOnRegionServers } from './hosts.ts';
import { needsMoveTimeout, noteNothingRestarted } from './script-bugs.ts';

const GRACEFUL_USAGE =
  'graceful_stop.sh [--config <conf-dir>] [-e] [--restart [--reload]] [-nob |--nobalancer] [--noack] [--maxthreads <n>] [--movetimeout <s>] [-d |--designatedfile <file>] [-x |--excludefile <file>] <hostname>';
const ROLLING_USAGE =
  'rolling-restart.sh [--config <hbase-confdir>] [--rs-only] [--master-only] [--graceful] [--maxthreads xx] [--noack] [--movetimeout]';
const SHORT: Readonly<Record<string, string>> = {
  '-e': '--failfast',
  '-n': '--noack',
  '-nob': '--nobalancer',
  '-d': '--designatedfile',
  '-x': '--excludefile',
  '-h': '--help',
  '-r': '--rs-only',
};
/** Maps each script option that takes a value to the matching `RegionMover` option. */
const FOR_MOVER: Readonly<Record<string, string>> = {
  '--maxthreads': '-m',
  '--movetimeout': '-t',
  '--designatedfile': '-d',
  '--excludefile': '-x',
};
const MASTER_PAUSE_MS = 60_000;

interface ScriptCall extends HBaseScriptContext {
  readonly flags: readonly string[];
  readonly forMover: readonly string[];
}

function script(
  summary: string,
  usage: string,
  known: readonly string[],
  main: (call: ScriptCall) => Promise<number | undefined>,
): CommandDefinition {
  return hbaseScript({
    summary,
    usage,
    async run(prepared) {
      const args = [...prepared.args];
      const flags: string[] = [];
      const forMover: string[] = [];
      while (args[0]?.startsWith('-')) {
        const word = args.shift()!;
        const name = SHORT[word] ?? word;
        if (FOR_MOVER[name]) forMover.push(FOR_MOVER[name], args.shift() ?? '');
        else if (name === '--noack') forMover.push('-n');
        else flags.push(name);
      }

      const isKnown = flags.every((flag) => known.includes(flag));
      const code = isKnown ? await main({ ...prepared, args, flags, forMover }) : undefined;
      if (code === undefined) prepared.sys.print(`Usage: ${usage}`);
      return code ?? 1;
    },
  });
}

export const gracefulStop = script(
  'Moves the regions off a RegionServer and stops it',
  GRACEFUL_USAGE,
  ['--restart', '--reload', '--failfast', '--nobalancer'],
  async (call) => {
    const [given] = call.args;
    if (given === undefined) return undefined;
    const host = given === 'localhost' ? call.sys.host.name : given;
    return call.flags.includes('--nobalancer')
      ? stopLeavingBalancer(call, host)
      : withoutBalancer(
          call,
          (text) => say(call, text),
          () => stopGently(call, host),
        );
  },
);

export const rollingRestart = script(
  'Restarts the masters, and the RegionServers one at a time',
  ROLLING_USAGE,
  ['--rs-only', '--master-only', '--graceful', '--help'],
  async (call) => {
    const { sys, args, flags } = call;
    if (flags.includes('--help')) {
      sys.print(`Usage: ${ROLLING_USAGE}`);
      return 0;
    }
    if (args.length > 0) {
      sys.print(`Bad argument: ${args[0]}`);
      return undefined;
    }

    const only = flags.at(-1);
    if (only === '--graceful') {
      return withoutBalancer(
        call,
        (text) => sys.print(text),
        () => restartAllGently(call),
      );
    }

    if (only !== '--rs-only') await restartMasters(call);
    if (only === '--master-only') return 0;

    await runOnRegionServers(call, ['restart', 'regionserver'], 'in turn');
    return 0;
  },
);

async function stopLeavingBalancer(call: ScriptCall, host: string): Promise<number> {
  const skip = (what: string) =>
    say(call, `[ ${call.home}/bin/graceful_stop.sh ] skipping ${what}`);
  skip('disabling balancer -nob argument is used');
  const code = await stopGently(call, host);
  if (code === 0) skip('restoring balancer');
  return code;
}

async function stopGently(call: ScriptCall, host: string): Promise<number> {
  const { sys, flags, forMover } = call;

  const daemon = (action: string) => async () => {
    const words = [action, 'regionserver'];
    if (host === sys.host.name) return (await bin(call, 'hbase-daemon.sh', words)).code;
    await runDaemonScriptOn(call, host, words);
    return 0;
  };

  const mover = (operation: string) => async () => {
    const words = ['-f', `/tmp/${host}`, ...forMover, '-o', operation, '-r', host];
    return (await bin(call, 'hbase', ['org.apache.hadoop.hbase.util.RegionMover', ...words])).code;
  };

  const restarts = flags.includes('--restart');
  const steps = [
    {
      if: true,
      before: `Unloading ${host} region(s)`,
      run: mover('unload'),
      after: `Unloaded ${host} region(s)`,
    },
    { if: true, before: `Stopping regionserver on ${host}`, run: daemon('stop') },
    { if: restarts, before: `Restarting regionserver on ${host}`, run: daemon('start') },
    {
      if: restarts && flags.includes('--reload'),
      before: `Reloading ${host} region(s)`,
      run: mover('load'),
      after: `Reloaded ${host} region(s)`,
    },
  ];

  for (const { before, run, after } of steps.filter((step) => step.if)) {
    say(call, before);
    const code = await run();
    if (code !== 0 && flags.includes('--failfast')) return code;
    if (after) say(call, after);
  }
  return 0;
}

async function restartAllGently(call: ScriptCall): Promise<number> {
  const { sys } = call;
  const { output } = await bin(call, 'hbase', ['zkcli', 'ls', `${parentZnode(call)}/rs`], '');
  for (const [, host = ''] of output.matchAll(/([\w.-]+),\d+,\d+/g)) {
    sys.print(`Gracefully restarting: ${host}`);
    if (needsMoveTimeout(sys) && !call.forMover.includes('-t')) {
      noteNothingRestarted(sys);
      sys.print(`Usage: ${GRACEFUL_USAGE}`);
    } else await stopLeavingBalancer({ ...call, flags: ['--restart', '--reload'] }, host);
    await sys.sleep(1_000);
  }
  return 0;
}

/** Stops all masters before it starts the first. */
async function restartMasters(call: ScriptCall): Promise<void> {
  const { sys } = call;

  const all = async (action: string): Promise<void> => {
    await bin(call, 'hbase-daemon.sh', [action, 'master']);
    await runOnBackupMasters(call, action);
  };

  await all('stop');
  const znode = `${parentZnode(call)}/master`;
  sys.print(`Waiting for Master ZNode ${znode} to expire`);

  while (
    !(await bin(call, 'hbase', ['zkcli', 'stat', znode], '')).output.includes('Node does not exist')
  ) {
    sys.stdout.write('.');
    await sys.sleep(1_000);
  }

  sys.print(`Node does not exist: ${znode}\n`);
  await all('start');
  sys.print('Wait a minute for master to come up join cluster');
  await sys.sleep(MASTER_PAUSE_MS);
  sys.print(`Znode ${parentZnode(call)}/region-in-transition does not exist`);
}

/** Runs `work` with the balancer off. If `work` fails, the balancer stays off. */
async function withoutBalancer(
  call: ScriptCall,
  print: (text: string) => void,
  work: () => Promise<number>,
): Promise<number> {
  const switchTo = (on: boolean) => bin(call, 'hbase', ['shell', '-n'], `balance_switch ${on}\n`);
  print('Disabling load balancer');

  const [, before = ''] =
    /Previous balancer state : (\w+)/.exec((await switchTo(false)).output) ?? [];
  print(`Previous balancer state was ${before}`);

  const code = await work();
  if (code !== 0 || before !== 'true') return code;

  print(`Restoring balancer state to ${before}`);
  await switchTo(true);
  return 0;
}

/** Runs a script of HBase. With `input`, its output is returned instead of printed. */
async function bin(
  { sys, home, confDir, variables }: ScriptCall,
  name: string,
  args: readonly string[],
  input?: string,
) {
  let output = '';
  const kept = {
    collect: (bytes: Uint8Array) => {
      output += bytesOf(bytes);
    },
  };
  const streams = input === undefined ? {} : { stdin: { text: input }, stdout: kept, stderr: kept };
  const argv = [`${home}/bin/${name}`, '--config', confDir, ...args];
  const { code } = await sys.spawn(argv, { env: variables.environment(), ...streams }).exited;
  return { code, output };
}

function parentZnode(call: ScriptCall): string {
  return loadScriptConfiguration(call).read(hbaseKeys['zookeeper.znode.parent']);
}

function say({ sys }: ScriptCall, text: string): void {
  sys.print(`${new Date(sys.clock.wall()).toISOString().slice(0, 19)} ${text}`);
}
