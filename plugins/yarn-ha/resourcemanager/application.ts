/** `RMAppImpl`: the state machine of an application, with its attempts and its recovery. */

import { msg } from '../../../core/plugin/internal.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { StateOf } from '../lifecycle.ts';
import { Lifecycle, transitionTable } from '../lifecycle.ts';
import { isMutantOn } from '../mutants.ts';
import { yarnException } from '../protocols/exceptions.ts';
import type { ApplicationReport, ApplicationState, Submission } from '../records/application.ts';
import { parseAttemptId } from '../records/ids.ts';
import { traceOf } from '../trace.ts';
import { timeText } from '../web/times.ts';
import { Attempt, type AttemptOwner } from './attempt.ts';
import { LogAggregationProgress } from './log-aggregation-progress.ts';
import type { RecoveredApplication } from './recovery/state-store.ts';
import type { StoredApplication } from './recovery/stored-records.ts';
import type { RMContext } from './rm-context.ts';
import { queueNamed } from './scheduler/queues.ts';
import { resourceUsage } from './scheduler/usage.ts';

const LOGGER = 'rmapp.RMAppImpl';
const QUEUE_INVALID =
  'org.apache.hadoop.yarn.server.resourcemanager.scheduler.QueueInvalidException';
const ATTEMPTS_MAY_COUNT = {
  notModelled: msg`[attempts-lost-in-reboots] the loss of attempts in a reboot`,
  what: msg`[reboots-use-up-attempts] each reboot of the ApplicationMaster's host can cost a real job an attempt, so it may fail`,
  isLenient: true,
};

// biome-ignore format: a table
const TABLE = transitionTable(
  [['NEW'], ['NEW_SAVING'], ['SUBMITTED'], ['ACCEPTED'], ['RUNNING'], ['KILLING'], ['FINAL_SAVING'], ['FINISHING'], ['FINISHED', 'FAILED', 'KILLED']],
  {
    //                     NEW      NEW_SAVING  SUBMITTED  ACCEPTED  RUNNING   KILLING   FINAL_SAVING  FINISHING  over
    START:                ['store', '-',        '-',       '-',      '-',      '-',      '-',          '-',       '-'],
    APP_NEW_SAVED:        ['-',     'admit',    '-',       '-',      '-',      '-',      '-',          '-',       '-'],
    APP_REJECTED:         ['fail',  'fail',     'fail',    '-',      '-',      '-',      '-',          '-',       '-'],
    ATTEMPT_REGISTERED:   ['-',     '-',        '-',       'run',    '-',      '-',      '-',          '-',       '-'],
    ATTEMPT_UNREGISTERED: ['-',     '-',        '-',       'store',  'store',  'store',  '-',          '-',       '-'],
    ATTEMPT_FINISHED:     ['-',     '-',        '-',       'store',  'store',  'store',  'later',      'finish',  '-'],
    ATTEMPT_FAILED:       ['-',     '-',        '-',       'retry',  'retry',  'killed', '-',          '-',       '-'],
    ATTEMPT_KILLED:       ['-',     '-',        '-',       'killed', 'killed', 'killed', '-',          '-',       '-'],
    KILL:                 ['end',   'end',      'end',     'stop',   'stop',   '-',      '-',          '-',       '-'],
  },
);

type State = StateOf<typeof TABLE>;
type Final = NonNullable<StoredApplication['final']>;

export class Application implements AttemptOwner {
  readonly attempts: Attempt[] = [];
  /** The nodes that ran its containers, and must clean up when it ends. */
  readonly ranOn = new Set<string>();
  private readonly shutDownNodes = new Set<string>();
  readonly logAggregation: LogAggregationProgress;
  private readonly life = new Lifecycle(TABLE, 'NEW');
  /** The diagnostics from the kill request, if there was one. */
  private killedBecause: string | undefined;
  /** The state that clients see, which lags while a final state is being saved. */
  private shown: ApplicationState = 'NEW';
  private final: Final | undefined;
  private launchTime = 0;

  constructor(
    private readonly context: RMContext,
    public submission: Submission,
    readonly user: string,
    readonly submitTime: number,
    private readonly startTime: number,
  ) {
    this.logAggregation = new LogAggregationProgress(context.process, this.ranOn);
  }

  private get state(): State {
    return this.life.state;
  }

  get applicationId(): string {
    return this.submission.applicationId;
  }

  get queuePath(): string {
    const { queue } = this.submission;
    return queueNamed(this.context.scheduler.queues, queue)?.path ?? queue;
  }

  get current(): Attempt | undefined {
    return this.attempts.at(-1);
  }

  attempt(attemptId: string): Attempt | undefined {
    return this.attempts.find((attempt) => attempt.attemptId === attemptId);
  }

  get isFinal(): boolean {
    return this.state === 'FINISHED' || this.state === 'FAILED' || this.state === 'KILLED';
  }

  /** Whether its final state is in the state store, so that its ApplicationMaster may exit. */
  get isFinalStored(): boolean {
    return this.isFinal || this.state === 'FINISHING';
  }

  // --- start -----------------------------------------------------------------------------------

  async submit(): Promise<void> {
    const { process, store, tokens } = this.context;
    const invalid = this.submission.master.tokens && (await tokens.failureOf(this.submission));
    if (invalid) return this.reject(invalid);
    this.life.on('START', {
      store: async () => {
        process.log.info(LOGGER, `Storing application with id ${this.applicationId}`);
        this.move('NEW_SAVING', 'START');
        if (!isMutantOn(process.sys, 'forget-application'))
          await store.storeApplication(this.stored, true);
        this.life.on('APP_NEW_SAVED', { admit: () => this.admit('APP_NEW_SAVED') });
      },
    });
  }

  private admit(event: string): void {
    this.move('SUBMITTED', event);
    const refused = this.refusal();
    if (refused !== undefined) return this.reject(refused);
    const text = `Accepted application ${this.applicationId} from user: ${this.user}, in queue: ${this.submission.queue}`;
    this.context.process.log.info('capacity.CapacityScheduler', text);
    this.move('ACCEPTED', 'APP_ACCEPTED');
    this.startAttempt();
  }

  private reject(why: string): void {
    this.life.on('APP_REJECTED', { fail: () => this.end('FAILED', 'APP_REJECTED', why) });
  }

  private refusal(): string | undefined {
    const { queue } = this.submission;
    const found = queueNamed(this.context.scheduler.queues, queue);
    const who = `Application ${this.applicationId} submitted by user ${this.user}`;
    if (!found) return `${who} to unknown queue: ${queue}`;
    if (found.children.length > 0) return `${who} to non-leaf queue: ${queue}`;
    const stopped = `org.apache.hadoop.security.AccessControlException: Queue ${found.path} is STOPPED. Cannot accept submission of application: ${this.applicationId}`;
    return found.state === 'STOPPED' ? stopped : undefined;
  }

  private startAttempt(): void {
    const attempt = new Attempt(this.context, this, (this.current?.number ?? 0) + 1);
    this.attempts.push(attempt);
    const text = `Registering app attempt : ${attempt.attemptId}`;
    this.context.process.log.info('resourcemanager.ApplicationMasterService', text);
    attempt.start();
  }

  launched(): void {
    if (this.launchTime > 0) return;
    this.launchTime = this.context.process.sys.clock.wall();
    void this.context.store.storeApplication(this.stored, false);
  }

  attemptRegistered(): void {
    this.life.on('ATTEMPT_REGISTERED', { run: () => this.move('RUNNING', 'ATTEMPT_REGISTERED') });
  }

  /** Has no effect on an application that is ending. @throws JavaException before it is accepted */
  async changePriority(priority: number): Promise<void> {
    const { current, state } = this;
    if (this.final || state === 'KILLING') return;
    if (!current) throw yarnException(`Application in ${state} state cannot update priority.`);
    if (priority === this.submission.priority) return;
    this.submission = { ...this.submission, priority };
    current.scheduled.priority = priority;
    await this.context.store.storeApplication(this.stored, false);
  }

  // --- ends --------------------------------------------------------------------------------------

  attemptUnregistered(attempt: Attempt): void {
    this.life.on('ATTEMPT_UNREGISTERED', {
      store: () => this.end('FINISHING', 'ATTEMPT_UNREGISTERED', finalDiagnostics(attempt)),
    });
  }

  /** An attempt has reached its final state. */
  attemptFinished(attempt: Attempt): void {
    const event = `ATTEMPT_${attempt.state}`;
    const killed = () => this.end('KILLED', event, this.killedBecause ?? attempt.diagnostics);

    if (attempt.state === 'KILLED') this.life.on('ATTEMPT_KILLED', { killed });
    else if (attempt.state === 'FAILED')
      this.life.on('ATTEMPT_FAILED', { killed, retry: () => this.attemptFailed(attempt) });
    else {
      this.life.on('ATTEMPT_FINISHED', {
        store: () => this.end('FINISHED', event, finalDiagnostics(attempt)),
        finish: () => {
          this.move('FINISHED', event);
          this.cleanUp();
        },
      });
    }
  }

  private attemptFailed(attempt: Attempt): void {
    const { process } = this.context;
    const { applicationId, failures, globalLimit, mostAttempts: most } = this;
    // A limit of one also forbids a new attempt after a failure that does not count.
    const isLast = most === 1 || failures >= most;
    const text =
      most === 1
        ? `Max app attempts is 1 for ${applicationId}, preventing further attempts.`
        : `The number of failed attempts is ${failures}. The max attempts is ${most}`;
    process.log.info(LOGGER, text);

    if (!isLast || isMutantOn(process.sys, 'ignore-attempt-limit')) {
      this.move('ACCEPTED', 'ATTEMPT_FAILED');
      return this.startAttempt();
    }

    const limits =
      most === globalLimit ? '' : ` (global limit =${globalLimit}; local limit is =${most})`;
    const why = `Application ${applicationId} failed ${most} times${limits} due to ${attempt.diagnostics}. Failing the application.`;
    void this.end('FAILED', 'ATTEMPT_FAILED', why);
  }

  /**
   * Notes a job that may not survive the shutdown of its nodes. Here, a container that goes down with its node is
   * aborted, which costs no attempt. In a real reboot the ApplicationMaster can end first, with status 143, which does.
   * Any of the nodes counts, since a real ApplicationMaster need not run where the simulated one does.
   */
  nodeHasShutDown(nodeId: string): void {
    this.shutDownNodes.add(nodeId);
    if (this.shutDownNodes.size >= this.mostAttempts)
      this.context.process.sys.caveat(ATTEMPTS_MAY_COUNT);
  }

  /** The number of failed attempts that count towards the limit. */
  get failures(): number {
    return this.attempts.filter(({ isToBlame }) => isToBlame).length;
  }

  /** The application's requested maximum number of attempts, capped by the ResourceManager's limit. */
  get mostAttempts(): number {
    const { maxAttempts } = this.submission;
    return maxAttempts > 0 ? Math.min(maxAttempts, this.globalLimit) : this.usualLimit;
  }

  private get usualLimit(): number {
    return this.context.process.conf.read(yarnKeys['yarn.resourcemanager.am.max-attempts']);
  }

  private get globalLimit(): number {
    const key = yarnKeys['yarn.resourcemanager.am.global.max-attempts'];
    return this.context.process.conf.read(key) ?? this.usualLimit;
  }

  kill(diagnostics: string): void {
    this.life.on('KILL', {
      end: () => this.end('KILLED', 'KILL', diagnostics),
      stop: () => {
        this.killedBecause = diagnostics;
        this.move('KILLING', 'KILL');
        this.current?.kill(diagnostics);
      },
    });
  }

  /** Stores the final state. In `FINISHING`, the ApplicationMaster still runs. */
  private async end(
    to: Final['state'] | 'FINISHING',
    event: string,
    diagnostics: string | undefined,
  ): Promise<void> {
    const { process, store } = this.context;
    const state = to === 'FINISHING' ? 'FINISHED' : to;
    this.final = { state, diagnostics, finishTime: process.sys.clock.wall() };
    process.log.info(LOGGER, `Updating application ${this.applicationId} with final state: ${to}`);
    this.move('FINAL_SAVING', event);
    await store.storeApplication(this.stored, false);
    if (to === 'FAILED') process.log.info(LOGGER, diagnostics ?? '');
    this.move(to, 'APP_UPDATE_SAVED');
    if (this.isFinal) this.cleanUp();
    this.life.dispatchDeferred();
  }

  private cleanUp(): void {
    this.logAggregation.applicationEnded();
    void this.context.tokens.remove(this.submission);
    for (const nodeId of this.ranOn)
      this.context.nodes.cleanApplication(nodeId, this.applicationId);
    this.context.applicationEnded(this.applicationId);
  }

  // --- recovery ------------------------------------------------------------------------------------

  recover({ application, attempts }: RecoveredApplication): void {
    const { log, sys } = this.context.process;
    const runsAgain = isMutantOn(sys, 'run-finished-again');
    this.final = runsAgain ? undefined : application.final;
    this.launchTime = application.launchTime ?? 0;

    const known = application.final?.state ?? 'NONE';
    const text = `Recovering app: ${this.applicationId} with ${attempts.length} attempts and final state = ${known}`;
    log.info(LOGGER, text);

    for (const stored of attempts) {
      const number = parseAttemptId(stored.attemptId).attempt;
      const attempt = new Attempt(this.context, this, number, stored.startTime);
      this.attempts.push(attempt);
      attempt.recover(stored, stored === attempts.at(-1) ? this.final?.state : 'FAILED');
    }

    if (this.final) {
      this.move(this.final.state, 'RECOVER');
      this.logAggregation.applicationEnded();
      return this.context.applicationEnded(this.applicationId);
    }

    void this.context.tokens.recover(this.submission);
    const { current } = this;
    if (!current) return this.admit('RECOVER');

    const lost = this.lostQueue();
    this.move('ACCEPTED', 'RECOVER');
    if (current.final && !runsAgain) this.attemptFinished(current);
    if (lost !== undefined) this.kill(lost);
    else if (runsAgain) this.startAttempt();
  }

  /** Why to kill the application if its queue no longer exists. @throws JavaException with `application.fail-fast` */
  private lostQueue(): string | undefined {
    const { queues, limits } = this.context.scheduler;
    const { queue } = this.submission;
    const found = queueNamed(queues, queue);
    if (found?.children.length === 0) return undefined;
    if (limits.failsFast) {
      const text = `Queue named ${queue} ${found ? 'is no longer a leaf queue' : 'missing'} during application recovery.`;
      throw new JavaException(QUEUE_INVALID, text);
    }
    const why = found ? 'is no longer a leaf queue' : 'no longer exists';
    return `Application killed on recovery as it was submitted to queue ${queue} which ${why} after restart.`;
  }

  // --- reports ---------------------------------------------------------------------------------------

  get report(): ApplicationReport {
    const { current, final, submission } = this;
    const state = this.isFinal ? (this.state as ApplicationState) : this.shown;
    const logAggregationStatus = this.logAggregation.readStatus();

    return {
      applicationId: this.applicationId,
      currentAttemptId: current?.attemptId ?? '',
      name: submission.name,
      type: submission.type,
      user: this.user,
      queue: submission.queue,
      priority: submission.priority,
      tags: submission.tags,
      state,
      finalStatus: this.finalStatus,
      progress: state === 'FINISHED' ? 1 : (current?.progress ?? 0),
      trackingUrl: final && !current ? this.pageUrl : (current?.trackingUrl ?? 'N/A'),
      originalTrackingUrl: current?.report.originalTrackingUrl ?? 'N/A',
      host: current?.host ?? 'N/A',
      rpcPort: current?.rpcPort ?? -1,
      startTime: this.startTime,
      launchTime: this.launchTime,
      finishTime: final?.finishTime ?? 0,
      diagnostics: final ? (final.diagnostics ?? current?.diagnostics ?? '') : this.waiting,
      usage: resourceUsage(
        this.attempts.map(({ scheduled }) => scheduled),
        this.context.process.sys.clock.wall(),
      ),
      ...(logAggregationStatus && { logAggregationStatus }),
    };
  }

  private get pageUrl(): string {
    return `http://${this.context.webAddress}/cluster/app/${this.applicationId}`;
  }

  private get finalStatus(): ApplicationReport['finalStatus'] {
    if (this.state === 'FAILED' || this.state === 'KILLED') return this.state;
    // Only the record of the attempt has the status. If that is lost, a finished application has failed.
    return this.current?.final?.status ?? (this.state === 'FINISHED' ? 'FAILED' : 'UNDEFINED');
  }

  /** Why an accepted application does not run yet. */
  private get waiting(): string {
    const { current } = this;
    if (!current || this.state !== 'ACCEPTED') return '';
    const reason = this.context.scheduler.waitingReason(current.scheduled);
    return reason === undefined ? '' : `[${timeText(this.startTime)}] ${reason}`;
  }

  get stored(): StoredApplication {
    const { submission, user, submitTime, startTime, launchTime, final } = this;
    return { submission, user, submitTime, startTime, launchTime: launchTime || undefined, final };
  }

  private move(to: State, event: string): void {
    const { log, sys } = this.context.process;
    const text = `${this.applicationId} State change from ${this.state} to ${to} on event = ${event}`;
    log.info(LOGGER, text);

    const before = this.state === 'NEW' ? undefined : this.shown;
    this.life.state = to;
    this.context.scheduler.counts.application(this, to, event);
    if (to === 'FINISHING') this.shown = 'FINISHED';
    else if (to !== 'FINAL_SAVING' && to !== 'KILLING') this.shown = to;
    if (before === this.shown) return;

    const { applicationId: application, shown } = this;
    const { finalStatus: status } = this;
    const unusual = shown === 'FINISHED' && status !== 'SUCCEEDED' && { status };
    traceOf(sys).observe('yarn-ha/application', {
      application,
      name: this.submission.name,
      state: shown,
      ...unusual,
    });
  }
}

/** The attempt's final diagnostics. Undefined if they are empty and the status is SUCCEEDED or UNDEFINED. */
function finalDiagnostics({ final }: Attempt): string | undefined {
  return final?.status === 'SUCCEEDED' || final?.status === 'UNDEFINED'
    ? final.diagnostics || undefined
    : final?.diagnostics;
}
