/** System calls. They throw in a dead process, and end the run if the caller is not the running process. */

import type { Observation } from '../../../base/observation.ts';
import { isSameJson } from '../../../base/util/records.ts';
import { isImmutable } from '../control/view-answers.ts';
import { FileInspector } from '../disk/file-inspector.ts';
import { parseProgramHeader } from '../disk/image.ts';
import type { Host, ProcessStreams, StartOptions } from '../host.ts';
import { EVENT_KIND, SHOWED_TRANSIENT } from '../kinds.ts';
import { type MemberReport, sendMemberReport } from '../member-reports.ts';
import {
  afterSessionChange,
  type DamagedFile,
  type FileInspection,
  type Published,
  type SessionChange,
  sendPublished,
  withHostNames,
} from '../published.ts';
import { type CappedTime, toCappedAnnotation } from '../records/capped.ts';
import type { Caveat } from '../records/caveat.ts';
import { MAX_DIAGRAM_ANNOTATIONS, type Shown, toDiagramAnnotation } from '../records/diagram.ts';
import type { OptionalSync } from '../records/optional-syncs.ts';
import { RAN_OUT_TAG } from '../records/timeout.ts';
import { MODELLED_RELEASE, type Release } from '../release.ts';
import {
  type CallAttempt,
  type CallOrigin,
  type Child,
  type Clock,
  type Connection,
  type HostIdentity,
  type LineMark,
  type Lock,
  type Network,
  type Pipe,
  type ProcessInfo,
  type Random,
  type RemoteCall,
  type Signal,
  type SocketAddress,
  type SpawnOptions,
  type System,
  SystemError,
  type Terminal,
  type Thread,
  type Timer,
  type TimerOrigin,
  type TraceData,
  type TraceValue,
  type Transient,
} from '../system.ts';
import { findExecutable } from './executables.ts';
import { PROCESS_ENDED, type Process } from './process.ts';
import { ProcessDisk } from './process-disk.ts';
import {
  attachStreams,
  childStreams,
  type DescriptorOptions,
  standardStreams,
} from './process-streams.ts';
import { armTimer } from './process-timers.ts';
import { createClock, createDnsCache, createNetwork } from './process-views.ts';
import { PromiseWaiters } from './promise-waiters.ts';
import { BytePipe, ProcessInput, ProcessOutput, type Source } from './streams.ts';
import { EARLY_READING } from './substitutions.ts';
import { ProcessLock, ProcessThread } from './threads.ts';

const USAGE_EXIT_CODE = 2;
export const SIGPIPE_EXIT_CODE = 141;
/** For the code of a killed process, which runs on until its next system call. */
const NO_ATTEMPT: CallAttempt = { to() {}, sent() {}, end() {} };

export class ProcessSystem implements System {
  readonly host: HostIdentity;
  readonly env: Map<string, string>;
  cwd: string;
  readonly clock: Clock;
  readonly net: Network;
  readonly disk: ProcessDisk;
  readonly stdin: ProcessInput;
  readonly stdout: ProcessOutput;
  readonly stderr: ProcessOutput;
  readonly terminal: Terminal | undefined;
  /** The never-settling promise that {@link forever} returns. A `main` that returns it is treated as event-driven. */
  readonly never: Promise<never> = new Promise(() => {});
  readonly streams: ProcessStreams;
  /** Holds only threads that have tasks, because a program may create a thread for every file that it writes. */
  private readonly threads = new Map<string, ProcessThread>();
  private readonly locks = new Map<string, ProcessLock>();
  private readonly sleepers = new PromiseWaiters();
  /** Event name -> kind. Kept, since the trace would have to hash each newly joined string. */
  private readonly kinds = new Map<string, string>();
  private reportedMistakes: Set<string> | undefined;
  private lastPublish: { readonly values: Published; readonly names: number } | undefined;

  constructor(
    readonly machine: Host,
    readonly process: Process,
    options: StartOptions,
  ) {
    process.enterSyscall = (call) => this.guard(call);
    process.leaveSyscall = (call) => {
      if (call === 'send') machine.audit.calls.system(process, call);
      this.checkTraps('after', call);
    };
    this.host = { name: machine.net.hostName, address: machine.net.address };

    const { jvm, cachesDns = jvm, javaVariables = [] } = process.program;
    // Read at the first look-up, because the script sets variables first.
    const scriptOptions = () =>
      javaVariables.flatMap((name) => this.env.get(name)?.split(/\s+/) ?? []);

    if (cachesDns) process.dnsCache = createDnsCache(machine, process, options, scriptOptions);
    this.env = new Map(options.env);
    this.cwd = options.cwd;
    this.streams = options.streams ?? standardStreams(options.terminal);
    this.stdin = this.inputFrom(this.streams.stdin);
    this.stdout = new ProcessOutput(process, this.streams.stdout, false, (pipe) =>
      this.checkPipe(pipe),
    );

    this.stderr = new ProcessOutput(process, this.streams.stderr, true);
    this.terminal = options.terminal?.serve(process);
    this.clock = createClock(machine, process);
    this.net = createNetwork(machine, process);
    this.disk = new ProcessDisk(machine, process);
    attachStreams(machine, process, this.streams, options);
  }

  get pid(): number {
    return this.process.pid;
  }

  get ppid(): number {
    return this.process.ppid;
  }

  get user(): string {
    return this.process.user;
  }

  get argv(): readonly string[] {
    return this.process.argv;
  }

  // --- time --------------------------------------------------------------------------------

  sleep(ms: number, until?: PromiseLike<unknown>, origin?: TimerOrigin): Promise<void> {
    this.guard('sleep');
    return this.machine.promise<void>(this.process, (resolve) => {
      const end = () => {
        timer.cancel();
        forget?.();
        resolve();
      };
      const timer = armTimer(this.machine, this.process, ms, end, origin);
      const forget = until && this.sleepers.add(until, end);
    });
  }

  timer(delayMs: number, fire: () => void, origin?: TimerOrigin): Timer {
    this.guard('timer');
    return armTimer(this.machine, this.process, delayMs, fire, origin);
  }

  soon(task: () => void): void {
    this.guard('soon');
    this.machine.post(this.process, task);
  }

  promise<T>(
    start: (resolve: (value: T) => void, reject: (error: Error) => void) => void,
  ): Promise<T> {
    this.guard('promise');
    return this.machine.promise(this.process, start);
  }

  forever(): Promise<never> {
    return this.never;
  }

  random(label: string): Random {
    return this.machine.random(`${this.process.program.name}/${label}`);
  }

  thread(name: string): Thread {
    const { machine, process, threads } = this;
    const create = () => new ProcessThread(machine, process, () => threads.delete(name));
    return {
      run: (task) => threads.getOrInsertComputed(name, create).run(task),
      get queued() {
        return threads.get(name)?.queued ?? 0;
      },
    };
  }

  lock(name: string): Lock {
    return this.locks.getOrInsertComputed(name, () => new ProcessLock(this.machine, this.process));
  }

  // --- output and trace --------------------------------------------------------------------

  print(text: string): void {
    this.stdout.write(`${text}\n`);
  }

  fail(code: number, text: string): number {
    this.stderr.write(`${text}\n`);
    return code;
  }

  usage(): number {
    const { name, usage = name } = this.process.program;
    this.machine.control.recordGap(this.process, { kind: 'usage', tool: name });
    return this.fail(USAGE_EXIT_CODE, `usage: ${usage}`);
  }

  conf(file: string): Readonly<Record<string, unknown>> {
    const { conf } = this.process.program;
    if (!conf) throw new SystemError('ENOENT', file);
    return conf(file, (path) => (this.disk.exists(path) ? this.disk.readText(path) : undefined));
  }

  observe(name: string, data: TraceData = {}, awaits?: readonly string[]): void {
    this.guard('observe');
    const { process } = this;
    const kind = this.kinds.get(name) ?? this.addKind(name);
    const mistakes = process.program.checkEvent?.(name, kind, data);
    if (mistakes) for (const mistake of mistakes) this.observeWithPlace(mistake);
    const line = process.program.markLine?.();
    this.checkTraps('before', kind, data);
    if (process.stopped) process.held.add(this.emit.bind(this, kind, data, awaits, line));
    else this.emit(kind, data, awaits, line);
  }

  private addKind(name: string): string {
    const { plugin } = this.process.program;
    const kind = plugin === undefined || name.includes('/') ? name : `${plugin}/${name}`;
    this.kinds.set(name, kind);
    return kind;
  }

  private emit(kind: string, data: TraceData, awaits?: readonly string[], line?: LineMark): void {
    const { machine, process } = this;
    process.lastObserved = machine.lane.emit(kind, data, process.pid, awaits);
    if (line) machine.callLog.emitted(process, kind, process.lastObserved.sequence, line);
    this.checkTraps('after', kind, data);
  }

  caveat(caveat: Caveat): void {
    this.guard('caveat');
    if ('bug' in caveat && this.release.fixedBugs.includes(caveat.bug)) return;
    this.machine.control.recordCaveat(this.process, caveat);
  }

  ranOut(key: string, amount: number): void {
    this.guard('ranOut');
    this.machine.lane.annotateOnce(`${RAN_OUT_TAG} ${key}`, [RAN_OUT_TAG, key, String(amount)]);
  }

  reportObservation(observation: Observation, step?: string): void {
    this.guard('reportObservation');
    this.machine.control.observe(this.process, observation, step);
  }

  reportCapped(capped: CappedTime): void {
    this.guard('reportCapped');
    const words = toCappedAnnotation(capped, this.process.program.name);
    this.machine.lane.annotateOnce(words.join(' '), words);
  }

  reportOptionalSync(sync: OptionalSync): void {
    this.guard('reportOptionalSync');
    this.machine.optionalSyncs.add(sync);
  }

  requestExtraSync(): boolean {
    this.guard('requestExtraSync');
    const { isInBuiltInStage = false } = this.process.launchContext;
    return isInBuiltInStage && !this.machine.options.disk.isolated;
  }

  reportDeletion(store: string, path: string): void {
    this.guard('reportDeletion');
    this.machine.audit.deletes(this.process, store, path);
  }

  show(shown: Shown): void {
    this.guard('show');
    const { lane } = this.machine;
    const { program, pid } = this.process;
    if (lane.annotationCount <= MAX_DIAGRAM_ANNOTATIONS)
      lane.annotate(toDiagramAnnotation(shown, program.name, pid, lane.annotationCount));
  }

  state(name: string, rank = 0): void {
    this.guard('state');
    const data = { role: this.process.program.name, state: name, rank };
    const { machine, process } = this;
    const line = process.program.markLine?.();
    process.whenRunning(() => {
      const event = machine.lane.emit(EVENT_KIND.state, data, process.pid);
      process.lastStateEvent = event;
      if (line) machine.callLog.emitted(process, EVENT_KIND.state, event.sequence, line);
    });
  }

  reportSession(id: bigint, change: SessionChange): void {
    const { process } = this;
    if (process.program.kind !== 'role') return;
    process.whenRunning(() => this.publish(afterSessionChange(process.published, `${id}`, change)));
  }

  reportChange(): void {
    this.machine.audit.reportChange(this.process);
  }

  reportTransient(shown: Transient): void {
    this.machine.lane.sendToTimelineFirst([SHOWED_TRANSIENT, this.pid, shown]);
  }

  inspectFiles(inspection: FileInspection): void {
    const { machine, process } = this;
    const publish = (damagedFiles: readonly DamagedFile[]) => this.publish({ damagedFiles });
    process.fileInspector ??= new FileInspector(machine.lane, machine.disk, process, publish);
    process.fileInspector.add(inspection, machine.audit.changedPaths);
  }

  reportMember({ role, host, id = host, isLive }: MemberReport): void {
    const { machine, process } = this;
    const { names } = machine.net;
    process.whenRunning(() => {
      if (!process.alive) return;
      const name = names.hostAt(names.lookUp(host) ?? '')?.name ?? host;
      const master = { pid: this.pid, event: process.lastStateEvent ?? process.startEvent! };
      sendMemberReport(machine.lane, master, { role, host: name, id, isLive });
    });
  }

  publish(values: Published): void {
    const { machine, process } = this;
    const { names } = machine.net;
    // Past the cache of a JVM, which must not learn a name from this.
    const nameOf = (written: string) => names.hostAt(names.lookUp(written) ?? '')?.name ?? written;
    process.whenRunning(() => {
      // Daemons publish the same values with every heartbeat.
      const { lastPublish } = this;
      if (lastPublish?.names === names.version && isSameJson(values, lastPublish.values)) return;

      const kept = isImmutable(values) ? values : JSON.parse(JSON.stringify(values));
      this.lastPublish = { values: kept, names: names.version };
      const text = JSON.stringify({ ...process.published, ...withHostNames(values, nameOf) });
      if (!process.alive || text === JSON.stringify(process.published)) return;

      // This drops undefined values.
      const published = JSON.parse(text) as Published;
      process.published = published;

      const reason = values.defect ? process.lastObserved : undefined;
      const event = reason ?? process.lastStateEvent ?? process.startEvent!;
      sendPublished(machine.lane, { pid: this.pid, role: process.program.name, event }, published);
    });
  }

  expose(view: string, read: (argument: string) => TraceValue): void {
    this.guard('expose');
    this.process.views.set(view, read);
  }

  onCommand(name: string, handler: (argument: TraceValue) => void): void {
    this.guard('onCommand');
    this.process.commands.set(name, handler);
  }

  get release(): Release {
    return this.process.program.release ?? MODELLED_RELEASE;
  }

  callOrigin(): CallOrigin | undefined {
    return this.process.program.callOrigin?.();
  }

  beginCall(call: RemoteCall, connection: Connection): void {
    this.process.whenRunning(() => this.passCall('request', call, connection));
  }

  endCall(call: RemoteCall, connection: Connection): boolean {
    return this.passCall('answer', call, connection);
  }

  logCall(call: RemoteCall): CallAttempt {
    const { machine, process } = this;
    return process.alive ? machine.callLog.begin(process, call) : NO_ATTEMPT;
  }

  logNotification(message: RemoteCall, server: SocketAddress): void {
    this.machine.callLog.notified(this.process, message, server);
  }

  hook(name: string): boolean {
    return this.process.hooks.has(name);
  }

  // --- processes ---------------------------------------------------------------------------

  onSignal(signal: 'TERM' | 'INT' | 'HUP', handler: () => void): void {
    this.guard('sigaction');
    this.process.handlers.set(signal, handler);
  }

  onPause(handler: (pausedMs: number) => void): void {
    this.guard('onPause');
    this.process.pauseHandlers.push(handler);
  }

  exit(code: number): never {
    this.guard('exit');
    this.machine.table.end(this.process, { code });
    this.process.leaveSyscall('exit');
    throw PROCESS_ENDED;
  }

  spawn(argv: readonly string[], options: SpawnOptions = {}): Child {
    this.guard('spawn');
    const { env = this.env, cwd = this.cwd } = options;
    const path = findExecutable(this.machine.disk, argv[0]!, env, cwd);
    const program = parseProgramHeader(this.machine.disk.readHead(path));
    if (program === undefined) throw new SystemError('ENOEXEC', path);
    return this.start(program, [path, ...argv.slice(1)], options);
  }

  spawnProgram(program: string, argv: readonly string[], options: SpawnOptions = {}): Child {
    this.guard('spawn');
    return this.start(program, argv, options);
  }

  pipe(): Pipe {
    this.guard('pipe');
    return new BytePipe();
  }

  kill(pid: number, signal: Signal): void {
    this.guard('kill');
    this.machine.table.kill(this.process, pid, signal);
    this.process.leaveSyscall('kill');
    if (!this.process.alive) throw PROCESS_ENDED;
  }

  setJavaCommand(java: readonly string[]): void {
    this.guard('setJavaCommand');
    this.process.java ??= java;
  }

  processes(): ProcessInfo[] {
    this.guard('processes');
    return this.machine.table.list();
  }

  // --- internals ---------------------------------------------------------------------------

  /** @throws ProcessEnded if this process is dead or is not the running process */
  private guard(call: string): void {
    const { machine, process } = this;
    if (!process.alive) throw PROCESS_ENDED;
    if (machine.lane.current !== process) {
      machine.lane.fail('kernel/foreign-wake', {
        process: process.title,
        host: this.host.name,
        call: process.lastCall,
      });
      throw PROCESS_ENDED;
    }
    this.checkTraps('before', call);
    process.lastCall = call;
  }

  /** SIGPIPE, which JVMs and daemons ignore. */
  private checkPipe(pipe: BytePipe): void {
    const { kind, jvm } = this.process.program;
    if (kind !== 'command' || jvm || !pipe.isBroken(this.machine.lane.now)) return;

    const { process } = this;
    if (process.trapsBrokenPipe || process.launchContext.ignoredSignals.includes('PIPE'))
      this.machine.control.recordGap(process, { kind: 'simplified', name: 'a trap of PIPE' });
    this.exit(SIGPIPE_EXIT_CODE);
  }

  /** Observes each mistake once, since finding its line takes a stack trace. */
  private observeWithPlace(mistake: Observation): void {
    const key = JSON.stringify(mistake);
    this.reportedMistakes ??= new Set();
    if (this.reportedMistakes.has(key)) return;

    this.reportedMistakes.add(key);
    const located = { ...mistake, place: this.callOrigin()?.place };
    this.machine.control.observe(this.process, located);
  }

  private passCall(stage: 'request' | 'answer', call: RemoteCall, connection: Connection): boolean {
    const { machine, process } = this;
    machine.audit.calls.remote(process, stage, call, connection);
    return machine.control.calls.pass(process, stage, call, connection);
  }

  private checkTraps(when: 'before' | 'after', subject: string, data?: TraceData): void {
    if (this.machine.control.armed.hasTraps) this.passCheckpoint(when, subject, data);
  }

  /** Apart from its check, since V8 allocates what a closure captures as soon as the function is entered. */
  private passCheckpoint(when: 'before' | 'after', subject: string, data?: TraceData): void {
    const { armed } = this.machine.control;
    // A paused process has not really come this far.
    this.process.whenRunning(() => armed.onCheckpoint(this.process, when, subject, data));
    if (!this.process.alive) throw PROCESS_ENDED;
  }

  inputFrom(source: Source): ProcessInput {
    return new ProcessInput(this.process, source, (wait) => this.until(wait));
  }

  /** Waits until these outputs of `<(…)` are ordinary files. Other paths are skipped. */
  async awaitSubstitutions(paths: readonly string[]): Promise<void> {
    const { control, disk, table } = this.machine;
    for (const path of paths) {
      const pipe = table.substitutions.running.get(path);
      if (!pipe) continue;

      control.recordGap(this.process, { kind: 'simplified', name: EARLY_READING });
      table.substitutions.complete(disk, path, await this.inputFrom(pipe).readAll());
    }
  }

  /** Converts a ready callback into a promise. The reader wakes in a separate event. */
  private until(wait: (ready: () => void) => void): Promise<void> {
    const { machine, process } = this;
    return machine.promise<void>(process, (resolve) =>
      wait(() => machine.post(process, () => resolve())),
    );
  }

  private start(program: string, argv: readonly string[], options: DescriptorOptions): Child {
    const { machine, process } = this;
    const { user = process.user, gapOwner = process.gapOwner } = options;
    if (user !== process.user && !process.isPrivileged) throw new SystemError('EPERM', user);

    const child = machine.table.start(program, argv, {
      ppid: options.detached ? 1 : process.pid,
      user,
      env: options.env ?? this.env,
      cwd: options.cwd ?? this.cwd,
      java: options.java,
      mainClass: options.mainClass,
      streams: childStreams(machine, process, this.streams, options),
    });
    child.launchContext = { ...process.launchContext, gapOwner };
    child.missing = options.missing ?? process.missing;
    if (options.takesSignals) process.successor = child;

    const exited = machine.table.exitOf(child, process);
    process.leaveSyscall('spawn');
    return { pid: child.pid, exited };
  }
}
