/** Subscribes to host state: sends each query once, after which the host emits an event whenever the answer changes. */

import type { Probe } from '../../plugin/declarations/define.ts';
import type { HostProbe } from '../../simulator/host/control.ts';
import {
  type AnsweredFile,
  type FileGrowth,
  withGrowth,
} from '../../simulator/host/file-answers.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceValue } from '../../simulator/host/system.ts';
import { withSplice } from '../../simulator/host/view-answers.ts';
import type { TimelineHost } from '../timeline.ts';

export interface WatchedProbe {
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

export class ProbeWatcher {
  private readonly open = new Map<number, WatchedProbe>();
  private nextId = 1;
  private nextQuietId = -1;

  constructor(private readonly timeline: TimelineHost) {
    timeline.on(EVENT_KIND.answered, ({ data }) =>
      this.store(data.id as number, data.answer as TraceValue),
    );
    timeline.onQuietAnswer = (id, answer) => this.store(id, answer);
    timeline.on(EVENT_KIND.booted, ({ lane }) => this.awaitNewAnswers(lane));
  }

  /** With `onQuietAnswer`, the query leaves the trace as it is. */
  ask(
    { host, ...probe }: Probe | (HostProbe & { readonly host: string }),
    onQuietAnswer?: () => void,
    onChange?: () => void,
  ): WatchedProbe {
    const isQuiet = onQuietAnswer !== undefined;
    // Ids are part of the trace, so quiet queries have their own.
    const id = isQuiet ? this.nextQuietId-- : this.nextId++;
    const question: WatchedProbe = {
      id,
      host,
      probe,
      answered: false,
      answer: null,
      onQuietAnswer,
      onChange,
    };
    this.open.set(id, question);
    this.timeline.send(host, { verb: 'probe', id, probe, watch: true, isQuiet });
    return question;
  }

  private store(id: number, answer: TraceValue): void {
    const question = this.open.get(id);
    if (!question) return;
    if (question.firstAnswer === undefined) question.firstAnswer = answer;
    question.answered = true;
    question.answer = isGrowth(question.probe, answer)
      ? withGrowth(question.answer as AnsweredFile, answer)
      : (withSplice(question.answer, answer) as TraceValue);
    question.onChange?.();
    // A real host sends quiet answers as events too.
    question.onQuietAnswer?.();
  }

  /** A host reports its changed answers just after it has booted. Until then, those without power are stale. */
  private awaitNewAnswers(lane: number): void {
    const { timeline } = this;
    const stale = [...this.open.values()].filter(
      ({ host, answered }) => answered && timeline.laneOf(host) === lane,
    );
    if (stale.length === 0) return;
    const mark = (answered: boolean) => {
      for (const question of stale) {
        question.answered = answered;
        question.onChange?.();
      }
    };
    mark(false);
    timeline.lane.at(timeline.now + 1, () => {
      mark(true);
      timeline.changed();
    });
  }

  forget(question: WatchedProbe): void {
    if (!this.open.delete(question.id)) return;
    this.timeline.send(question.host, { verb: 'unprobe', id: question.id });
  }
}

function isGrowth({ kind }: HostProbe, answer: TraceValue): answer is FileGrowth {
  return (
    (kind === 'file' || kind === 'log') &&
    answer !== null &&
    Object.hasOwn(answer as object, 'appended')
  );
}
