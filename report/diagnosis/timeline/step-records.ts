/** Lists what the timeline did, each step with the effects that the trace or a host's records link to it. */

import { msg } from '../../../core/base/errors/message.ts';
import { compact, groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { StepEffect, StepRecord } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { Step } from '../../../core/scenario/model.ts';
import { isSetupPath } from '../../../core/scenario/step-path.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { HOSTS_FILE } from '../../../core/simulator/host/network/address-change.ts';
import { deletionFromNote } from '../../../core/simulator/host/records/deletion.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { hexId } from '../../../core/stdlib/java/index.ts';
import { baseName, describeChange, inForceAt, type RecordedChange } from '../causes/changes.ts';
import type { SymptomSources } from '../causes/symptoms.ts';
import type { FailureContext } from '../context.ts';
import { isFault, lastsUntilHealed } from '../events/disturbances.ts';
import { type Explainer, filesLostInPowerLoss } from '../events/explainer.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { endingOf } from '../now/endings.ts';
import { inputOf } from './step-input.ts';
import { markRounds, recordsToStore, type StepRun } from './step-rounds.ts';
import { settingsOf } from './step-settings.ts';

type StepEvent = RecordOf<'timeline/step'>;

interface LinkedEffect {
  readonly step: StepEvent | undefined;
  readonly effect: StepEffect;
}

/** A bound for runs that go on for days. */
const MAX_EFFECTS_OF_A_KIND = 100;

const PERIOD_KINDS: readonly string[] = [
  'timeline/healed',
  EVENT_KIND.stopped,
  EVENT_KIND.continued,
];

/** The steps that changed something or had an effect, oldest first. Setup steps are never listed. */
export function stepRecords(context: FailureContext): {
  steps: readonly StepRecord[];
  omittedStepCount: number;
} {
  const { explainer, hostRecords: sources, timelineRun, draft } = context;
  const { traceIndex, end } = sources;
  const trace = traceIndex.sources.trace.filter(({ time }) => time <= end);
  const periodEvents = traceIndex.sources.trace.filter(({ kind }) => PERIOD_KINDS.includes(kind));
  const faults = faultsByStep(trace, traceIndex);
  const effects = effectsByStep(trace, explainer, sources);

  const changing = compact(
    [...timelineRun.changingSteps.paths].map((path) => traceIndex.origins.stepEvent(path)),
  );
  const stepEvents = unique([...changing, ...faults.keys(), ...effects.keys()])
    .filter(({ data, time }) => time <= end && !isSetupPath(data.path))
    .sort((a, b) => a.sequence - b.sequence);
  const results = new Map(timelineRun.steps.map((result) => [result.path, result]));

  const runs = stepEvents.map((event): StepRun => {
    const { path } = event.data;
    const step = traceIndex.sources.stepAt(path);
    const changes = sources.changes.filter(
      (change) => change.step === event && isLiveSetting(change, sources),
    );
    const settings = settingsOf(step, changes, timelineRun.registry);
    const input =
      settings.length > 0 ? undefined : inputOf(step, timelineRun.scenario.cluster.hosts);
    const record = {
      ...explainer.linkTo(event),
      path,
      ...periodOf(faults.get(event), periodEvents, sources),
      ...(settings.length > 0 && { settings }),
      ...(input && { input }),
      ...(step?.verb === 'type' && step.terminal && { terminal: step.terminal }),
      effects: limitEffects(effects.get(event) ?? []),
    };

    // The failed step is not folded into its earlier rounds, which passed.
    const source = step && path !== draft.step ? sourceKey(step, path) : path;
    return { record, source, hosts: hostsOf(results.get(path)) };
  });

  const steps = recordsToStore(markRounds(runs));
  return { steps, omittedStepCount: runs.length - steps.length };
}

/** Includes the top-level step, since a file that two steps `use` is not a loop. */
function sourceKey({ at }: Step, path: string): string {
  return `${path.split('.')[0]} ${at.file}:${at.line}:${at.column}`;
}

function hostsOf(result: StepResult | undefined): readonly string[] {
  return result?.hit ?? result?.hosts ?? result?.commands.map(({ host }) => host) ?? [];
}

/** Maps each step that injected a fault to the event at which that fault last began. */
function faultsByStep(trace: readonly TraceRecord[], { origins }: TraceIndex) {
  const faults = new Map<StepEvent, RecordOf<'timeline/fault' | 'fault/fired'>>();
  for (const faultStart of trace.filter(isFault)) {
    const step = origins.stepOfFault(faultStart.data.id);
    if (step) faults.set(step, faultStart);
  }
  return faults;
}

/** Each step's effects up to the failure, oldest first. */
function effectsByStep(
  trace: readonly TraceRecord[],
  explainer: Explainer,
  sources: SymptomSources,
): Map<StepEvent, StepEffect[]> {
  const linked = [
    ...tracedEffects(trace, explainer, sources),
    ...edits(explainer, sources),
    ...unreadFiles(explainer, sources),
    ...failedSyncs(explainer, sources),
    ...refusedWrites(explainer, sources),
  ].sort((a, b) => a.effect.timeMs - b.effect.timeMs);

  const effects = new Map<StepEvent, StepEffect[]>();
  for (const { step, effect } of linked) {
    if (step && effect.timeMs <= sources.end / 1_000)
      effects.getOrInsertComputed(step, () => []).push(effect);
  }

  return effects;
}

function tracedEffects(
  trace: readonly TraceRecord[],
  explainer: Explainer,
  sources: SymptomSources,
): LinkedEffect[] {
  return trace.flatMap((record) => {
    const effect = effectOf(record, explainer, sources);
    return effect ? { effect, step: sources.traceIndex.origins.stepBehind(record) } : [];
  });
}

function limitEffects(effects: readonly StepEffect[]): StepEffect[] {
  const distinct = uniqueBy(
    effects,
    ({ host, process, sentence }) => `${host} ${process} ${sentence}`,
  );
  return groupBy(distinct, ({ kind }) => kind)
    .flatMap((alike) => alike.slice(0, MAX_EFFECTS_OF_A_KIND))
    .sort((a, b) => a.timeMs - b.timeMs);
}

/**
 * Says when a step's fault fired, if it had a trigger. A lasting fault also gets `endMs`, or `isInForce` if it had not
 * ended by the failure. `faultStart` is undefined for a step without a fault.
 */
function periodOf(
  faultStart: RecordOf<'timeline/fault' | 'fault/fired'> | undefined,
  trace: readonly TraceRecord[],
  { traceIndex, end: failedUs }: SymptomSources,
): Pick<StepRecord, 'isInForce' | 'endMs' | 'laterEndMs' | 'firedMs'> {
  if (!faultStart) return {};
  const { id } = faultStart.data;
  const fired = faultStart.kind === EVENT_KIND.fired ? { firedMs: faultStart.time / 1_000 } : {};
  if (!lastsUntilHealed(id, traceIndex.sources)) return fired;
  const healed = trace.find(({ kind, data }) => kind === 'timeline/healed' && data.id === id);
  const endUs = Math.min(healed?.time ?? Infinity, endOfPausesUs(id, trace, traceIndex));

  if (endUs <= failedUs) return { ...fired, endMs: endUs / 1_000 };
  return { ...fired, isInForce: true, ...(healed && { laterEndMs: endUs / 1_000 }) };
}

/** A pause also ends without `heal`, once each of its processes has been resumed or has died. */
function endOfPausesUs(
  fault: string,
  trace: readonly TraceRecord[],
  traceIndex: TraceIndex,
): number {
  const { origins, sources } = traceIndex;
  if (sources.faultState.injected.get(fault)?.name !== 'pause') return Infinity;

  const step = origins.stepOfFault(fault);
  const ends = trace
    .filter((record) => record.kind === EVENT_KIND.stopped && origins.stepBehind(record) === step)
    .map((stop) => {
      const resumes = ({ kind, lane, pid, time }: TraceRecord) =>
        kind === EVENT_KIND.continued &&
        lane === stop.lane &&
        pid === stop.pid &&
        time >= stop.time;
      return (trace.find(resumes) ?? traceIndex.exitOf(stop))?.time ?? Infinity;
    });
  return ends.length > 0 ? Math.max(...ends) : Infinity;
}

function effectOf(
  record: TraceRecord,
  explainer: Explainer,
  { traceIndex, usage }: SymptomSources,
): StepEffect | undefined {
  const { kind, data, lane, time, awaits } = record;
  if (kind === EVENT_KIND.poweredOff) {
    const files = filesLostInPowerLoss(record);
    return files.length > 0 ? { ...explainer.linkTo(record), kind: 'lost-data', files } : undefined;
  }
  if (kind === EVENT_KIND.exited && traceIndex.isDaemon(record)) {
    if (traceIndex.endsCommand(record)) return undefined;
    const { signal } = endingOf(record, traceIndex, usage);
    return { ...explainer.linkTo(record), kind: signal ? 'killed' : 'exited' };
  }

  if (kind === 'zookeeper/session-expired' && typeof data.session === 'bigint') {
    const holder = traceIndex.disturbances.holderOf(hexId(data.session));
    // A command such as `zkCli.sh` or `zkfc -formatZK` leaves its session behind whenever it ends.
    if (holder && hasEndedByItself(holder, record, traceIndex)) return undefined;
    const owner = holder && {
      host: explainer.linkTo(holder).host,
      role: traceIndex.programOf(holder),
      ...(isReplaced(holder, time, traceIndex) && { isReplaced: true }),
    };
    const timeout = traceIndex.origins
      .reactions(record)
      .find((event) => event.kind === EVENT_KIND.timeout);
    return {
      ...explainer.linkTo(record),
      kind: 'session-expired',
      ...(owner && { owner }),
      ...(timeout && { timeoutMs: Number(timeout.data.ms) }),
    };
  }
  if (isDamage(record, traceIndex)) return { ...explainer.linkTo(record), kind: 'damage' };

  const deleted = deletionFromNote(awaits[0])?.paths.findLast(({ store }) => store !== 'file');
  if (!deleted) return undefined;

  const sentence = msg`[remote-path-removed] ${deleted.path} is removed from ${deleted.store}`;
  return { ...explainer.linkOnHost(lane, time, sentence), kind: 'deleted' };
}

function isReplaced(holder: TraceRecord, timeUs: number, traceIndex: TraceIndex): boolean {
  const current = traceIndex
    .changesOf(traceIndex.actorOf(holder))
    .findLast(({ time }) => time <= timeUs);
  return current !== undefined && current.pid !== holder.pid;
}

export function isDamage({ kind, data }: TraceRecord, { sources }: TraceIndex): boolean {
  const hint = sources.registry.events.get(kind)?.definition.isDamage ?? false;
  try {
    return typeof hint === 'function' ? hint(data) : hint;
  } catch {
    // The plugin's `isDamage` has thrown, which must not hide the run's failure. The event did happen, so list it.
    return true;
  }
}

function hasEndedByItself(
  holder: TraceRecord,
  expiry: TraceRecord,
  traceIndex: TraceIndex,
): boolean {
  const exit = traceIndex.exitOf(holder);
  return (
    exit !== undefined &&
    exit.time < expiry.time &&
    exit.data.signal === '' &&
    (!traceIndex.isDaemon(exit) || traceIndex.endsCommand(exit))
  );
}

/**
 * Lists the steps' edits that can matter: changes to live properties, and changes to files that were used. A role's use
 * counts at any time. Another program's counts only after the edit (`time + 1`), which excludes the write itself.
 */
function edits(explainer: Explainer, sources: SymptomSources): LinkedEffect[] {
  const { changes, usage, traceIndex } = sources;
  const { roles } = traceIndex.sources.registry;

  // Count reads by any program, since a start script reads a daemon's environment file for it. The hosts file always
  // counts, because the resolver reads it.
  const isUsed = ({ lane, path, time }: RecordedChange) =>
    path === HOSTS_FILE ||
    usage
      .programsOn(lane)
      .some((actor) => usage.hasUsed(actor, path, roles.has(actor.program) ? 0 : time + 1));

  return changes
    .filter(
      (change) => change.step && (change.key ? isLiveSetting(change, sources) : isUsed(change)),
    )
    .map((change) => ({
      step: change.step,
      effect: {
        ...explainer.linkOnHost(change.lane, change.time, describeChange(change)),
        kind: 'edited',
      },
    }));
}

/** Whether the file is in its usual place, or a daemon uses it. A backup such as `/tmp/zoo.cfg` configures nothing. */
function isLiveSetting(
  { lane, path }: RecordedChange,
  { usage, traceIndex }: SymptomSources,
): boolean {
  const { configurationFiles, roles } = traceIndex.sources.registry;
  if ([...configurationFiles.values()].some(({ definition }) => definition.path === path))
    return true;

  return usage
    .programsOn(lane)
    .some((actor) => roles.has(actor.program) && usage.hasUsed(actor, path, 0));
}

/** Files without properties, such as an exclude list, that a running daemon has read only before they were edited. */
function unreadFiles(
  explainer: Explainer,
  { changes, usage, traceIndex, end }: SymptomSources,
): LinkedEffect[] {
  return inForceAt(changes, end).flatMap(
    ({ step, key, action, lane, path, time }): LinkedEffect[] => {
      if (!step || key || action !== 'written') return [];

      const readers = usage.programsOn(lane).filter((actor) => {
        const last = traceIndex.changesOf(actor).at(-1);
        const start = last && !traceIndex.exitOf(last) && traceIndex.startOf(lane, last.pid);
        return start && usage.hasUsed(actor, path, start.time) && !usage.hasUsed(actor, path, time);
      });
      if (readers.length === 0) return [];

      const roles = readers.map(({ program }) => program).join(', ');
      const sentence = msg`[file-not-reread] ${baseName(path)} has not been reread by ${roles}`;
      return [{ step, effect: { ...explainer.linkOnHost(lane, time, sentence), kind: 'unread' } }];
    },
  );
}

function failedSyncs(explainer: Explainer, { usage, traceIndex }: SymptomSources): LinkedEffect[] {
  return [...usage.audits].flatMap(([lane, audit]) =>
    audit.failedSyncs.map(({ path, timeUs, fault }): LinkedEffect => {
      const name = baseName(path);
      const sentence = msg`[sync-failed] a failed fsync discards unsynced data in ${name}`;
      const link = explainer.linkOnHost(lane, timeUs, sentence);
      return {
        step: traceIndex.origins.stepBehind(fault),
        effect: { ...link, kind: 'lost-data', files: [name] },
      };
    }),
  );
}

function refusedWrites(
  explainer: Explainer,
  { usage, traceIndex }: SymptomSources,
): LinkedEffect[] {
  return [...usage.audits].flatMap(([lane, audit]) =>
    audit.refusedWrites.map(({ path, timeUs, fault }): LinkedEffect => {
      const sentence = msg`[write-refused] cannot write ${path}: No space left on device`;
      return {
        step: traceIndex.origins.stepBehind(fault),
        effect: { ...explainer.linkOnHost(lane, timeUs, sentence), kind: 'damage' },
      };
    }),
  );
}
