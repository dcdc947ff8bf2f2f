/** Follows the state and the last output of each member, for the report of a failure. */

import { withoutMiddle } from '../../../core/base/util/long-text.ts';
import type { MemberResult } from '../../../core/result/result.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { Complaints } from './complaints.ts';

const KEPT_LINES = 10;
const MAX_LINE_LENGTH = 1_000;

type Evidence = NonNullable<MemberResult['evidence']>;
type Update = (data: TraceRecord['data'], member: MemberResult) => Partial<MemberResult>;

export class MemberStates implements RunObserver {
  /** When a member last started. */
  lastStartUs = 0;
  /** By lane and pid. */
  private readonly members = new Map<string, MemberResult>();
  /** By role and host, since a restarted member repeats the lines of its first start. */
  private readonly complaints = new Map<string, Complaints>();
  private isInSetup = true;

  get results(): MemberResult[] {
    return [...this.members.values()]
      .sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }))
      .map((member) => {
        const complaint = this.complaints.get(nameOf(member))?.line;
        return complaint === undefined ? member : { ...member, complaint };
      });
  }

  afterSetup(): void {
    this.isInSetup = false;
  }

  /** Whether the event is that of a member, as opposed to a client. */
  has(record: TraceRecord): boolean {
    return this.members.has(processOf(record));
  }

  attach(timelineRun: TimelineRun): void {
    const updateOn = (kind: string, update: Update) =>
      timelineRun.timeline.on(kind, (record) => {
        const member = this.members.get(processOf(record));
        if (member && !timelineRun.failure)
          this.members.set(processOf(record), { ...member, ...update(record.data, member) });
      });

    timelineRun.timeline.on(EVENT_KIND.started, (record) => this.onStart(record, timelineRun));
    updateOn('node/printed', ({ text }, member) => {
      if (text === '') return {};

      const line = withoutMiddle(String(text), MAX_LINE_LENGTH);
      const faultCount = this.isInSetup ? undefined : timelineRun.faultState.injected.size;
      this.complaints
        .getOrInsertComputed(nameOf(member), () => new Complaints())
        .read(line, faultCount);
      return { output: [...member.output.slice(1 - KEPT_LINES), line] };
    });
    updateOn('node/polled', ({ outcome, text }) => ({
      evidence: { source: outcome, text } as Evidence,
    }));
    updateOn(EVENT_KIND.state, ({ state }, member) => ({
      state: String(state),
      evidence: evidenceOfNewState(member),
    }));

    updateOn(EVENT_KIND.stopped, () => ({ isPaused: true }));
    updateOn(EVENT_KIND.continued, () => ({ isPaused: false }));
    updateOn(EVENT_KIND.exited, ({ code, signal }) => ({
      isPaused: false,
      exit: { code: Number(code), signal: String(signal) },
    }));
  }

  /**
   * Registers a new process as a member, replacing one that has exited. If the host already runs all its members of
   * that role, the process is a client and is ignored.
   */
  private onStart(
    record: RecordOf<'process/started'>,
    { scenario: { cluster }, view, failure }: TimelineRun,
  ): void {
    const [role, host] = [record.data.program, view.hostOf(record.lane)];
    if (failure || !commandPrograms(cluster).some(({ name }) => name === role)) return;

    const { roles } = cluster.hosts.find(({ name }) => name === host)!;
    const plannedCount = roles.filter((hostRole) => hostRole === role).length;
    const roleMembers = [...this.members].filter(
      ([, member]) => member.host === host && member.role === role,
    );
    const [exitedKey] = roleMembers.find(([, { exit }]) => exit) ?? [];
    if (exitedKey !== undefined) this.members.delete(exitedKey);
    else if (roleMembers.length >= plannedCount) return;

    this.lastStartUs = record.time;
    this.members.set(processOf(record), {
      host,
      role,
      state: 'starting',
      isPaused: false,
      output: [],
    });
  }
}

function nameOf({ role, host }: MemberResult): string {
  return `${role} ${host}`;
}

export function processOf({ lane, pid }: TraceRecord): string {
  return `${lane}/${pid}`;
}

/** A change of state directly follows the poll or the line that shows it. */
function evidenceOfNewState({ evidence, output }: MemberResult): Evidence | undefined {
  const isPolled = evidence !== undefined && evidence.source !== 'printed';
  const text = output.at(-1);
  return isPolled || text === undefined ? evidence : { source: 'printed', text };
}
