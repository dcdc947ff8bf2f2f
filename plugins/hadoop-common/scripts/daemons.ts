/**
 * `hadoop_daemon_handler`: manages daemons by pid files, with the steps and sleeps of the 3.3.6
 * scripts. Only a daemon that dies within its first second affects the exit code.
 */

import type { Child, System } from '../../../core/plugin/index.ts';
import { SystemError } from '../../../core/plugin/index.ts';
import { hasPermission, resolvePath } from '../../zookeeper/api.ts';
import { complain, isDirectory, isFile } from './hadoop-config.ts';
import { type JavaCall, launch, NOT_MODELLED, runJava } from './java.ts';

/** How long the script sleeps while it waits for its background job to write the pid file. */
const FORK_PAUSE_MS = 1000;
const START_CHECK_MS = 1000;
const STOP_POLL_MS = 1000;
const KEPT_OUT_FILES = 5;

/** Exit codes of `--daemon status`, as defined by the LSB. */
const STATUS = { running: 0, dead: 1, stopped: 3 } as const;

/** Output of `ulimit -a` on a current Debian. */
const ULIMITS = `real-time non-blocking time  (microseconds, -R) unlimited
core file size              (blocks, -c) 0
data seg size               (kbytes, -d) unlimited
scheduling priority                 (-e) 0
file size                   (blocks, -f) unlimited
pending signals                     (-i) 31542
max locked memory           (kbytes, -l) 1019408
max memory size             (kbytes, -m) unlimited
open files                          (-n) 1024
pipe size                (512 bytes, -p) 8
POSIX message queues         (bytes, -q) 819200
real-time priority                  (-r) 0
stack size                  (kbytes, -s) 8192
cpu time                   (seconds, -t) unlimited
max user processes                  (-u) 31542
virtual memory              (kbytes, -v) unlimited
file locks                          (-x) unlimited
`;

interface DaemonFiles {
  readonly pid: string;
  readonly out: string;
  readonly log: string;
}

export async function handleDaemon(call: JavaCall): Promise<number> {
  const { sys, daemonMode } = call.script;
  const files = filesOf(call);
  if (daemonMode === 'status') return statusOf(call, files.pid);
  if (daemonMode === 'stop') return stop(call, files.pid);
  if (!makeDirectory(call, 'HADOOP_PID_DIR') || !makeDirectory(call, 'HADOOP_LOG_DIR')) return 1;
  if (statusOf(call, files.pid) === STATUS.running) {
    const pid = readPid(sys, files.pid);
    const hint = `Stop it first and ensure ${files.pid} file is empty before retry.`;
    return sys.fail(1, `${call.name} is running as process ${pid}.  ${hint}`);
  }

  if (isFile(sys, files.pid)) sys.disk.remove(files.pid);
  if (daemonMode === 'start') return start(call, files);
  // In the foreground, as for `hdfs namenode -format`, the pid file is not removed afterwards.
  return runJava(call, (child) => writePid(call, files.pid, child));
}

function filesOf({ script, name }: JavaCall): DaemonFiles {
  const { variables, sys } = script;
  const ident = variables.get('HADOOP_IDENT_STRING');
  const folder = (variable: string) => resolvePath(sys.cwd, variables.get(variable));
  const log = `${folder('HADOOP_LOG_DIR')}/hadoop-${ident}-${name}-${sys.host.name}`;
  const pid = `${folder('HADOOP_PID_DIR')}/hadoop-${ident}-${name}.pid`;
  return { pid, out: `${log}.out`, log: `${log}.log` };
}

/** `hadoop_start_daemon_wrapper` */
async function start(call: JavaCall, files: DaemonFiles): Promise<number> {
  const { sys } = call.script;
  await rotate(sys, files.out);
  succeeds(() => sys.disk.append(files.out, ''));
  sys.disk.markDisposable?.(files.out);

  const child = launch(
    { ...call, logFile: files.log },
    {
      stdin: 'null',
      stdout: { file: files.out, append: true },
      stderr: { file: files.log, append: true },
      logStream: 'stderr',
      detached: true,
    },
  );
  if (!child) return NOT_MODELLED;

  await sys.sleep(FORK_PAUSE_MS);
  writePid(call, files.pid, child);
  await sys.sleep(START_CHECK_MS);
  succeeds(() => sys.disk.append(files.out, ULIMITS));
  return isAlive(sys, String(child.pid)) ? 0 : 1;
}

/** `hadoop_stop_daemon` */
async function stop({ script, name }: JavaCall, pidFile: string): Promise<number> {
  const { sys, variables } = script;
  const pid = readPid(sys, pidFile);
  if (pid === undefined) return 0;

  const seconds = variables.get('HADOOP_STOP_TIMEOUT');
  if (isAlive(sys, pid)) sys.kill(Number(pid), 'TERM');
  const polls = Math.max(1, Math.round(Number(seconds)));
  for (let poll = 0; poll < polls && isAlive(sys, pid); poll++) await sys.sleep(STOP_POLL_MS);

  if (isAlive(sys, pid)) {
    const late = `${name} did not stop gracefully after ${seconds} seconds`;
    complain(sys, `WARNING: ${late}: Trying to kill with kill -9`);
    sys.kill(Number(pid), 'KILL');
  }

  if (readPid(sys, pidFile) === pid) sys.disk.remove(pidFile);
  else complain(sys, `WARNING: pid has changed for ${name}, skip deleting pid file`);
  return 0;
}

/** `hadoop_status_daemon` */
function statusOf({ script: { sys }, name }: JavaCall, pidFile: string): number {
  const pid = readPid(sys, pidFile);
  if (pid === undefined) return STATUS.stopped;
  // After a reboot, another process may have the pid. Stopping does not check this.
  const owner = sys.processes().find((process) => String(process.pid) === pid);
  return owner?.java?.includes(`-Dproc_${name}`) ? STATUS.running : STATUS.dead;
}

/** `hadoop_verify_piddir`, `hadoop_verify_logdir` */
function makeDirectory({ script }: JavaCall, variable: string): boolean {
  const { sys, variables } = script;
  const path = variables.get(variable);
  const full = resolvePath(sys.cwd, path);
  if (sys.disk.exists(full)) {
    if (isDirectory(sys, full) && hasPermission(sys, full, 'write')) return true;
    complain(sys, `ERROR: Unable to write in ${path}. Aborting.`);
    return false;
  }
  complain(sys, `WARNING: ${path} does not exist. Creating.`);
  if (succeeds(() => sys.disk.mkdir(full, { parents: true }))) return true;
  complain(sys, `ERROR: Unable to create ${path}. Aborting.`);
  return false;
}

/** `hadoop_rotate_log`: renames `.out` to `.out.1`, and so on. */
async function rotate(sys: System, path: string): Promise<void> {
  for (let number = KEPT_OUT_FILES; number > 0; number--) {
    const older = number === 1 ? path : `${path}.${number - 1}`;
    if (isFile(sys, older)) await sys.disk.rename(older, `${path}.${number}`);
  }
}

function writePid({ script, name }: JavaCall, path: string, child: Child): void {
  if (succeeds(() => script.sys.disk.write(path, `${child.pid}\n`)))
    script.sys.disk.markDisposable?.(path);
  else complain(script.sys, `ERROR:  Cannot write ${name} pid ${path}.`);
}

function succeeds(diskCall: () => void): boolean {
  try {
    diskCall();
    return true;
  } catch (error) {
    if (error instanceof SystemError) return false;
    throw error;
  }
}

function readPid(sys: System, path: string): string | undefined {
  return isFile(sys, path) ? sys.disk.readText(path).trim() : undefined;
}

function isAlive(sys: System, pid: string): boolean {
  return sys.processes().some((process) => String(process.pid) === pid);
}
