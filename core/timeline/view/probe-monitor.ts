/** Subscribes to host state: sends each query once, after which the host emits an event whenever the answer changes. */

import type { Probe } from '../../plugin/declarations/define.ts';
import type { HostProbe } from '../../simulator/host/control/control.ts';
import {
  type AnsweredFile,
  claim,
  type FileGrowth,
  type LentLog,
  withGrowth,
} from '../../simulator/host/control/file-answers.ts';
import { withSplice } from '../../simulator/host/control/view-answers.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import type { TimelineHost } from '../timeline.ts';

export interface MonitoredProbe {
  readonly id: number;
  readonly host: string;
  readonly probe: HostProbe;
  answered: boolean;
  answer: TraceValue;
  firstAnswer?: TraceValue;
  /** Set for a query whose answers are not trace events, and therefore wake nobody else. */
  readonly onQuietAnswer?: (() => void) | undefined;
  /** Called at once when `answer` or `answered` changes. */
  readonly onChange?: (() => void) | undefined;
}

export class ProbeMonitor {
  private readonly probesById = new Map<number, MonitoredProbe>();
  private nextId = 1;
  private nextQuietId = -1;

  constructor(private readonly timeline: TimelineHost) {
    timeline.on(EVENT_KIND.answered, ({ data }) => this.store(data.id, data.answer));
    timeline.onQuietAnswer = (id, answer) => this.store(id, answer);
    timeline.on(EVENT_KIND.booted, ({ lane }) => this.awaitNewAnswers(lane));
  }

  /** With `onQuietAnswer`, the query leaves the trace as it is. */
  ask(
    { host, ...probe }: Probe | (HostProbe & { readonly host: string }),
    onQuietAnswer?: () => void,
    onChange?: () => void,
  ): MonitoredProbe {
    const isQuiet = onQuietAnswer !== undefined;
    // Ids are part of the trace, so quiet queries have their own.
    const id = isQuiet ? this.nextQuietId-- : this.nextId++;
    const monitored: MonitoredProbe = {
      id,
      host,
      probe,
      answered: false,
      answer: null,
      onQuietAnswer,
      onChange,
    };
    this.probesById.set(id, monitored);
    this.timeline.send(host, { verb: 'probe', id, probe, watch: true, isQuiet });
    return monitored;
  }

  private store(id: number, given: TraceValue): void {
    const probe = this.probesById.get(id);
    const answer = isLent(given)
      ? (claim(probe?.answer as AnsweredFile, given) as unknown as TraceValue)
      : given;
    if (!probe) return;

    if (probe.firstAnswer === undefined) probe.firstAnswer = answer;
    probe.answered = true;
    // A host may send only the difference from its previous answer, which is applied here.
    probe.answer = isGrowth(probe.probe, answer)
      ? withGrowth(probe.answer as AnsweredFile, answer)
      : (withSplice(probe.answer, answer) as TraceValue);
    probe.onChange?.();
    // A real host sends quiet answers as events too.
    probe.onQuietAnswer?.();
  }

  /**
   * A host sends its changed answers just after its boot event. Until then, the answers from while it was off are
   * stale.
   *
   * The host's probes therefore count as unanswered for one microsecond. A timer ends that, since an answer that has
   * not changed is not sent again.
   */
  private awaitNewAnswers(lane: number): void {
    const { timeline } = this;
    const stale = [...this.probesById.values()].filter(
      ({ host, answered }) => answered && timeline.laneOf(host) === lane,
    );
    if (stale.length === 0) return;

    const setAnswered = (answered: boolean) => {
      for (const probe of stale) {
        probe.answered = answered;
        probe.onChange?.();
      }
    };

    setAnswered(false);
    timeline.lane.at(timeline.now + 1, () => {
      setAnswered(true);
      timeline.changed();
    });
  }

  forget(probe: MonitoredProbe): void {
    if (!this.probesById.delete(probe.id)) return;
    this.timeline.send(probe.host, { verb: 'unprobe', id: probe.id });
  }
}

function isLent(answer: TraceValue): answer is LentLog {
  return Object.hasOwn(Object(answer), 'lentLog');
}

function isGrowth({ kind }: HostProbe, answer: TraceValue): answer is FileGrowth {
  return (
    (kind === 'file' || kind === 'log') &&
    answer !== null &&
    Object.hasOwn(answer as object, 'appended')
  );
}
