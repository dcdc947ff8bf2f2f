/**
 * `hbase-daemon.sh`: starts and stops one daemon. A wrapper process outlives the daemon and deletes its
 * znode, so that the cluster notices a crash without waiting for the session time-out.
 */

import { refuse } from '../../../core/plugin/internal.ts';
import {
  type HBaseScriptContext,
  hbaseScript,
  readTextIfExists,
  runFileStem,
} from './environment.ts';
import { javaOf, missingJava } from './java.ts';

const USAGE =
  'Usage: hbase-daemon.sh [--config <conf-dir>] (start|stop|restart|foreground_start|status) <hbase-command> <args...>';
const POLL_MS = 1_000;
/** `HBASE_RESTART_SLEEP` */
const RESTART_MS = 3_000;
const DEFAULT_STOP_TIMEOUT_S = 1_200;
const PROGRAMS: Readonly<Record<string, string>> = {
  master: 'HMaster',
  regionserver: 'HRegionServer',
};

interface Daemon {
  readonly script: HBaseScriptContext;
  readonly command: string;
  readonly args: readonly string[];
  readonly pid: string;
  readonly znode: string;
  readonly log: string;
  readonly out: string;
}

export const hbaseDaemon = hbaseScript({
  summary: 'Starts or stops an HBase daemon on this host',
  usage: 'hbase-daemon.sh [--config DIR] start|stop|restart|status COMMAND [ARG]...',
  async run(script) {
    const { sys } = script;
    const [mode = '', command, ...args] = script.args;
    const action = Object.hasOwn(ACTIONS, mode) ? ACTIONS[mode] : undefined;
    if (command === undefined || !action) {
      sys.print(USAGE);
      return 1;
    }
    if (PROGRAMS[command] === undefined) return refuse(sys, 'hbase-daemon.sh', command);
    return action(daemonOf(script, command, args));
  },
});

const ACTIONS: Readonly<Record<string, (daemon: Daemon) => Promise<number>>> = {
  start,
  stop,
  foreground_start: foreground,
  async status(daemon) {
    const pid = livingPid(daemon);
    const state = pid === undefined ? 'not running' : `running as PID ${pid}`;
    daemon.script.sys.print(`${daemon.command} is ${state}`);
    return pid === undefined ? 1 : 0;
  },
  async restart(daemon) {
    daemon.script.sys.print(`running ${daemon.command}, logging to ${daemon.out}`);
    await stop(daemon);
    await daemon.script.sys.sleep(RESTART_MS);
    return start(daemon);
  },
};

function daemonOf(script: HBaseScriptContext, command: string, args: readonly string[]): Daemon {
  const { sys, variables } = script;
  const ident = variables.get('HBASE_IDENT_STRING');
  const log = `${variables.get('HBASE_LOG_DIR')}/hbase-${ident}-${command}-${sys.host.name}`;
  const run = runFileStem(script, command);
  const files = { pid: `${run}.pid`, znode: `${run}.znode`, log: `${log}.log`, out: `${log}.out` };
  return { script, command, args, ...files };
}

async function start(daemon: Daemon): Promise<number> {
  const { command, args, out } = daemon;
  const { sys, variables, confDir } = daemon.script;
  const pid = livingPid(daemon);
  if (pid !== undefined) {
    sys.print(`${command} running as process ${pid}. Stop it first.`);
    return 1;
  }

  for (const folder of ['HBASE_LOG_DIR', 'HBASE_PID_DIR']) {
    sys.disk.mkdir(variables.get(folder), { parents: true });
  }
  sys.print(`running ${command}, logging to ${out}`);

  const own = sys.argv[0] ?? 'hbase-daemon.sh';
  sys.spawn([own, '--config', confDir, 'foreground_start', command, ...args], {
    env: variables.environment(),
    stdin: 'null',
    stdout: { file: out, append: false },
    stderr: 'stdout',
    detached: true,
  });
  sys.disk.markDisposable?.(out);
  await sys.sleep(POLL_MS);

  const head = (readTextIfExists(sys, out) ?? '').split('\n').slice(0, 10).join('\n').trimEnd();
  if (head !== '') sys.print(head);
  return 0;
}

async function foreground(daemon: Daemon): Promise<number> {
  const { command, args, znode, log, pid } = daemon;
  const { sys, variables } = daemon.script;
  const complaint = missingJava(daemon.script);
  if (complaint) return sys.fail(127, complaint);

  const env = variables.environment();
  env.set('HBASE_ZNODE_FILE', znode);

  const program = PROGRAMS[command] ?? '';
  const call = { command, args: [...args, 'start'], logFile: log };
  const child = sys.spawnProgram(program, [program, ...call.args], {
    ...javaOf(daemon.script, call, program),
    env,
    stdout: { file: log, append: true },
    stderr: 'stdout',
  });
  sys.disk.write(pid, `${child.pid}\n`);
  sys.disk.markDisposable?.(pid);

  for (const signal of ['TERM', 'INT', 'HUP'] as const) {
    sys.onSignal(signal, () => sys.kill(child.pid, signal));
  }

  const { code } = await child.exited;
  await cleanAfterRun(daemon, env);
  return code;
}

/** Deletes the pid file, and the znode of the daemon if it has left one. */
async function cleanAfterRun(
  { script, command, pid, znode }: Daemon,
  env: ReadonlyMap<string, string>,
): Promise<void> {
  const { sys } = script;
  if (sys.disk.exists(pid)) sys.disk.remove(pid);
  const path = readTextIfExists(sys, znode);
  if (path === undefined) return;

  const args = command === 'master' ? ['clear'] : ['delete', path];
  const program = 'HMasterCommandLine';
  const child = sys.spawnProgram(program, [program, ...args], {
    ...javaOf(script, { command: command === 'master' ? command : 'zkcli', args }, program),
    env,
    stdout: 'null',
    stderr: 'null',
  });
  await child.exited;
  if (sys.disk.exists(znode)) sys.disk.remove(znode);
}

async function stop(daemon: Daemon): Promise<number> {
  const { command, pid: file } = daemon;
  const { sys } = daemon.script;
  sys.print(`stopping ${command}, logging to ${daemon.out}`);

  const written = readTextIfExists(sys, file)?.trim();
  if (written === undefined) {
    sys.print(`no ${command} to stop because no pid file ${file}`);
    return 0;
  }

  const pid = livingPid(daemon);
  if (pid === undefined) {
    const isOther = written === '' || sys.processes().some((one) => String(one.pid) === written);
    sys.print(
      `no ${command} to stop because process ${written} is not ${isOther ? command : 'alive'}`,
    );
  } else {
    sys.stdout.write(`stopping ${command}`);
    sys.kill(pid, 'TERM');
    await awaitEnd(daemon, pid);
  }

  if (sys.disk.exists(file)) sys.disk.remove(file);
  return 0;
}

/** `waitForProcessEnd`: kills a daemon that outlasts `HBASE_STOP_TIMEOUT`. */
async function awaitEnd(daemon: Daemon, pid: number): Promise<void> {
  const { sys, variables } = daemon.script;
  const limitMs = Number(variables.get('HBASE_STOP_TIMEOUT') || DEFAULT_STOP_TIMEOUT_S) * 1_000;
  for (let waitedMs = 0; livingPid(daemon) === pid; waitedMs += POLL_MS) {
    if (waitedMs > limitMs) {
      sys.stdout.write(`force stopping ${daemon.command} with kill -9 ${pid}`);
      sys.kill(pid, 'KILL');
      break;
    }
    sys.stdout.write('.');
    await sys.sleep(POLL_MS);
  }
  sys.print('');
}

/** The pid in a stale file may belong to another process by now. */
function livingPid({ script: { sys }, pid, command }: Daemon): number | undefined {
  const number = Number(readTextIfExists(sys, pid) ?? Number.NaN);
  const process = sys.processes().find((one) => one.pid === number);
  return process?.program === PROGRAMS[command] ? number : undefined;
}
