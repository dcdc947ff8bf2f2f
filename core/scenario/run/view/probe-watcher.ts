/** Subscribes to host state: sends each query once, after which the host emits an event whenever the answer changes. */

import { EVENT_KIND } from '../../../machine/kinds.ts';
import type { TraceValue } from '../../../machine/system.ts';
import type { Probe } from '../../../plugin/define.ts';
import type { TimelineHost } from '../timeline.ts';

export interface WatchedProbe {
  readonly id: number;
  readonly host: string;
  answered: boolean;
  answer: TraceValue;
}

export class ProbeWatcher {
  private readonly open = new Map<number, WatchedProbe>();
  private nextId = 1;

  constructor(private readonly timeline: TimelineHost) {
    timeline.on(EVENT_KIND.answered, ({ data }) => {
      const question = this.open.get(data.id as number);
      if (!question) return;
      question.answered = true;
      question.answer = data.answer as TraceValue;
    });
  }

  ask({ host, ...probe }: Probe): WatchedProbe {
    const id = this.nextId++;
    const question: WatchedProbe = { id, host, answered: false, answer: null };
    this.open.set(id, question);
    this.timeline.send(host, { verb: 'probe', id, probe, watch: true });
    return question;
  }

  forget(question: WatchedProbe): void {
    this.open.delete(question.id);
    this.timeline.send(question.host, { verb: 'unprobe', id: question.id });
  }
}
