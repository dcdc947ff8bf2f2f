/** `NodeHealthScriptRunner`: an administrator's script, which a NodeManager runs to learn whether its node is healthy. */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { DaemonLoop, type DaemonProcess } from '../../hadoop-common/api.ts';
import { hasPermission, resolvePath } from '../../zookeeper/api.ts';
import { yarnKeys } from '../keys/index.ts';

const LOGGER = 'health.NodeHealthScriptRunner';
const MAX_SCRIPTS = 4;

interface Settings {
  readonly path: string;
  readonly args: readonly string[];
  readonly intervalMs: number;
  readonly timeoutMs: number;
}

export class HealthScript {
  /** Why the last run found the node unhealthy; empty if it did not. */
  report = '';
  private readonly loop: DaemonLoop;

  private constructor(
    private readonly process: DaemonProcess,
    private readonly settings: Settings,
  ) {
    this.loop = new DaemonLoop(process.sys);
  }

  /** Undefined if no script can be run. @throws JavaException for invalid settings */
  static of(process: DaemonProcess): HealthScript | undefined {
    const names = process.conf.read(yarnKeys['yarn.nodemanager.health-checker.scripts']);
    if (names.length > MAX_SCRIPTS) {
      throw illegalArgument(
        `Due to performance reasons running more than ${MAX_SCRIPTS}scripts is not allowed.`,
      );
    }
    // The real runners all have one service name, so the NodeManager drops all but the first as duplicates.
    const [first] = names.flatMap((name) => settingsOf(process, name) ?? []);
    return first && new HealthScript(process, first);
  }

  /** Starts the runs. Waits for the first only with `run-before-startup`. */
  async start(): Promise<void> {
    const { conf } = this.process;
    const waits = conf.read(yarnKeys['yarn.nodemanager.health-checker.run-before-startup']);
    if (waits) await this.check();
    if (this.settings.intervalMs === 0) throw illegalArgument('Non-positive period.');
    this.process.beforeExit(async () => this.loop.stop());
    void this.repeat(waits ? this.settings.intervalMs : 0);
  }

  /** Runs at a fixed rate: the time that a run takes does not delay the next. */
  private async repeat(delayMs: number): Promise<void> {
    const { clock } = this.process.sys;
    for (let dueMs = clock.monotonic() + delayMs; ; dueMs += this.settings.intervalMs) {
      await this.loop.sleep(Math.max(0, dueMs - clock.monotonic()));
      if (!this.loop.running) return;
      await this.check();
    }
  }

  private async check(): Promise<void> {
    this.report = await this.run();
    if (this.report === '') return;
    const text = `Health status being set as: "${this.report}".`;
    this.process.log.info('health.TimedHealthReporterService', text);
  }

  /** @returns the health report */
  private async run(): Promise<string> {
    const { log, sys } = this.process;
    const { path, args, timeoutMs } = this.settings;
    const obstacle = obstacleTo(this.process, path);
    if (obstacle !== undefined) {
      const why = obstacle === 'missing' ? '2, No such file or directory' : '13, Permission denied';
      const message = `Cannot run program "${path}": error=${why}`;
      log.warn(LOGGER, `Caught exception : ${message}`);
      return `java.io.IOException: ${message}\n`;
    }

    let output = '';
    const decoder = new TextDecoder();
    const collect = (bytes: Uint8Array) => {
      output += decoder.decode(bytes, { stream: true });
    };
    // Run the script through bash, which resolves its `#!` line.
    const argv = ['bash', '-c', '"$0" "$@"', resolvePath(sys.cwd, path), ...args];
    const child = sys.spawn(argv, { stdin: 'null', stdout: { collect }, stderr: 'null' });

    let code: number | undefined;
    const ended = child.exited.then((status) => {
      code = status.code;
    });
    await sys.sleep(timeoutMs, ended);

    if (code === undefined) {
      sys.kill(child.pid, 'TERM');
      log.warn(LOGGER, 'Caught exception : Stream closed');
      return 'Node health script timed out';
    }

    // A script that fails says nothing about the node, whatever it has printed.
    const hasError = code === 0 && output.split('\n').some((line) => line.startsWith('ERROR'));
    return hasError ? output : '';
  }
}

function obstacleTo({ sys }: DaemonProcess, path: string): 'missing' | 'forbidden' | undefined {
  const file = resolvePath(sys.cwd, path);
  if (!sys.disk.exists(file)) return 'missing';
  const isExecutable = (sys.disk.stat(file).mode & 0o111) !== 0;
  return isExecutable && hasPermission(sys, file, 'read') ? undefined : 'forbidden';
}

/** Undefined, with a line in the log, if the script of this name cannot be run. @throws JavaException */
function settingsOf(process: DaemonProcess, name: string): Settings | undefined {
  const { conf, log } = process;

  const own = <K extends { readonly name: string }>(key: K): K => ({
    ...key,
    name: key.name.replace('*', name),
  });

  const path = conf.read(own(yarnKeys['yarn.nodemanager.health-checker.*.path']));
  if (!path) {
    log.info(LOGGER, `Missing location for the node health check script "${name}".`);
    return undefined;
  }

  const obstacle = obstacleTo(process, path);
  if (obstacle !== undefined) {
    const why = obstacle === 'missing' ? 'does not exist' : 'can not be executed';
    log.warn(LOGGER, `File ${path} for script "${name}" ${why}.`);
    return undefined;
  }

  const intervalMs =
    conf.read(own(yarnKeys['yarn.nodemanager.health-checker.*.interval-ms'])) ||
    conf.read(yarnKeys['yarn.nodemanager.health-checker.interval-ms']);
  if (intervalMs < 0) {
    throw illegalArgument(
      "The node health-checker's interval-ms can not be set to a negative number.",
    );
  }

  const timeoutMs =
    conf.read(own(yarnKeys['yarn.nodemanager.health-checker.*.timeout-ms'])) ||
    conf.read(yarnKeys['yarn.nodemanager.health-checker.timeout-ms']);
  if (timeoutMs <= 0) {
    throw illegalArgument(
      "The node health-checker's timeout can only be set to a positive number.",
    );
  }

  const options = conf.read(own(yarnKeys['yarn.nodemanager.health-checker.*.opts'])) ?? '';
  return { path, args: options.split(',').filter((arg) => arg !== ''), intervalMs, timeoutMs };
}
