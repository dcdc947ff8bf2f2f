/**
 * Records when a run relies on `cluster: serving`, and applies what clients have found in replays of that run.
 *
 * The servers' state can rule out a write, but cannot prove that a new client would succeed. So a run records the
 * periods in which a verdict assumed this (`rely`, `release`), and `claims` picks moments in them at which replays
 * start clients. Their findings are fed into another run with `schedule`, where `decide` lets them override the
 * servers. core/runner/clients/confirmed-run.ts drives this.
 */

import { msg, render, type Text } from '../../base/errors/message.ts';
import type { Truth } from '../../base/util/truth.ts';
import type { Verdict } from '../../plugin/matchers/world.ts';
import type { Leaf } from '../../scenario/step-parts.ts';
import { type Instant, type Moment, momentsOf, type Reliance } from '../temporal/client-moments.ts';
import type { TimelineHost } from '../timeline.ts';
import type { TrackedPart } from '../view/reads.ts';

/** Whether new clients could write. */
export interface ClientOutcome {
  readonly holds: Truth;
  readonly why: Text;
  /** What a client that has written could not test. */
  readonly untested?: string | undefined;
}

/** From this time on, new clients have this outcome. */
export interface ClientChange extends ClientOutcome {
  readonly atUs: number;
}

/** What clients have found at an instant of a run that had assumed these `changes` by then. */
export interface ClientAnswer extends Required<Instant> {
  readonly changes: readonly ClientChange[];
  readonly outcome: ClientOutcome;
}

/** A `cluster: serving` that the servers have left to the clients. */
export interface OpenQuestion {
  readonly check: Leaf;
  /** The servers' answer, which stands if the clients cannot tell. */
  readonly servers: true | 'unknown';
}

export type ServingClaim = Moment & OpenQuestion;

type OpenReliance = OpenQuestion & Pick<Reliance, 'fromUs' | 'actionsBefore'>;

export const NO_CLIENT_ASKED: ClientOutcome = { holds: 'unknown', why: '' };

/** Only this many starts of one command line count as activity. Further starts are assumed to be a polling loop. */
const COUNTED_STARTS_PER_COMMAND = 3;

export class ClientEvidence {
  private clients = NO_CLIENT_ASKED;
  private readonly open = new Map<object, OpenReliance>();
  private readonly ended: (Reliance & OpenQuestion)[] = [];
  private readonly actionsUs: number[] = [];
  private readonly commandsUs: number[] = [];
  private readonly startsByCommand = new Map<string, number>();

  constructor(
    private readonly timeline: TimelineHost,
    private readonly part: TrackedPart,
  ) {
    timeline.onAction(() => {
      if (this.open.size > 0 && this.actionsUs.at(-1) !== timeline.now)
        this.actionsUs.push(timeline.now);
    });
  }

  get isNeeded(): boolean {
    return this.open.size + this.ended.length > 0;
  }

  /** The moments that need a client, in order. Read it when the run has ended. */
  get claims(): ServingClaim[] {
    const { endedAt, now, roundTripUs } = this.timeline;
    const { actionsUs, commandsUs } = this;
    const unfinished = [...this.open.values()].map((open) => ({
      ...open,
      toUs: endedAt ?? now,
      includesEnd: true,
    }));
    const activity = { actionsUs, commandsUs, delayUs: roundTripUs };

    return [...this.ended, ...unfinished]
      .flatMap(({ check, servers, ...period }) =>
        momentsOf(period, activity).map((moment) => ({ ...moment, check, servers })),
      )
      .sort((a, b) => a.atUs - b.atUs || a.sinceUs - b.sinceUs);
  }

  /** Call it before the run starts, so that each change precedes all else that happens at its time. */
  schedule(changes: readonly ClientChange[]): void {
    for (const change of changes)
      this.timeline.lane.at(change.atUs, () => {
        this.clients = change;
        this.part.changed();
        this.timeline.changed();
      });
  }

  /** Called when a script or a typed command line starts a program. */
  commandStarted(commandLine: string): void {
    if (this.open.size === 0) return;
    const starts = (this.startsByCommand.get(commandLine) ?? 0) + 1;
    this.startsByCommand.set(commandLine, starts);
    if (starts <= COUNTED_STARTS_PER_COMMAND) this.commandsUs.push(this.timeline.now);
  }

  /** Combines the servers' verdict on `cluster: serving`, which must not be false, with what clients have found. */
  decide(servers: Verdict<Truth>): Verdict<Truth> {
    this.part.read();
    const { holds, why } = this.clients;
    if (holds === 'unknown' || holds === servers.holds) return servers;
    return render({ holds, saw: holds ? msg`[saw-cluster] the cluster is ${'serving'}` : why });
  }

  /** Records that the verdict of `owner` depends on this `cluster: serving` from now on. Undefined ends that period. */
  rely(owner: object, question: OpenQuestion | undefined): void {
    if (this.open.get(owner)?.servers === question?.servers) return;
    this.release(owner, false);
    const { now: fromUs, actionCount: actionsBefore } = this.timeline;
    if (question) this.open.set(owner, { ...question, fromUs, actionsBefore });
  }

  /** Ends the period of `owner`. `includesEnd` is false if it ends because the cluster changed (see `Reliance`). */
  release(owner: object, includesEnd = true): void {
    const open = this.open.get(owner);
    if (open) this.ended.push({ ...open, toUs: this.timeline.now, includesEnd });
    this.open.delete(owner);
  }
}
