/** Tracks files saved in editors and the result of each save. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TimelineHost } from '../timeline.ts';

export class FileEdits {
  private readonly results = new Map<number, string>();
  private readonly queues = new Map<string, Promise<void>>();
  private last = 0;

  constructor(timeline: TimelineHost) {
    timeline.on(EVENT_KIND.edited, ({ data }) => {
      this.results.set(data.id, data.error);
    });
  }

  /** Serializes read-modify-write cycles on a file, so that parallel steps lose no change. */
  exclusively(file: string, edit: () => Promise<void>): Promise<void> {
    const done = this.queues.get(file)?.then(edit, edit) ?? edit();
    this.queues.set(file, done);
    return done;
  }

  next(): number {
    return ++this.last;
  }

  /** Returns the error of a save: empty if it succeeded, undefined while it is in progress. */
  resultOf(id: number): string | undefined {
    return this.results.get(id);
  }
}
