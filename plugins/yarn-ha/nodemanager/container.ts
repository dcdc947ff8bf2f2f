/** `ContainerImpl`: the lifecycle of one container on its node, from localization until its process exits. */

import { type Child, SystemError } from '../../../core/plugin/index.ts';
import { heapFlagError } from '../../../core/stdlib/java/index.ts';
import { type HadoopProcess, ioException, tryMakeFolder } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import { Lifecycle, type StateOf, transitionTable } from '../lifecycle.ts';
import type { LaunchContext } from '../records/application.ts';
import { type Container, EXIT, type RegisteredContainer } from '../records/container.ts';
import { applicationIdText, parseContainerId } from '../records/ids.ts';
import { traceOf } from '../trace.ts';
import { classPathAdvice } from './class-path-advice.ts';
import { CONTAINER_EXECUTOR, JAVA_COMMAND } from './container-executor.ts';
import type { DiskHealth } from './disk-health.ts';
import { type ContainerProgram, parseLaunchCommand } from './launch-command.ts';
import type { Localizer } from './localizer.ts';
import type { NMStateStore, StoredContainer } from './state-store.ts';
import { notePossibleEscape, notePossibleOverrun, virtualMemoryOverrun } from './virtual-memory.ts';

const LOGGER = 'container.ContainerImpl';
const KILLED_BY_SIGNAL: readonly number[] = [137, 143];
const MAX_LINES_BYTES = 4_096;
/** `ExitCode.LOST`: the process has left no file with its exit code. */
const LOST = 154;
const POLL_MS = 1_000;

// biome-ignore format: a table
const TABLE = transitionTable(
  [['NEW', 'LOCALIZING'], ['SCHEDULED', 'RUNNING'], ['KILLING'], ['EXITED_WITH_SUCCESS', 'EXITED_WITH_FAILURE', 'LOCALIZATION_FAILED', 'CONTAINER_CLEANEDUP_AFTER_KILL', 'DONE']],
  {
    //                no process  running   KILLING    over
    LOCALIZED:       ['launch',   '-',      '-',       '-'],
    RESOURCE_FAILED: ['fail',     '-',      '-',       '-'],
    KILL:            ['abandon',  'signal', '-',       '-'],
    OVER_LIMIT:      ['-',        'kill',   '-',       '-'],
    EXITED:          ['-',        'end',    'cleanUp', '-'],
  },
);

type State = StateOf<typeof TABLE>;

/** Final container state -> the counter to increment. States not listed count as `killed`. */
const ENDS: Partial<Record<State, 'completed' | 'failed'>> = {
  EXITED_WITH_SUCCESS: 'completed',
  EXITED_WITH_FAILURE: 'failed',
  LOCALIZATION_FAILED: 'failed',
};

export interface ContainerContext {
  readonly disks: DiskHealth;
  readonly store: NMStateStore | undefined;
  /** `NM_HOST`, `NM_PORT` and the like. */
  readonly environment: Readonly<Record<string, string>>;
}

export class NodeContainer {
  readonly applicationId: string;
  end: 'completed' | 'failed' | 'killed' = 'killed';
  private readonly folder: string;
  private readonly logFolder: string;
  private createdAt: number;
  private readonly life = new Lifecycle(TABLE, 'NEW');
  private child: Pick<Child, 'pid'> | undefined;
  /** Resolves when the container's process has exited. */
  private gone: Promise<unknown> = Promise.resolve();
  /** Resolves when the last signal of a kill has been sent. */
  private killed: Promise<void> = Promise.resolve();
  private exitStatus: number = EXIT.invalid;
  private diagnostics = '';

  constructor(
    private readonly process: HadoopProcess,
    readonly container: Container,
    private readonly launch: LaunchContext,
    private readonly user: string,
    private readonly places: ContainerContext,
  ) {
    this.applicationId = applicationIdText(parseContainerId(container.containerId));
    this.createdAt = process.sys.clock.wall();
    const own = `${this.applicationId}/${container.containerId}`;
    this.folder = `${places.disks.choose('local')}/usercache/${user}/appcache/${own}`;
    this.logFolder = `${places.disks.choose('log')}/${own}`;
  }

  get isDone(): boolean {
    return this.life.state === 'DONE';
  }

  get isRunning(): boolean {
    return this.child !== undefined && !this.isDone;
  }

  get status(): RegisteredContainer {
    const { containerId, resource, priority } = this.container;
    return {
      containerId,
      state: this.isDone ? 'COMPLETE' : 'RUNNING',
      exitStatus: this.exitStatus,
      diagnostics: this.diagnostics,
      resource,
      priority,
      creationTime: this.createdAt,
    };
  }

  /** Localizes and launches the container. Resolves when its process has exited. */
  async run(localizer: Localizer): Promise<void> {
    this.move('LOCALIZING');
    try {
      await localizer.localize(this.folder, this.launch.localResources, this.user);
    } catch (error) {
      const why = ioException(error).text;
      return this.life.on('RESOURCE_FAILED', {
        fail: () => {
          this.addDiagnostics(why);
          this.finish('LOCALIZATION_FAILED');
        },
      });
    }

    let running: Promise<void> | undefined;
    this.life.on('LOCALIZED', { launch: () => (running = this.runProcess()) });
    await running;
  }

  private async runProcess(): Promise<void> {
    this.move('SCHEDULED');
    const child = this.start();
    this.child = child;
    this.move('RUNNING');

    const { createdAt, container, launch, places, user } = this;
    if (child) {
      this.gone = child.exited;
      void this.watchMemory(child.pid);
      await places.store?.store({ container, launch, user, createdAt, pid: child.pid });
    }

    const { code } = child ? await child.exited : { code: 1 };
    if (this.exitStatus === EXIT.invalid) this.exitStatus = code;
    this.ended(code);
  }

  private async watchMemory(pid: number): Promise<void> {
    const { conf, log, sys } = this.process;
    const overrun = virtualMemoryOverrun(conf, this.launch.command, this.container.resource);
    if (!overrun)
      return notePossibleOverrun(this.process, this.launch.command, this.container.resource);

    await sys.sleep(overrun.afterMs);
    const text = `Container [pid=${pid},containerID=${this.container.containerId}] ${overrun.text}`;
    this.life.on('OVER_LIMIT', {
      kill: () => {
        log.warn('monitor.ContainersMonitorImpl', text);
        notePossibleEscape(this.process, this.launch.command);
        this.addDiagnostics(text);
        this.exitStatus = EXIT.beyondVirtualMemory;
        return this.stop();
      },
    });
  }

  /** `RecoveredContainerLaunch`: takes over a container that was launched before the NodeManager restarted. */
  async reacquire({ createdAt, pid }: StoredContainer): Promise<void> {
    const { log, sys } = this.process;
    const { containerId } = this.container;
    this.createdAt = createdAt;
    for (const state of ['LOCALIZING', 'SCHEDULED', 'RUNNING'] as const) this.move(state);
    log.info('nodemanager.ContainerExecutor', `Reacquiring ${containerId} with pid ${pid}`);
    this.child = { pid };
    this.gone = this.untilGone(pid);
    await this.gone;

    const file = this.places.store?.exitCodeFile(containerId) ?? '';
    const written = sys.disk.exists(file) ? sys.disk.readText(file).trim() : '';
    const code = /^-?\d+$/.test(written) ? Number(written) : LOST;
    if (this.exitStatus === EXIT.invalid) this.exitStatus = code;

    const text = `Recovered container ${containerId} succeeded`;
    if (code === 0) log.info('launcher.RecoveredContainerLaunch', text);
    this.ended(code);
  }

  private async untilGone(pid: number): Promise<void> {
    const { sys } = this.process;
    while (sys.processes().some((process) => process.pid === pid)) await sys.sleep(POLL_MS);
  }

  private ended(code: number): void {
    const { log } = this.process;
    const { containerId } = this.container;
    this.life.on('EXITED', {
      cleanUp: () => {
        const text = `Exit code from container ${containerId} is : ${code}`;
        log.warn('nodemanager.DefaultContainerExecutor', text);
        this.explain(code);
        this.finish('CONTAINER_CLEANEDUP_AFTER_KILL');
      },
      end: () => {
        if (code === 0) log.info('launcher.ContainerLaunch', `Container ${containerId} succeeded `);
        else this.explain(code);
        this.finish(code === 0 ? 'EXITED_WITH_SUCCESS' : 'EXITED_WITH_FAILURE');
      },
    });
  }

  /** Kills the container. Resolves once the last signal is sent, even if an earlier call started the kill. */
  stop(why: 'asked' | 'resync' | 'shutdown' = 'asked'): Promise<void> {
    const begin = () => {
      this.move('KILLING');
      const container = this.container.containerId;
      traceOf(this.process.sys).observe('yarn-ha/container-stopped', { container, why });
    };

    this.life.on('KILL', {
      // The localization may never end, so the container does not wait for it.
      abandon: () => {
        begin();
        this.finish('CONTAINER_CLEANEDUP_AFTER_KILL');
      },
      signal: () => {
        begin();
        this.killed = this.signal();
      },
    });
    return this.killed;
  }

  /** Kills the container with an exit status that does not count against its application. */
  revoke(): void {
    if (this.exitStatus !== EXIT.invalid || this.isDone) return;
    this.exitStatus = EXIT.killedByResourceManager;
    this.addDiagnostics('Container Killed by ResourceManager');
    void this.stop();
  }

  /** Sends SIGTERM, then SIGKILL after a short delay. */
  private async signal(): Promise<void> {
    const { conf, sys } = this.process;
    const { child } = this;
    if (!child) return;

    // The members are remembered, because a shell that ends at SIGTERM leaves its children without a parent.
    const group = new Set([child.pid]);
    const alive = () => {
      for (const { pid, ppid } of sys.processes()) if (group.has(ppid)) group.add(pid);
      return sys.processes().filter(({ pid }) => group.has(pid));
    };

    if (alive().length > 0) sys.kill(child.pid, 'TERM');
    const delayMs = conf.read(yarnKeys['yarn.nodemanager.sleep-delay-before-sigkill.ms']);
    await sys.sleep(delayMs, this.gone);
    for (const { pid } of alive()) sys.kill(pid, 'KILL');
  }

  // --- the process -------------------------------------------------------------------------------

  private get tokenFile(): string {
    return `${this.folder}/container_tokens`;
  }

  /** Starts the process. Undefined if it has no folders, or its JVM does not start and says why in `stderr`. */
  private start(): Child | undefined {
    const { sys } = this.process;
    const { program, argv, java, env } = this.program();
    const missing = [this.folder, this.logFolder].find((folder) => !tryMakeFolder(sys, folder));
    if (missing !== undefined) {
      this.addDiagnostics(`mkdir of ${missing} failed`);
      return undefined;
    }

    const stderr = `${this.logFolder}/stderr`;
    const { tokens } = this.launch;
    if (tokens !== undefined) sys.disk.write(this.tokenFile, tokens);

    const refusal = argv.includes('bash') ? undefined : heapFlagError(this.launch.command);
    if (refusal !== undefined) {
      sys.disk.write(stderr, `${refusal}\n`);
      return undefined;
    }

    try {
      return sys.spawnProgram(program, argv, {
        cwd: this.folder,
        env,
        ...(java && { java }),
        stdin: 'null',
        stdout: { file: `${this.logFolder}/stdout`, append: true },
        stderr: { file: stderr, append: true },
        detached: true,
      });
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      sys.disk.write(stderr, `Error: Could not find or load main class ${argv[0]}\n`);
      return undefined;
    }
  }

  private program(): ContainerProgram & { readonly env: ReadonlyMap<string, string> } {
    const env = this.environment();
    const own = parseLaunchCommand(this.launch.command, env);
    const file = this.places.store?.exitCodeFile(this.container.containerId);
    if (file === undefined) return { ...own, env };
    if (own.java) env.set(JAVA_COMMAND, own.java.join(' '));
    const argv = [CONTAINER_EXECUTOR, file, own.program, ...own.argv];
    return { program: CONTAINER_EXECUTOR, argv, env };
  }

  private environment(): Map<string, string> {
    const { conf, sys } = this.process;
    const inherited = conf.read(yarnKeys['yarn.nodemanager.env-whitelist']).flatMap((name) => {
      const value = sys.env.get(name);
      return value === undefined ? [] : [[name, value] as const];
    });

    return new Map([
      ...inherited,
      ['HOME', sys.env.get('HOME') ?? '/root'],
      ['USER', this.user],
      ['LOGNAME', this.user],
      ['PWD', this.folder],
      ['CONTAINER_ID', this.container.containerId],
      ['LOCAL_DIRS', this.folder.slice(0, this.folder.lastIndexOf('/'))],
      ['LOG_DIRS', this.logFolder],
      ...(this.launch.tokens === undefined
        ? []
        : [['HADOOP_TOKEN_FILE_LOCATION', this.tokenFile] as const]),
      ...Object.entries(this.places.environment),
      ...Object.entries(this.launch.environment),
    ]);
  }

  // --- texts ---------------------------------------------------------------------------------------

  /** Adds the diagnostics for a non-zero exit code. */
  private explain(code: number): void {
    if (KILLED_BY_SIGNAL.includes(code)) {
      this.addDiagnostics(`Container killed on request. Exit code is ${code}`);
      this.addDiagnostics(`Container exited with a non-zero exit code ${code}. `);
      if (code === 137) this.addDiagnostics('Killed by external signal');
      return;
    }

    const { containerId } = this.container;
    const errors = this.lastErrors();
    this.addDiagnostics(
      `Exception from container-launch.\nContainer id: ${containerId}\nExit code: ${code}\n`,
    );
    this.addDiagnostics(
      `Container exited with a non-zero exit code ${code}. Error file: prelaunch.err.\nLast ${MAX_LINES_BYTES} bytes of prelaunch.err :\nLast ${MAX_LINES_BYTES} bytes of stderr :\n${errors}\n${classPathAdvice(errors)}`,
    );
  }

  private lastErrors(): string {
    const { disk } = this.process.sys;
    const path = `${this.logFolder}/stderr`;
    return disk.exists(path) ? disk.readText(path).slice(-MAX_LINES_BYTES) : '';
  }

  private addDiagnostics(text: string): void {
    const time = new Date(this.process.sys.clock.wall()).toISOString();
    this.diagnostics += `[${time.replace('T', ' ').replace('Z', '')}]${text}\n`;
  }

  private finish(last: State): void {
    this.end = ENDS[last] ?? 'killed';
    this.move(last);
    this.move('DONE');
  }

  private move(to: State): void {
    const { containerId } = this.container;
    const text = `Container ${containerId} transitioned from ${this.life.state} to ${to}`;
    this.process.log.info(LOGGER, text);
    this.life.state = to;
  }
}
