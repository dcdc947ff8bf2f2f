/** Builds a plan from the plugins' procedures, and tracks the files and daemons after each command. */

import { QuorateError } from '../errors/quorate-error.ts';
import type { ClusterPlan, HostPlan } from '../plugin/cluster-plan.ts';
import type { Rollout, SettingChange, SettingEdit, ShellCommand } from '../plugin/procedure.ts';
import type { Plain } from '../trials/yaml-text.ts';
import { editCommands } from './edit-commands.ts';
import { type Daemon, intersectDaemons, type PlanStep, subtractDaemons } from './plan.ts';
import { podReplacementStep } from './pods.ts';
import type { RoleCatalog } from './roles.ts';
import { changesBetween, type HostConfFiles, withEdits } from './settings.ts';
import { hostNamed, type RolloutClusters } from './subject.ts';

export interface RunningDaemon extends Daemon {
  /** The configuration that the daemon last loaded. Undefined forces a restart. */
  readonly loaded: HostConfFiles | undefined;
}

export interface ClusterState {
  readonly files: ReadonlyMap<string, HostConfFiles>;
  /** Ordered by their latest start or refresh, oldest first. */
  readonly daemons: readonly RunningDaemon[];
}

export interface TrackedStep extends PlanStep {
  /** The cluster state after each command of the step. */
  readonly states: readonly ClusterState[];
}

type Edits = (host: HostPlan, wanted: HostPlan) => readonly SettingEdit[];

const POLL_INTERVAL = '3s';

export class Planner implements Rollout {
  readonly steps: TrackedStep[] = [];
  /** Describes the change being planned, for the error that `refuse` throws. */
  task = '';

  constructor(
    private readonly subject: RolloutClusters,
    private readonly roles: RoleCatalog,
    public state: ClusterState,
    readonly target: ClusterPlan,
  ) {}

  get cluster(): ClusterPlan {
    const { name, hosts } = this.subject.cluster.model;
    return { name, hosts: hosts.map((host) => this.host(host.name)) };
  }

  host(name: string): HostPlan {
    const { files, daemons } = this.state;
    const roles = daemons.flatMap(({ host, role }) => (host === name ? role : []));
    return { ...hostNamed(this.subject.cluster.model.hosts, name)!, conf: files.get(name)!, roles };
  }

  step(title: string, commands: readonly ShellCommand[], why?: string): void {
    const plain = commands.map((command) => this.plainOf(command));
    const last = commands.findLastIndex(({ effect }) => effect && /stop|restart/.test(effect.is));
    const stopped = commands[last];
    const daemon = stopped && { host: stopped.host, role: stopped.effect!.role };
    const down = daemon && {
      ...daemon,
      commands: [...plain.slice(0, last), this.plainOf(this.stop(daemon.host, daemon.role))],
    };
    const role =
      daemon?.role ?? commands.find(({ effect }) => effect?.is === 'start')?.effect?.role;
    const states = commands.map((command) => this.apply(command));
    this.steps.push({ title, why, commands: plain, ...(down && { down }), role, states });
  }

  start(host: string, role: string): ShellCommand {
    return { host, run: this.roles.startLine({ host, role }), effect: { role, is: 'start' } };
  }

  stop(host: string, role: string): ShellCommand {
    return { host, run: this.roles.stopLine({ host, role }), effect: { role, is: 'stop' } };
  }

  checks(host: string, role: string): ShellCommand[] {
    const checks = this.roles.procedureOf(role)?.checks(this.host(host), this.cluster) ?? [];
    return checks.map((check) => ({
      shows: `${role} on ${host} is ready`,
      ...check,
      isRepeated: true,
    }));
  }

  edit(title: string, edits: Edits): void {
    const before = this.state.files;
    this.editFiles(edits);
    const commands = editCommands(before, this.state.files, this.subject);
    if (commands.length > 0)
      this.steps.push({ title, commands, states: commands.map(() => this.state) });
  }

  edited(edits: Edits): void {
    const before = this.state.files;
    this.editFiles(edits);
    const { files, daemons } = this.state;
    const loading = daemons.map((daemon) => {
      const { host, loaded } = daemon;
      const changes = changesBetween(before.get(host)!, files.get(host)!, this.roles.registry);
      return { ...daemon, loaded: loaded && withEdits(loaded, changes) };
    });
    this.state = { files, daemons: loading };
  }

  prepareClients(title: string, edits: (host: HostPlan) => readonly SettingEdit[]): void {
    const { client } = this.subject;
    const { roles } = this.host(client);
    const count = this.steps.length;
    this.edit(title, (host) => (host.name === client && roles.length === 0 ? edits(host) : []));
    const why =
      'Do so on each host with clients, and restart those that run. They read their files only once.';
    const added = this.steps.splice(count).map((step) => ({ ...step, why, preparesClients: true }));
    const position = this.steps.filter((step) => step.preparesClients).length;
    // Record no states: the added steps change no daemon, so the rollback does not need them.
    this.steps.splice(position, 0, ...added.map((step) => ({ ...step, states: [] })));
  }

  isOutdated(host: string, role: string): boolean {
    const daemon = this.running({ host, role });
    return daemon !== undefined && (!daemon.loaded || this.unreadChanges(daemon).length > 0);
  }

  update(...roles: readonly string[]): void {
    this.updateAll(this.state.daemons.filter(({ role }) => roles.includes(role)));
  }

  updateDependents(role: string): void {
    this.update(...this.roles.dependentsOf(role));
  }

  refuse(why: string): never {
    throw new QuorateError('rehearse/unsupported', { what: this.task, why });
  }

  /** Updates the daemons role by role: StatefulSet pods by descending ordinal, other hosts in file order. */
  updateAll(daemons: readonly Daemon[]): void {
    const rank = ({ host }: Daemon) =>
      -(this.subject.pods.get(host)?.statefulSet?.ordinal ?? -this.host(host).index);
    for (const daemon of this.roles.sorted(daemons.toSorted((a, b) => rank(a) - rank(b))))
      this.updateDaemon(daemon);
  }

  /** Refreshes or restarts the daemon if its configuration is outdated. */
  updateDaemon({ host, role }: Daemon): void {
    const procedure = this.roles.procedureOf(role);
    if (!procedure || !this.isOutdated(host, role)) return;
    const refreshes = this.refreshLines({ host, role });
    if (refreshes) {
      const effect = { role, is: 'refresh' } as const;
      const commands = refreshes.map((run) => ({ host, run, effect }));
      this.step(`Refresh ${role} on ${host}`, [...commands, ...this.checks(host, role)]);
    } else if (this.subject.pods.has(host)) this.replacePod(host, role);
    else if (procedure.restart) procedure.restart(this.host(host), this);
    else {
      const commands = [this.stop(host, role), this.start(host, role), ...this.checks(host, role)];
      this.step(`Restart ${role} on ${host}`, commands);
    }
  }

  private running(daemon: Daemon): RunningDaemon | undefined {
    return intersectDaemons(this.state.daemons, [daemon])[0];
  }

  /** Returns the commands that reload the changed settings, or undefined if the daemon needs a restart. */
  private refreshLines(daemon: Daemon): string[] | undefined {
    const running = this.running(daemon)!;
    if (!running.loaded || this.subject.pods.has(daemon.host)) return undefined;
    const procedure = this.roles.procedureOf(daemon.role)!;
    const lines = this.unreadChanges(running).map((change) =>
      procedure.refreshedWith?.(change, this.host(daemon.host), this.cluster),
    );
    return lines.every((line) => line !== undefined) ? [...new Set(lines)] : undefined;
  }

  private replacePod(host: string, role: string): void {
    const daemons = this.state.daemons.filter((daemon) => daemon.host === host);
    const roles = this.roles.sorted(daemons).map((daemon) => daemon.role);
    const plain = (commands: readonly ShellCommand[]) =>
      commands.map((command) => this.plainOf(command));
    const starts = roles.map((each) => this.start(host, each));
    const step = podReplacementStep(this.subject, host, this.steps.length, {
      stops: plain(roles.toReversed().map((each) => this.stop(host, each))),
      starts: plain(starts),
      checks: plain(roles.flatMap((each) => this.checks(host, each))),
      within: this.roles.patience,
    });
    for (const start of starts) this.apply(start);
    const down = { host, role, commands: step.commands.slice(0, roles.length) };
    this.steps.push({ ...step, down, role, states: step.commands.map(() => this.state) });
  }

  private unreadChanges({ host, role, loaded = {} }: RunningDaemon): SettingChange[] {
    const now = this.host(host);
    const changes = changesBetween(loaded, now.conf, this.roles.registry);
    return changes.filter((change) => this.roles.reads(role, change, now));
  }

  private editFiles(edits: Edits): void {
    const { configurationFiles } = this.roles.registry;
    const files = this.cluster.hosts.map((host) => {
      const wanted = hostNamed(this.target.hosts, host.name) ?? host;
      const pathOf = (file: string) =>
        wanted.conf[file]?.path ?? configurationFiles.get(file)?.definition.path ?? file;
      return [host.name, withEdits(host.conf, edits(host, wanted), pathOf)] as const;
    });
    this.state = { ...this.state, files: new Map(files) };
  }

  private apply({ host, effect }: ShellCommand): ClusterState {
    if (!effect) return this.state;
    const { files, daemons } = this.state;
    const daemon = { host, role: effect.role, loaded: files.get(host) };
    const others = subtractDaemons(daemons, [daemon]);
    this.state = { files, daemons: effect.is === 'stop' ? others : [...others, daemon] };
    return this.state;
  }

  private plainOf({ host, run, isRepeated, shows }: ShellCommand): Plain {
    const repetition = isRepeated && { every: POLL_INTERVAL, within: this.roles.patience };
    return { host, run, ...repetition, ...(shows && { note: shows }) };
  }
}
