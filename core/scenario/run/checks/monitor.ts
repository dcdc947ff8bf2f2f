/** Monitors `always`, `never` and `sometimes`, and reports checks whose subject never existed. */

import { concat, messageAt, msg, render, type Text, term } from '../../../errors/message.ts';
import type { EventRef, TraceRecord } from '../../../kernel/trace.ts';
import type { Verdict } from '../../../plugin/world.ts';
import type { Sighting, VacuousCheck } from '../../result.ts';
import type { Check } from '../../step-parts.ts';
import type { RunContext } from '../run-context.ts';
import type { BoundNames } from '../view/names.ts';
import { CheckRun, eventKindsAffectingChecks, evidenceEvents } from './check-run.ts';

const WORDS = ['always', 'never', 'sometimes'] as const;

interface Watch {
  readonly word: (typeof WORDS)[number];
  readonly check: Check;
  readonly run: CheckRun;
  /** Describes the check's subject for as long as it has never existed. Undefined once it has been found. */
  absent: string | undefined;
  seenMs?: number;
  saw: Text;
}

export class Monitor {
  private readonly watches: readonly Watch[];
  private closed = false;

  constructor(
    private readonly context: RunContext,
    watched: { readonly [W in Watch['word']]?: readonly Check[] },
    names: BoundNames,
  ) {
    this.watches = WORDS.flatMap((word) =>
      (watched[word] ?? []).map((check) => {
        const world = context.world({ names }, 'monitor', context.timeline.now);
        world.isWatching = word !== 'sometimes';
        const run = new CheckRun(context, [check], world);
        return { word, check, run, absent: 'nothing happened', saw: '' };
      }),
    );
    if (this.watches.length === 0) return;
    const checks = this.watches.map(({ check }) => check);
    for (const kind of eventKindsAffectingChecks(context.registry, checks)) {
      context.timeline.on(kind, (record) => this.evaluate(record));
    }
  }

  /** Evaluates the checks a last time. */
  close(): void {
    this.evaluate(undefined);
    this.closed = true;
    for (const { run } of this.watches) run.close();
  }

  get sightings(): Sighting[] {
    return this.watches
      .filter(({ word }) => word === 'sometimes')
      .map(({ check, seenMs, saw }) => render({ check: check.title, at: check.at, seenMs, saw }));
  }

  get vacuous(): VacuousCheck[] {
    return this.watches.flatMap(({ word, check, absent }) =>
      absent === undefined ? [] : [{ check: `${word}: ${check.title}`, at: check.at, why: absent }],
    );
  }

  private evaluate(record: TraceRecord | undefined): void {
    if (this.closed) return;
    for (const watch of this.watches) {
      if (!watch.run.ready || watch.seenMs !== undefined) continue;
      const verdict = watch.run.evaluate();
      if (watch.absent !== undefined) watch.absent = verdict.absent;
      watch.saw = messageAt(verdict, 'saw');
      if (watch.word === 'sometimes') {
        if (verdict.holds) watch.seenMs = this.context.timeline.now / 1_000;
      } else if (verdict.holds !== (watch.word === 'always')) {
        this.reportViolation(watch, verdict, record);
        return;
      }
    }
  }

  private reportViolation({ word, check, saw }: Watch, verdict: Verdict, about?: EventRef): void {
    const isAlways = word === 'always';
    this.context.fail({
      kind: word,
      message: isAlways
        ? msg`[no-longer-holds] it no longer holds that ${check.title}`
        : msg`[happened] it happened: ${check.title}`,
      at: check.at,
      expected: concat`${term(word)} ${check.title}`,
      actual: saw,
      evidence: evidenceEvents(verdict).slice(-2),
      about,
    });
  }
}
