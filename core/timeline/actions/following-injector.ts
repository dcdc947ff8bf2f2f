/**
 * An injector that aims at a real member, and not at its present process. A fault with a trigger can thus be armed while
 * the member is down, and outlasts a restart.
 */

import { hostPlan } from '../../plugin/cluster-plan.ts';
import type { ProcessView } from '../../plugin/declarations/define.ts';
import type { Selector } from '../../plugin/matchers/selector.ts';
import type { SentCommand } from '../../scenario/fault-effects.ts';
import type { ArmedMember } from '../../simulator/host/control/control.ts';
import { ifSelected } from '../view/selection.ts';
import { FaultInjector, pauseKey } from './fault-injector.ts';

interface FollowedMember {
  readonly armedPid: number;
  /** What the fault's definition knows as its target. */
  readonly view: Omit<ProcessView, 'pid'> & { pid: number };
}

export class FollowingInjector extends FaultInjector {
  private readonly followed: FollowedMember[] = [];
  private seesDownMembers = false;

  /** @param realRoles the roles whose members it follows. Without any, it acts as a plain injector */
  constructor(
    private readonly realRoles: readonly string[],
    ...injector: ConstructorParameters<typeof FaultInjector>
  ) {
    super(...injector);
  }

  override processes(program?: string): readonly ProcessView[] {
    const running = super.processes(program);
    if (!this.seesDownMembers || program === undefined) return running;

    const down = this.hostNames.filter(
      (host) => this.isMember(host, program) && this.processesOn(host, program).length === 0,
    );
    return [...running, ...down.map((host) => this.viewOfDownMember(host, program))];
  }

  membersOn(host: string): ArmedMember[] {
    return this.followed
      .filter(({ view }) => view.host === host)
      .map(({ armedPid, view }) => ({ pid: armedPid, role: view.program }));
  }

  programOf(host: string, pid: number): string | undefined {
    const candidates = [...this.followed.map(({ view }) => view), ...this.processes()];
    return candidates.find((view) => view.host === host && view.pid === pid)?.program;
  }

  /** Turns to the processes that run now. @param caller the process that has fired the trigger */
  followMembers(caller: Pick<ProcessView, 'host' | 'pid'>): void {
    const { paused, missedBy } = this.sources.faultState;
    for (const { armedPid, view } of this.followed) {
      const pids = this.processesOn(view.host, view.program).map(({ pid }) => pid);
      const likelyPids = view.host === caller.host ? [armedPid, caller.pid] : [armedPid];

      if (pids.length === 0 && view.host !== caller.host)
        missedBy.getOrInsert(this.id, []).push(view.host);

      const isPausing = paused.drop(pauseKey(view), this.id);
      view.pid = likelyPids.find((pid) => pids.includes(pid)) ?? pids[0] ?? armedPid;
      if (isPausing) paused.hold(pauseKey(view), this.id, true);
    }
  }

  /** Addresses a command that was planned before `followMembers` to the member's present process. */
  readdress({ host, control }: SentCommand): SentCommand['control'] {
    if (!('pid' in control)) return control;
    const member = this.followed.find(
      ({ armedPid, view }) => view.host === host && armedPid === control.pid,
    );
    return member ? { ...control, pid: member.view.pid } : control;
  }

  /** Members that are down count only if the selector finds none that runs. */
  protected override findTargets(process: Selector, host?: Selector): readonly ProcessView[] {
    if (this.realRoles.length === 0) return super.findTargets(process, host);

    let targets = ifSelected(() => super.findTargets(process, host));
    if (!targets) {
      this.seesDownMembers = true;
      targets = ifSelected(() => super.findTargets(process, host));
      this.seesDownMembers = false;
    }
    // The error should describe the processes that really run.
    targets ??= super.findTargets(process, host);

    return targets.map((target) =>
      this.isMember(target.host, target.program) ? this.follow(target) : target,
    );
  }

  private isMember(host: string, program: string): boolean {
    return this.realRoles.includes(program) && hostPlan(this.cluster, host).roles.includes(program);
  }

  private follow(target: ProcessView): ProcessView {
    const view = { ...target };
    this.followed.push({ armedPid: target.pid, view });
    return view;
  }

  /** Its pid is negative, and differs from those of other roles. */
  private viewOfDownMember(host: string, program: string): ProcessView {
    return {
      host,
      pid: -1 - this.realRoles.indexOf(program),
      program,
      jvm: false,
      state: undefined,
      rank: 0,
      published: {},
      stopped: false,
      startedAt: 0,
      changed: { hostIndex: hostPlan(this.cluster, host).index, sequence: 0 },
    };
  }
}
