/**
 * Runs a scenario until its `cluster: serving` checks agree with what new clients find. The servers' states can rule
 * out a write, but only a client can show that one succeeds. A client inside the run would take virtual time, write
 * data and set off fault triggers, so the check would change the run that it observes. Clients run in replays instead.
 *
 * The first run assumes that clients can write whenever the servers say so, and records the moments at which a verdict
 * relied on that: its claims. To test a claim, `tryClients` replays the run with the same seed up to that moment,
 * suspends the timeline, and starts the clients. Most scenarios make no claim, and need a single run.
 *
 * Suppose that a step with `within` passes at 12 s, but a client that starts then cannot write. Correcting that step's
 * result is not enough: it would have gone on waiting, and all later steps would have moved. So `Confirmation` records
 * a change ("from this time on, clients fail"), and the whole run is repeated with it, until no client contradicts it.
 * `simulateConfirmed` returns only such a run (`isFinal`), or an interrupted one, which cannot pass. After
 * `MAX_CHANGES`, the next failure of the clients stands, and the check gets a note.
 *
 * Each run and replay must schedule all the changes so far, or the clients would test another run than the one that is
 * reported. From the first claim on, `onStep` holds back the results of steps, since a repetition may change them. A
 * claim that stays untested, for lack of budget or because the run cannot be replayed, gets a note.
 */

import { msg } from '../../base/errors/message.ts';
import type { Note } from '../../result/note.ts';
import type { StepResult } from '../../result/step.ts';
import { withAddedNotes } from '../../result/stored-notes.ts';
import { Judge } from '../../rules/judge.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type {
  ClientAnswer,
  ClientChange,
  ClientOutcome,
  ServingClaim,
} from '../../timeline/assertions/client-evidence.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';
import { selectMode } from '../modes/select-mode.ts';
import type { SimulationOptions } from '../options.ts';
import { SILENT } from '../plugin-console.ts';
import type { RunClients } from '../replay/replay.ts';
import { type SimulationResult, simulate } from '../simulate.ts';
import { conclude } from '../verdict/verdict.ts';
import type { ProbeOutcome } from './client-probe.ts';
import {
  type ClientObservations,
  Confirmation,
  momentBudget,
  type Unconfirmed,
} from './confirmation.ts';
import { findAnswer, questionAt } from './known-answers.ts';

/** Enough to get past a minority of seven servers. Each costs a replay. */
const MAX_FIRST_SERVERS = 4;

interface ConfirmedResult extends SimulationResult {
  /** Undefined if no check needed a client. */
  readonly clientObservations?: ClientObservations;
}

/** @throws QuorateError if loading a plugin or running a host fails */
export async function simulateConfirmed(
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<ConfirmedResult> {
  if (!selectMode(options).isReplayable) return simulateLive(scenario, options);
  if (options.clientObservations)
    return simulateWith(options.clientObservations, scenario, options);

  const startedAt = performance.now();
  const answers: ClientAnswer[] = [];
  let sharedAnswers: readonly ClientAnswer[] = [];
  const confirmation: Confirmation = new Confirmation(async (until) => {
    const question = questionAt(until, confirmation.changes);
    const known = findAnswer(sharedAnswers, question);
    if (known) return known.outcome;

    const outcome = await tryEachServerFirst((firstServer) =>
      tryClients(scenario, options, confirmation.changes, { until, firstServer }),
    );
    answers.push({ ...question, outcome });
    return outcome;
  });

  let reportedSteps = 0;
  // A client that contradicts the run adds a change, and the whole run is repeated with it.
  for (;;) {
    let timelineRun!: TimelineRun;
    const run = await simulate(scenario, {
      ...options,
      // Up to the latest change, this run is the same as the previous one.
      silentUntilUs: options.silentUntilUs ?? confirmation.changes.at(-1)?.atUs,
      onTimelineCreated(created) {
        timelineRun = created;
        created.clientEvidence.schedule(confirmation.changes);
      },
      // A step that follows the first claim may still change, so it is reported at the end.
      onStep(step: StepResult) {
        if (timelineRun.clientEvidence.isNeeded || confirmation.changes.length > 0) return;
        reportedSteps++;
        options.onStep(step);
      },
    });
    const { result } = run;
    const { claims, finalProbe } = run.clients;
    if (claims.length === 0) return run;

    sharedAnswers = answersOfRun(options, timelineRun);
    if (finalProbe) {
      const { claim, outcome } = finalProbe;
      sharedAnswers = [...sharedAnswers, { ...questionAt(claim, confirmation.changes), outcome }];
    }

    const maxMoments = scenario.triesAllMoments ? claims.length : momentBudget(result.traceEvents);
    const isFinal = result.interrupted || (await confirmation.confirms(claims, maxMoments));
    const isInterrupted = options.interrupted();
    if (!isFinal && !isInterrupted) continue;

    for (const step of result.steps.slice(reportedSteps)) options.onStep(step);
    const notes = notesOnUnconfirmed(scenario, confirmation.unconfirmed, confirmation.incomplete);
    const ended = isInterrupted
      ? conclude(result, { interrupted: true })
      : withAddedNotes(result, notes);
    const clientObservations = { changes: confirmation.changes, notes };
    const watchRecord = result.watchRecord && { ...result.watchRecord, clientAnswers: answers };

    return {
      ...run,
      clientObservations,
      result: {
        ...ended,
        ...(watchRecord && { watchRecord }),
        wallTimeMs: performance.now() - startedAt,
      },
    };
  }
}

/** In a replay of the watch: those answers of the original run that are valid for it. */
function answersOfRun(
  { replays = [] }: SimulationOptions,
  { replayWatch }: TimelineRun,
): ClientAnswer[] {
  return replays
    .flatMap((replay) => (replay.next === 'watch' && replay.clientAnswers) || [])
    .filter(({ atUs }) => atUs <= replayWatch!.equalUntilUs);
}

async function simulateWith(
  { changes, notes }: ClientObservations,
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<ConfirmedResult> {
  const run = await simulate(scenario, {
    ...options,
    onTimelineCreated: ({ clientEvidence }) => clientEvidence.schedule(changes),
  });
  return {
    ...run,
    result: withAddedNotes(run.result, notes),
    ...(run.clients.claims.length > 0 && { clientObservations: { changes, notes } }),
  };
}

/** A run with real hosts, external clients or a user at the keyboard cannot be replayed. */
async function simulateLive(
  scenario: ScenarioModel,
  options: SimulationOptions,
): Promise<SimulationResult> {
  const run = await simulate(scenario, options);
  const notes = notesWithoutClients(scenario, run.clients.claims);
  return { ...run, result: withAddedNotes(run.result, notes) };
}

function notesWithoutClients(scenario: ScenarioModel, claims: readonly ServingClaim[]): Note[] {
  const firstClaim = claims.find(({ servers }) => servers === true);
  return notesOnUnconfirmed(scenario, firstClaim ? [firstClaim] : []);
}

/** Every replay draws the same random numbers, so one unlucky choice of a server would fail the clients at all times. */
async function tryEachServerFirst(
  probe: (firstServer?: number) => Promise<ProbeOutcome>,
): Promise<ClientOutcome> {
  const { servers = 0, ...outcome } = await probe();
  for (let server = 0; server < Math.min(servers, MAX_FIRST_SERVERS); server++) {
    const nextOutcome = await probe(server);
    if (nextOutcome.holds === true) return nextOutcome;
  }
  return outcome;
}

async function tryClients(
  scenario: ScenarioModel,
  options: SimulationOptions,
  changes: readonly ClientChange[],
  probe: Omit<RunClients, 'next'>,
): Promise<ProbeOutcome> {
  const { budget: _budget, tracker: _tracker, replays = [], ...shared } = options;
  const { clients } = await simulate(scenario, {
    ...shared,
    ...SILENT,
    replays: [...replays, { ...probe, next: 'run-clients' }],
    collect: {},
    onStep: () => {},
    onTimelineCreated: (timelineRun) => timelineRun.clientEvidence.schedule(changes),
  });
  return (
    clients.outcome ?? { holds: 'unknown', why: msg`[replay-ended-early] the replay ended early` }
  );
}

function notesOnUnconfirmed(
  scenario: ScenarioModel,
  unconfirmed: readonly (Pick<Unconfirmed, 'check'> & Partial<Unconfirmed>)[],
  incomplete: readonly Unconfirmed[] = [],
): Note[] {
  const judge = new Judge(scenario);
  for (const { check, why } of unconfirmed) judge.observe({ kind: 'serving-untested', why }, check);
  for (const { check, why } of incomplete)
    judge.observe({ kind: 'serving-partly-tested', why }, check);
  return judge.notes;
}
