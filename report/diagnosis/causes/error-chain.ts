/**
 * Completes the chain of causes with the error of a program, and with the step or line that the error names.
 *
 * Chains run from the failure back to its cause. A `Symptom` is a program's error, and its `effect` is the event that
 * it explains. An edit (`RecordedChange`) is a file or property that a step or the user's configuration wrote.
 */

import { msg } from '../../../core/base/errors/message.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { shortened } from '../errors/error-text.ts';
import { hasTimeoutAfter, isFault } from '../events/disturbances.ts';
import { type ChainPart, type Explainer, eventsOf } from '../events/explainer.ts';
import { describeChange, type RecordedChange } from './changes.ts';
import { changeNamedBy, lineNaming } from './named-change.ts';
import type { Symptom, SymptomSources } from './symptoms.ts';

const EXCEPTION_CLASS_PREFIX = /^\w+: /;

export interface CompletedChain {
  readonly causes: readonly CauseLink[];
  /** The parts of the diagnosis that the completed chain still includes. */
  readonly parts: readonly ChainPart[];
  /** The edit that an error names. */
  readonly change?: RecordedChange;
  /** The daemon's error in the chain, if it names no edit. */
  readonly symptom?: Symptom;
}

export class ErrorChain {
  constructor(
    private readonly explainer: Explainer,
    private readonly sources: SymptomSources,
    private readonly endMs: number,
  ) {}

  /**
   * The first symptom that names an edit wins, and the chain ends there: `exit <- error <- property is set <- step`.
   * Otherwise the first daemon error that is not vague is inserted. Without one, the chain is only trimmed.
   */
  complete(parts: readonly ChainPart[], symptoms: readonly Symptom[]): CompletedChain {
    for (const symptom of symptoms) {
      // An error that a fault has provoked may quote a key or a path that is correct, so do not blame an edit for it.
      if (symptom.isVague || this.isDisturbed(parts, symptom)) continue;
      const change = changeNamedBy(symptom, this.sources);
      const line = change && lineNaming(change, symptom);
      if (!change || !line) continue;
      return this.endAtChange(parts, { ...symptom, message: messageWith(line, symptom) }, change);
    }

    const symptom = symptoms.find(({ kind, isVague }) => kind !== 'client' && !isVague);
    if (!symptom) {
      const kept = this.upToStart(parts);
      return { parts: kept, causes: this.join(kept) };
    }
    return { ...this.withError(parts, symptom), symptom };
  }

  private endAtChange(
    wholeChain: readonly ChainPart[],
    symptom: Symptom,
    change: RecordedChange,
  ): CompletedChain {
    const parts = upToEffect(wholeChain, symptom);
    const { lane, time, step, place } = change;
    const isShown = symptom.kind === 'client' && symptom.effect !== undefined;
    const causes = [
      ...this.join(parts),
      ...(isShown ? [] : [this.errorLink(symptom)]),
      { ...this.explainer.linkOnHost(lane, time, describeChange(change)), place, isInferred: true },
      ...(step ? this.join([{ events: [step] }]) : []),
    ];
    return { parts, causes, change };
  }

  /**
   * Inserts the error into the chain as the cause of the event that it explains. The older events of the chain are kept
   * only if they hindered the daemon.
   */
  private withError(wholeChain: readonly ChainPart[], symptom: Symptom): CompletedChain {
    const head = upToEffect(wholeChain, symptom);
    const isHindered = wholeChain.length > head.length || this.isDisturbed(wholeChain, symptom);
    const parts = isHindered ? wholeChain : head;
    const causes = this.join(parts);
    const gist = symptom.message.replace(EXCEPTION_CLASS_PREFIX, '');
    if (causes.some(({ sentence }) => sentence.includes(gist))) return { parts, causes };

    // Leave the error out if the chain would then show a later timeout as its cause. The report's list of broken
    // daemons quotes it anyway.
    const olderEvents = eventsOf(parts).slice(eventsOf(head).length);
    if (hasTimeoutAfter(olderEvents, symptom.time)) return { parts, causes };

    const effect = this.join(head).at(-1);
    const effectIndex = causes.findIndex(
      ({ host, sentence }) => host === effect?.host && sentence === effect.sentence,
    );
    // The error goes right after its effect, or after the first link if the effect is not shown.
    return {
      parts,
      causes: causes.toSpliced(Math.max(effectIndex, 0) + 1, 0, this.errorLink(symptom)),
    };
  }

  /**
   * Cuts a chain that has a timeout but no fault at the daemon's start, since the step that started it does not explain
   * the timeout.
   */
  private upToStart(parts: readonly ChainPart[]): readonly ChainPart[] {
    const { traceIndex } = this.explainer;
    return parts.map((part) => {
      const start = part.events.findIndex(
        (event) => event.kind === EVENT_KIND.started && traceIndex.isDaemon(event),
      );
      const events = part.events.slice(0, start + 1);
      const timesOut = events.some(({ kind }) => kind === EVENT_KIND.timeout);
      return timesOut && !part.events.some(isFault) ? { ...part, events } : part;
    });
  }

  /** Whether something outside the process has hindered it: a lasting fault, a silent peer, or a lost daemon. */
  private isDisturbed(parts: readonly ChainPart[], { effect, kind }: Symptom): boolean {
    const { traceIndex } = this.explainer;
    const events = eventsOf(parts);
    const causes = events.slice(effect ? events.indexOf(effect) : 0);
    // What happened before the process started has only led to its start.
    const start = causes.findIndex(
      (event) => event.kind === EVENT_KIND.started && event.pid === effect?.pid,
    );
    const hinders = (event: TraceRecord, at: number) =>
      traceIndex.isLastingFault(event) ||
      ((start < 0 || at < start) && traceIndex.origins.obstacleOf(event) !== undefined) ||
      (kind === 'client' && traceIndex.failed(event) && !traceIndex.exitedWithError(event));
    return causes.some(hinders);
  }

  private errorLink({ kind, actor, time, message, place }: Symptom): CauseLink {
    return {
      ...this.explainer.linkOnHost(
        actor.lane,
        time,
        msg`[fails-with] reports an error: ${message}`,
      ),
      process: actor.program,
      place,
      ...(kind === 'attempt' && { isInferred: true }),
    };
  }

  private join(parts: readonly ChainPart[]): CauseLink[] {
    return this.explainer.joinParts(parts, this.endMs);
  }
}

/**
 * Formats the error line that quotes an edit. A line from the middle of an exception's message is prefixed with the
 * headline.
 */
function messageWith(line: string, { message, kind }: Symptom): string {
  const short = shortened(line);
  const standsAlone = kind === 'client' || short === message || /\wException: /.test(line);
  if (standsAlone) return short;
  return message.endsWith(short) ? message : `${message} … ${short}`;
}

/** The chain from the failure to the event that the error explains. */
function upToEffect(parts: readonly ChainPart[], { effect, kind, time }: Symptom): ChainPart[] {
  const partIndex = parts.findIndex(({ events }) => effect && events.includes(effect));
  const part = parts[partIndex];
  if (!part || !effect) return [];
  const events = part.events.slice(0, part.events.indexOf(effect) + 1);
  const isOlder = kind === 'attempt' && effect.time < time;
  const unchangedState = isOlder && {
    words: msg`[still] is still ${effect.data.state ?? 'starting'}`,
  };
  return [...parts.slice(0, partIndex), { ...part, events, ...unchangedState }];
}
