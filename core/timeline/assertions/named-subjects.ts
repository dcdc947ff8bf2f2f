/**
 * Remembers the checks that name a subject, such as a table. Whether it ever existed is known only when the run ends,
 * since a check may rightly come before the step that creates it.
 */

import type { NamedSubject } from '../../plugin/declarations/define.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import type { Leaf } from '../../scenario/step-parts.ts';
import type { Observe, RunObserver } from '../observer.ts';

type FindSubject = () => NamedSubject | undefined;

export class NamedSubjects implements RunObserver {
  /** A check in a loop can have another subject in each round. */
  private readonly finders = new Map<Leaf, Map<string, FindSubject>>();

  constructor(private readonly observe: Observe) {}

  /** @param written the subject, with its placeholders filled in */
  add(check: Leaf, written: string, find: FindSubject): void {
    if (isPluginSpan(check.at)) return;
    this.finders.getOrInsertComputed(check, () => new Map()).set(written, find);
  }

  afterFinalChecks(): void {
    for (const [check, finders] of this.finders) {
      for (const find of finders.values()) {
        const subject = find();
        if (!subject) continue;

        const { kind: noun, name, known } = subject;
        this.observe({ kind: 'named-subject', noun, name, known }, check);
      }
    }
  }
}
