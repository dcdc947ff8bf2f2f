/** A daemon process: `StringUtils.startupShutdownMessage`, signals and `ExitUtil.terminate`. */

import type { System } from '../../../core/plugin/index.ts';
import type { JavaException } from '../../../core/stdlib/java/index.ts';
import { JAVA_VERSION } from '../../../core/stdlib/java/index.ts';
import type { HadoopSite } from '../conf/hadoop-site.ts';
import { localHostName } from '../ipc/net-utils.ts';
import { HadoopProcess } from './hadoop-process.ts';
import { COMPILED_AT, COMPILED_BY, SOURCE, VERSION } from './version.ts';

const RULE = '*'.repeat(60);
/** The signals on which a JVM runs its shutdown hooks and exits. */
export const SIGNALS = { TERM: 15, HUP: 1, INT: 2 } as const;
/** The default of `hadoop.service.shutdown.timeout`: how long the JVM waits for a shutdown hook. */
export const SHUTDOWN_TIMEOUT_MS = 30_000;

export class DaemonProcess extends HadoopProcess {
  readonly args: readonly string[];
  private readonly hooks: (() => void)[] = [];
  private readonly slowHooks: (() => Promise<void>)[] = [];
  /** Set once the shutdown has begun. A further signal does not shorten it. */
  private slowHooksDone: Promise<void> | undefined;

  /** @param name `NameNode`, without its package. @param logger `namenode.NameNode` */
  constructor(
    sys: System,
    private readonly name: string,
    private readonly logger: string,
    sites: readonly HadoopSite[] = [],
  ) {
    super(sys, ...sites);
    this.args = sys.argv.slice(1);
  }

  /** Logs STARTUP_MSG and installs signal handlers, which exit with code 128 + the signal number. */
  begin(): void {
    const { sys, log, logger } = this;
    const lines = [
      `Starting ${this.name}`,
      `  host = ${localHostName(sys)}`,
      `  args = [${this.args.join(', ')}]`,
      `  version = ${VERSION}`,
      `  classpath = ${sys.env.get('CLASSPATH') ?? ''}`,
      `  build = ${SOURCE}; compiled by '${COMPILED_BY}' on ${COMPILED_AT}`,
      `  java = ${JAVA_VERSION}`,
    ];
    log.info(logger, block('STARTUP_MSG', lines));
    log.info(logger, 'registered UNIX signal handlers for [TERM, HUP, INT]');

    for (const signal of ['TERM', 'HUP', 'INT'] as const) {
      sys.onSignal(signal, () => {
        log.error(logger, `RECEIVED SIGNAL ${SIGNALS[signal]}: SIG${signal}`);
        const code = 128 + SIGNALS[signal];
        if (this.slowHooks.length === 0) this.exit(code);
        void this.shutDown(code);
      });
    }
  }

  /** Adds a JVM shutdown hook. It runs on an orderly exit, but not if the process is killed or halts. */
  atExit(hook: () => void): void {
    this.hooks.push(hook);
  }

  /** Adds an asynchronous shutdown hook, for example to leave an election. */
  beforeExit(hook: () => Promise<void>): void {
    this.slowHooks.push(hook);
  }

  /** Exits cleanly after running all shutdown hooks, including the asynchronous hooks. */
  async shutDown(code: number): Promise<void> {
    this.slowHooksDone ??= this.runSlowHooks();
    await this.slowHooksDone;
    this.exit(code);
  }

  private async runSlowHooks(): Promise<void> {
    for (const hook of this.slowHooks) await hook();
  }

  /** Runs the shutdown hooks, then prints SHUTDOWN_MSG. */
  end(): void {
    for (const hook of this.hooks) hook();
    const line = `Shutting down ${this.name} at ${localHostName(this.sys)}`;
    this.log.info(this.logger, block('SHUTDOWN_MSG', [line]));
  }

  exit(code: number): never {
    this.end();
    this.sys.exit(code);
  }

  /** `ExitUtil.terminate`: logs the reason and exits immediately. */
  terminate(code: number, why: JavaException | string = 'ExitException'): never {
    const reason = typeof why === 'string' ? why : why.text;
    this.log.info('util.ExitUtil', `Exiting with status ${code}: ${reason}`);
    this.exit(code);
  }
}

function block(label: string, lines: readonly string[]): string {
  const body = lines.map((line) => `${label}: ${line}\n`).join('');
  return `${label}: \n/${RULE}\n${body}${RULE}/`;
}
