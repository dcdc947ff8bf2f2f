/** Judges what the programs on the hosts have observed. */

import { english } from '../../base/errors/message.ts';
import { groupBy } from '../../base/util/lists.ts';
import { isDaemonRole, type Registry } from '../../plugin/loading/registry.ts';
import { moreSevere, type Note } from '../../result/note.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { readNotes, withAddedNotes } from '../../result/stored-notes.ts';
import { Judge } from '../../rules/judge.ts';
import { isDeclaredAbsent } from '../../scenario/absent-programs.ts';
import type { ScenarioModel, Step } from '../../scenario/model.ts';
import {
  type HostObservation,
  readObservations,
} from '../../simulator/host/records/observations.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../../timeline/run-context.ts';

type StepLookup = (path: string) => Step | undefined;

export function notesOfHosts(
  annotations: readonly Annotation[],
  { registry, scenario, judge }: RunContext,
  stepAt: StepLookup,
): Note[] {
  const observations = readObservations(annotations).filter(
    (observed) => !isGapOfClient(observed, registry) && !isRemovedFromDaemon(observed, registry),
  );
  return toNotes(observations, judge, scenario, stepAt);
}

/** Adds the notes for what was observed from outside the hosts, unless the run has them already. */
export function withHostObservations(
  result: ScenarioResult,
  observations: readonly HostObservation[],
  scenario: ScenarioModel,
): ScenarioResult {
  const notedTexts = readNotes(result).map(textOf);
  const notes = toNotes(observations, new Judge(scenario), scenario);
  const added = notes.filter((note) => !notedTexts.includes(textOf(note)));
  return added.length === 0 ? result : withAddedNotes(result, added);
}

/** Only daemons and workloads have scripts of their own. sshd runs commands for a client, which sees their exit status. */
function isGapOfClient({ observation, program }: HostObservation, registry: Registry): boolean {
  const isOfScript =
    observation.kind === 'program-unavailable' ||
    (observation.kind === 'gap-outside-step' && !observation.isInStartStage);
  return isOfScript && !isDaemonRole(registry, program) && !registry.workloads.has(program);
}

/** A daemon's script misses a removed command just as the real one would. A workload's would hide its operations. */
function isRemovedFromDaemon(
  { observation, program }: HostObservation,
  registry: Registry,
): boolean {
  const isRemoved = observation.kind === 'gap-outside-step' && observation.isRemoved === true;
  return isRemoved && isDaemonRole(registry, program);
}

/** Most of these notes stand at the scenario's first line, so they are merged by their text, and not by their place. */
function toNotes(
  observations: readonly HostObservation[],
  judge: Judge,
  scenario: ScenarioModel,
  stepAt?: StepLookup,
): Note[] {
  const isAbsent = ({ observation }: HostObservation) =>
    'notFound' in observation && isDeclaredAbsent(scenario.cluster, observation.notFound ?? '');

  const notes = observations
    .filter((observed) => !isAbsent(observed))
    .flatMap(({ observation, program, step = '' }) =>
      judge.notesOn(observation, { title: program, at: (stepAt?.(step) ?? scenario).at }),
    );
  return groupBy(notes, textOf).map((duplicates) => duplicates.reduce(moreSevere));
}

function textOf({ message }: Note): string {
  return english(message);
}
