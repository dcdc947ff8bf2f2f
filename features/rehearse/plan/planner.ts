/**
 * Builds a plan from the plugins' procedures, and tracks the files and daemons after each command.
 *
 * Nothing runs here. A procedure calls the methods of `Rollout`, which are documented there. They append to `steps` and
 * advance `state`, the predicted cluster from which later steps and rollbacks are planned.
 *
 * A daemon is "outdated" if a setting that it reads has changed since it loaded its files, or if its restart is forced.
 * "Guards" are the checks that must pass before a step stops a daemon or edits a file.
 */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { ClusterPlan, HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type {
  Rollout,
  SettingChange,
  SettingEdit,
  ShellCommand,
} from '../../../core/plugin/declarations/procedure.ts';
import { masterRoleQuorums, voteOf } from '../../../core/scenario/single-points.ts';
import { joinNames } from '../../../report/document/wording.ts';
import { changesBetween, withEdits } from '../../changes/settings.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { FileEditor } from '../runbook/edit-commands.ts';
import { commandsOf, type PlannedCommand } from '../runbook/shell-commands.ts';
import { planClientRestart } from './clients.ts';
import {
  afterCommand,
  afterLiveEdit,
  type ClusterState,
  clusterIn,
  type Revision,
  type RunningDaemon,
} from './cluster-state.ts';
import {
  intersectDaemons,
  joinCommands,
  type NotReadBack,
  type PlanStep,
  type StepCommands,
  type TrialDaemon,
} from './plan.ts';
import { type PodReplacement, podEditCommands, podReplacementStep } from './pods.ts';
import { planReadBack } from './read-back.ts';
import type { RoleCatalog } from './roles.ts';

export interface TrackedStep extends PlanStep, StepCommands {
  readonly typed: StepCommands['typed'];
  /** The cluster state after each of `typed` or, if there are pods, of `commands`. */
  readonly states: readonly ClusterState[];
  /** The daemons that the step stops and starts again. */
  readonly restarts?: readonly TrialDaemon[];
  /** True if the daemons in `restarts` were down before the step. */
  readonly restartsFailedDaemon?: boolean;
}

export interface TrackedPlan {
  readonly steps: readonly TrackedStep[];
  readonly initial: ClusterState;
}

export type Edits = (host: HostPlan, wanted: HostPlan) => readonly SettingEdit[];

/** The timeout of pre-stop checks. It is short, since a healthy cluster passes them immediately. */
const BEFORE_STOP_LIMIT_MS = 120_000;

export class Planner implements Rollout {
  readonly steps: TrackedStep[] = [];
  /** Describes the change being planned, for the error that `refuse` throws. */
  task = '';
  readonly editor: FileEditor;
  private cached: { readonly state: ClusterState; readonly cluster: ClusterPlan } | undefined;

  constructor(
    private readonly subject: RolloutClusters,
    private readonly roles: RoleCatalog,
    public state: ClusterState,
    readonly target: ClusterPlan,
    /**
     * Set when planning a rollback: a prefix that keeps its fault handles distinct from the plan's and other
     * rollbacks'.
     */
    private readonly rollback?: string,
  ) {
    this.editor = new FileEditor(subject, roles);
  }

  get cluster(): ClusterPlan {
    const { state } = this;
    if (this.cached?.state !== state)
      this.cached = { state, cluster: clusterIn(state, this.subject.cluster.model) };
    return this.cached.cluster;
  }

  /** The cluster without the daemons that have not passed their health checks yet. */
  private get settled(): ClusterPlan {
    const daemons = this.state.daemons.filter(({ isUnchecked }) => !isUnchecked);
    return clusterIn({ ...this.state, daemons }, this.subject.cluster.model);
  }

  host(name: string): HostPlan {
    return hostNamed(this.cluster.hosts, name)!;
  }

  step(title: string, commands: readonly ShellCommand[], why?: string): void {
    const [inner] = stoppedBy(commands);
    const startsDaemon = commands.some(({ effect }) => effect?.is === 'start');
    const outer = inner && startsDaemon ? this.outerDaemonOf(inner) : undefined;
    const around =
      outer && this.roles.procedureOf(outer.role)!.around!.commands(this.host(outer.host), this);
    const allCommands = around ? [...around.before, ...commands, ...around.after] : commands;
    const fullTitle = outer ? `${title}, and its ${outer.role}` : title;
    this.addStep(
      fullTitle,
      [...this.checksBeforeStop(stoppedBy(allCommands)), ...allCommands],
      why,
    );
  }

  /** Appends a step that restarts daemons which are already down or broken, and so need no pre-stop checks. */
  restartFailed(daemons: readonly TrialDaemon[]): void {
    const sorted = this.roles.sorted(daemons);
    const { host, role } = sorted[0]!;
    if (this.subject.pods.has(host)) this.replacePod(host, role, { isDown: true });
    else
      this.addStep(`Bring back ${joinNames(sorted.map(({ role }) => role))} on ${host}`, [
        ...sorted.toReversed().map(({ role }) => this.stop(host, role)),
        ...sorted.flatMap(({ role }) => [this.start(host, role), ...this.checks(host, role)]),
        ...sorted.flatMap(
          ({ role }) =>
            this.roles.procedureOf(role)?.afterRevival?.(this.host(host), this.cluster) ?? [],
        ),
      ]);
    this.steps.push({ ...this.steps.pop()!, restartsFailedDaemon: true });
  }

  /** Appends the step of a rollback that stops a daemon which the plan has added. */
  retire({ host, role }: TrialDaemon): void {
    const { settled } = this;
    const handOver = this.roles.procedureOf(role)?.handOver?.(this.host(host), settled) ?? [];
    const hasPeer = ({ hosts }: ClusterPlan) =>
      hosts.some(({ name, roles }) => name !== host && roles.includes(role));
    const why =
      hasPeer(this.cluster) && !hasPeer(settled)
        ? `No other ${role} is known to work, so clients may wait until one is back. If you can, repair that one instead.`
        : undefined;
    this.step(`Stop ${role} on ${host}`, [...handOver, this.stop(host, role)], why);
  }

  start(host: string, role: string): ShellCommand {
    return { host, run: this.roles.startLine({ host, role }), effect: { role, is: 'start' } };
  }

  stop(host: string, role: string): ShellCommand {
    return { host, run: this.roles.stopLine({ host, role }), effect: { role, is: 'stop' } };
  }

  checks(host: string, role: string): PlannedCommand[] {
    const checks = this.roles.procedureOf(role)?.checks(this.host(host), this.cluster) ?? [];
    return checks.map((check) => ({
      shows: `${role} on ${host} is ready`,
      ...check,
      isRepeated: true,
      verifies: { host, role },
    }));
  }

  edit(title: string, edits: Edits): void {
    const before = this.state;
    const files = this.editedFiles(edits);
    const edit = this.editor.edit(before.files, files);
    if (edit.changed.length === 0) return;

    const place = { backupId: this.editor.backupId, isFirst: before.history.length === 0 };
    const { change, undo } =
      this.subject.pods.size === 0
        ? edit
        : podEditCommands(this.subject, before.files, files, place);
    const history = [...before.history, { before, undo, isLive: false }];
    const after = { ...before, files, history };
    // If the edit itself triggers a pod rollout, the pre-stop checks must run before it.
    this.state = after;

    const rolled = after.daemons.filter(
      ({ host, role }) => this.isRolledByEdit(host) && this.isOutdated(host, role),
    );
    this.state = before;

    const guards = this.commandsOf([
      ...this.checksBeforeEdit(after),
      ...this.checksBeforeStop(rolled),
    ]);
    const states = [
      ...this.statePerCommand(guards, before),
      ...this.statePerCommand(change, after),
    ];
    this.state = after;
    this.steps.push({ title, ...joinCommands([guards, change]), states });
  }

  edited(edits: Edits, undo?: readonly ShellCommand[]): void {
    const before = this.state;
    const revision = { before, undo: undo && this.commandsOf(undo), isLive: true };
    this.state = {
      ...afterLiveEdit(before, this.editedFiles(edits), this.roles.registry),
      history: [...before.history, revision],
    };
    const last = this.steps.pop()!;
    this.steps.push({ ...last, states: last.states.with(-1, this.state) });
  }

  /** Appends the step that reverts the latest file change. */
  undo({ before: { files, history }, undo, isLive }: Revision): void {
    const state = {
      ...(isLive ? afterLiveEdit(this.state, files, this.roles.registry) : this.state),
      files,
      history,
    };
    const title = isLive ? 'Take the change of members back' : 'Restore the files';
    const guards = this.commandsOf(this.checksBeforeEdit(state));
    const states = [
      ...this.statePerCommand(guards, this.state),
      ...this.statePerCommand(undo!, state),
    ];
    this.state = state;
    this.steps.push({ title, ...joinCommands([guards, undo!]), states });
  }

  /** Appends the step that restarts applications, if they read a key that differs between OLD and NEW. */
  restartClients(): void {
    const step = planClientRestart(this.subject, this.roles);
    if (step) this.steps.push({ ...step, states: this.statePerCommand(step, this.state) });
  }

  /** Appends the step that reads back what differs between `other` and the target, and returns what it cannot read. */
  readBack(other: ClusterPlan): readonly NotReadBack[] {
    const { checks, notReadBack } = planReadBack(this.subject, this.roles, other, this.target);
    const states = this.statePerCommand(checks, this.state);
    if (states.length > 0) this.steps.push({ title: 'Read the values back', ...checks, states });
    return notReadBack;
  }

  /**
   * Edits the clients' files in a step that is moved to the start of the plan, after earlier steps of this kind. The
   * step gets no `states`, since they were computed for its original position.
   */
  prepareClients(title: string, edits: (host: HostPlan) => readonly SettingEdit[]): void {
    const { client } = this.subject;
    const { roles } = this.host(client);
    const earlierStepCount = this.steps.length;
    const { history } = this.state;
    this.edit(title, (host) => (host.name === client && roles.length === 0 ? edits(host) : []));
    const why =
      'Do so on each host with clients, and restart those that run. They read their files only once.';
    const added = this.steps
      .splice(earlierStepCount)
      .map((step) => ({ ...step, why, preparesClients: true }));
    const position = this.steps.filter((step) => step.preparesClients).length;
    // An additional address does no harm, so the rollback leaves it in the clients' files.
    this.state = { ...this.state, history };
    this.steps.splice(position, 0, ...added.map((step) => ({ ...step, states: [] })));
  }

  isOutdated(host: string, role: string): boolean {
    const daemon = this.running({ host, role });
    return daemon !== undefined && (!daemon.loaded || this.unreadChanges(daemon).length > 0);
  }

  update(...roles: readonly string[]): void {
    // A rollback has its own order of restarts.
    if (this.rollback !== undefined) return;
    this.updateAll(this.state.daemons.filter(({ role }) => roles.includes(role)));
  }

  updateDependents(role: string): void {
    this.update(...this.roles.dependentsOf(role));
  }

  refuse(why: string): never {
    throw new QuorateError('rehearse/unsupported', { what: this.task, why });
  }

  /**
   * Updates the daemons role by role: StatefulSet pods by descending ordinal, other hosts in file order.
   *
   * A daemon that gains a vote goes first, unless a controller decides the order. A restarted peer counts that vote in
   * its majority, so it must exist by then: when three voters become four, a peer needs three others to rejoin.
   */
  updateAll(daemons: readonly TrialDaemon[]): void {
    const rank = ({ host }: TrialDaemon) =>
      -(this.subject.pods.get(host)?.statefulSet?.ordinal ?? -this.host(host).index);
    const goesFirst = (daemon: TrialDaemon) =>
      !this.subject.pods.get(daemon.host)?.workload.isRolledOut && this.gainsVote(daemon);

    const ordered = daemons
      .toSorted((a, b) => rank(a) - rank(b))
      .toSorted((a, b) => Number(goesFirst(b)) - Number(goesFirst(a)));
    for (const daemon of this.roles.sorted(ordered)) this.updateDaemon(daemon);
  }

  /** Refreshes or restarts the daemon if its configuration is outdated. */
  updateDaemon({ host, role }: TrialDaemon): void {
    const procedure = this.roles.procedureOf(role);
    if (!procedure || !this.isOutdated(host, role)) return;

    // Update the inner daemon first. Its restart also restarts this one (see `step`), hence the second test below.
    if (procedure.around) this.updateDaemon({ host, role: procedure.around.role });
    if (!this.isOutdated(host, role)) return;

    const refreshes = this.refreshCommands({ host, role });
    if (refreshes)
      this.step(`Refresh ${role} on ${host}`, [...refreshes, ...this.checks(host, role)]);
    else if (this.subject.pods.has(host)) this.replacePod(host, role, { isDown: false });
    else if (procedure.restart) procedure.restart(this.host(host), this);
    else {
      const commands = [this.stop(host, role), this.start(host, role), ...this.checks(host, role)];
      this.step(`Restart ${role} on ${host}`, commands);
    }
  }

  /**
   * Returns an outdated daemon on this host that must be stopped before the given daemon restarts, and started after
   * it.
   */
  private outerDaemonOf({ host, role: inner }: TrialDaemon): TrialDaemon | undefined {
    const role = this.host(host).roles.find(
      (other) =>
        this.roles.procedureOf(other)?.around?.role === inner && this.isOutdated(host, other),
    );
    return role === undefined ? undefined : { host, role };
  }

  private running(daemon: TrialDaemon): RunningDaemon | undefined {
    return intersectDaemons(this.state.daemons, [daemon])[0];
  }

  /** Whether the daemon runs without a vote, although its files now give it one. */
  private gainsVote({ host, role }: TrialDaemon): boolean {
    const loaded = this.running({ host, role })?.loaded;
    if (!loaded) return false;

    const current = this.host(host);
    const hasVote = (plan: HostPlan) => voteOf(plan, role, this.roles.registry.plugins).weight > 0;
    return hasVote(current) && !hasVote({ ...current, conf: loaded });
  }

  /** Returns the commands that reload the changed settings, or undefined if the daemon needs a restart. */
  private refreshCommands(daemon: TrialDaemon): ShellCommand[] | undefined {
    const { host, role } = daemon;
    const running = this.running(daemon)!;
    if (!running.loaded || this.subject.pods.has(host)) return undefined;
    const lines = this.unreadChanges(running).map((change) =>
      this.roles.procedureOf(role)!.refreshedWith?.(change, this.host(host), this.cluster),
    );
    if (!lines.every((line) => line !== undefined)) return undefined;
    const commands = lines.map((line) => (typeof line === 'string' ? { host, run: line } : line));
    return uniqueBy(commands, ({ run }) => run).map((command) => ({
      ...command,
      refreshes: daemon,
    }));
  }

  private checksBeforeEdit(next: ClusterState): ShellCommand[] {
    // Such checks may reach other hosts, which pods cannot do.
    if (this.subject.pods.size > 0) return [];
    const after = clusterIn(next, this.subject.cluster.model);
    return this.roles.order
      .flatMap(
        (role) => this.roles.procedureOf(role)?.checksBeforeEdit?.(this.cluster, after) ?? [],
      )
      .map((check) => ({ ...check, isRepeated: true }));
  }

  private checksBeforeStop(daemons: readonly TrialDaemon[]): ShellCommand[] {
    if (daemons.length === 0) return [];

    const { settled } = this;
    const quorums = masterRoleQuorums(this.roles.registry.plugins);
    const checks = daemons.flatMap(({ host, role }) => {
      const procedure = this.roles.procedureOf(role);
      if (!this.subject.pods.has(host) || quorums.get(role) !== 'majority')
        return procedure?.checksBeforeStop?.(this.host(host), settled) ?? [];

      // Check each peer from inside its own pod, since pods may not resolve each other's host names.
      return settled.hosts
        .filter((peer) => peer.name !== host && peer.roles.includes(role))
        .flatMap(({ name }) => this.checks(name, role))
        .map(({ verifies: _, otherwise: __, ...check }): ShellCommand => check);
    });

    return uniqueBy(checks, ({ shows, run }) => shows ?? run).map((check) => ({
      limitMs: BEFORE_STOP_LIMIT_MS,
      ...check,
      isRepeated: true,
      otherwise: `This step is not done. ${check.otherwise ?? 'Repair the cluster first.'}`,
    }));
  }

  /**
   * Appends a step, and applies its commands to `state`. If it stops daemons, `down` gets the commands up to the last
   * stop, so that a trial can leave that daemon down. `subject` is the daemon that the step is about: the last that it
   * stops, or else the first that it touches. If that is one of several workers, the commands are written for a loop.
   */
  private addStep(title: string, planned: readonly PlannedCommand[], why?: string): void {
    const stopped = stoppedBy(planned);
    const lastStopIndex = planned.findLastIndex(
      ({ effect }) => effect && /stop|restart/.test(effect.is),
    );
    const lastStopped = stopped.at(-1);
    const started = planned.find(({ effect }) => effect?.is === 'start');
    const [subject] = [
      ...stopped.toReversed(),
      ...planned.flatMap(
        ({ host, effect, refreshes, verifies }) =>
          refreshes ?? verifies ?? (effect ? { host, role: effect.role } : []),
      ),
    ];

    const worker = subject && this.roles.isLooped(subject) ? subject.host : undefined;
    const untilStop = lastStopped && [
      ...planned.slice(0, lastStopIndex),
      this.stop(lastStopped.host, lastStopped.role),
    ];
    const down = lastStopped && {
      ...lastStopped,
      commands: this.commandsOf(untilStop!, worker).commands,
    };
    const losses = this.lossesOf(stopped);
    const states = planned.map((command) => this.apply(command));
    this.steps.push({
      title,
      why,
      ...this.commandsOf(planned, worker),
      ...(down && { down }),
      role: lastStopped?.role ?? started?.effect?.role,
      losses,
      states,
      restarts: intersectDaemons(stopped, this.state.daemons),
    });
  }

  private isRolledByEdit(host: string): boolean {
    const { workload } = this.subject.pods.get(host) ?? {};
    return (
      workload?.isRolledOut === true && this.subject.sourceChanges.templates.has(workload.name)
    );
  }

  /**
   * Appends the step that replaces a pod. Its guards depend on who replaces it:
   * - A controller (`isRolledOut`) does not wait for the operator between pods, so the step that triggers the rollout
   *   guards all pods of the workload. If an edit triggered the rollout, `edit` has added the guards already.
   * - An operator guards each pod separately, unless it is already down.
   */
  private replacePod(host: string, role: string, { isDown }: { isDown: boolean }): void {
    const siblings = this.daemonsOfSameWorkload(host);
    const podDaemons = this.roles
      .sorted(siblings.filter((daemon) => daemon.host === host))
      .map((daemon) => ({ host, role: daemon.role }));
    const rollout = isDown ? undefined : this.controllerRollout(host, siblings);

    let guarded: readonly TrialDaemon[] = [];
    if (rollout?.triggers) guarded = siblings;
    else if (!rollout && !isDown) guarded = podDaemons;

    const checks = podDaemons.flatMap((daemon) => this.checks(host, daemon.role));
    const starts = podDaemons.map((daemon) => this.start(host, daemon.role));
    const { untilStop, ...step } = podReplacementStep(this.subject, host, {
      rollout,
      guards: this.commandsOf(this.checksBeforeStop(guarded)),
      stops: podDaemons.toReversed().map((daemon) => this.stop(host, daemon.role)),
      starts,
      checks: this.commandsOf(checks),
      handle: `${this.rollback ?? ''}${this.steps.length}`,
      checkTimeoutMs: this.roles.checkTimeoutMs,
    });

    const losses = this.lossesOf(podDaemons);
    for (const command of [...starts, ...checks]) this.apply(command);

    const states = step.commands.map(() => this.state);
    const down = { host, role, commands: untilStop };
    this.steps.push({ ...step, pod: host, down, role, losses, states, restarts: podDaemons });
  }

  /** Returns the pod's position in its controller's rollout, or undefined if the operator replaces it. */
  private controllerRollout(
    host: string,
    siblings: readonly TrialDaemon[],
  ): PodReplacement['rollout'] {
    if (!this.subject.pods.get(host)!.workload.isRolledOut) return undefined;

    const previousPod = this.steps.at(-1)?.pod;
    const isFirst = !previousPod || this.workloadOf(previousPod) !== this.workloadOf(host);
    const isLast = !siblings.some(
      (sibling) => sibling.host !== host && this.isOutdated(sibling.host, sibling.role),
    );
    return { triggers: isFirst && !this.isRolledByEdit(host), isLast };
  }

  private daemonsOfSameWorkload(host: string): RunningDaemon[] {
    const workload = this.workloadOf(host);
    return this.state.daemons.filter((daemon) => this.workloadOf(daemon.host) === workload);
  }

  private workloadOf(host: string): string | undefined {
    return this.subject.pods.get(host)?.workload.name;
  }

  private lossesOf(daemons: readonly TrialDaemon[]): string[] {
    return unique(
      daemons.flatMap(
        ({ host, role }) =>
          this.roles.procedureOf(role)?.lostByStop?.(this.host(host), this.cluster) ?? [],
      ),
    );
  }

  private unreadChanges({ host, role, loaded = {} }: RunningDaemon): SettingChange[] {
    const currentHost = this.host(host);
    const changes = changesBetween(loaded, currentHost.conf, this.roles.registry);
    return changes.filter((change) => this.roles.reads(role, change, currentHost));
  }

  private editedFiles(edits: Edits): ClusterState['files'] {
    const { configurationFiles } = this.roles.registry;
    const files = this.cluster.hosts.map((host) => {
      const wanted = hostNamed(this.target.hosts, host.name) ?? host;
      const pathOf = (file: string) =>
        wanted.conf[file]?.path ?? configurationFiles.get(file)?.definition.path ?? file;
      return [host.name, withEdits(host.conf, edits(host, wanted), pathOf)] as const;
    });
    return new Map(files);
  }

  private apply(command: PlannedCommand): ClusterState {
    this.state = afterCommand(this.state, command);
    return this.state;
  }

  private commandsOf(commands: readonly ShellCommand[], worker?: string): StepCommands {
    return commandsOf(commands, this.subject, this.roles, worker);
  }

  /** Repeats `state` once per command, as `TrackedStep.states` requires. */
  private statePerCommand({ commands, typed }: StepCommands, state: ClusterState): ClusterState[] {
    return (this.subject.pods.size > 0 ? commands : typed).map(() => state);
  }
}

function stoppedBy(commands: readonly ShellCommand[]): TrialDaemon[] {
  return commands.flatMap(({ host, effect }) =>
    effect?.is === 'stop' || effect?.is === 'restart' ? { host, role: effect.role } : [],
  );
}
