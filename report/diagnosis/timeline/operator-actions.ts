/** Lists the operator's actions that had no effect: commands whose failure was tolerated, and edits that daemons have not reread. */

import { joinTexts, msg, render, type Text } from '../../../core/base/errors/message.ts';
import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { CommandResult, StepResult } from '../../../core/result/step.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import { baseName, inForceAt, type RecordedChange } from '../causes/changes.ts';
import { printedBy, type SymptomSources } from '../causes/symptoms.ts';
import { errorInOutput } from '../errors/error-text.ts';
import type { HostProgram, TraceIndex } from '../events/trace-index.ts';

/** A bound for very long runs. It exceeds the steps on the screen, where an edit without a remark looks applied. */
const MAX_UNREAD_EDITS = 50;
const MAX_TOLERATED_FAILURES = 4;

interface EditReader {
  readonly edit: RecordedChange;
  readonly daemon: HostProgram;
}

/**
 * The latest come first.
 * @param plugins only their daemons can bear on the failure; undefined if any can
 */
export function ineffectiveActions(
  steps: readonly StepResult[],
  sources: SymptomSources,
  plugins: ReadonlySet<string> | undefined,
): CauseLink[] {
  const failures = latestFirst(toleratedFailures(steps, sources.traceIndex));
  const edits = latestFirst(unreadEdits(sources, plugins));

  return latestFirst([
    ...failures.slice(0, MAX_TOLERATED_FAILURES),
    ...edits.slice(0, MAX_UNREAD_EDITS),
  ]);
}

function latestFirst(actions: readonly CauseLink[]): CauseLink[] {
  return actions.toSorted((a, b) => b.timeMs - a.timeMs);
}

function toleratedFailures(steps: readonly StepResult[], traceIndex: TraceIndex): CauseLink[] {
  const commands = steps.flatMap((step) => step.commands.map((command) => ({ step, command })));
  const lastAttempts = uniqueBy(
    commands.reverse(),
    ({ command }) => `${command.host} ${command.text}`,
  );
  return lastAttempts
    .filter(({ step, command }) => command.exit && toleratesFailure(step, traceIndex))
    .map(({ step: { file, line }, command }) => ({
      timeMs: command.endMs,
      host: command.host,
      process: '',
      ...render({ sentence: describeFailure(command) }),
      key: undefined,
      place: { file, line },
    }));
}

/**
 * Whether a passed `run` step would also have accepted exit status 0. If it demands a failure, that failure is
 * intended.
 */
function toleratesFailure({ path, passed, setup }: StepResult, traceIndex: TraceIndex): boolean {
  const step = traceIndex.sources.stepAt(path);
  if (!passed || setup || step?.verb !== 'run') return false;
  const { exit } = step.result;
  return exit === 'any' || (Array.isArray(exit) && exit.includes(0));
}

function describeFailure(command: CommandResult): Text {
  const { text, exit = 0 } = command;
  const output = printedBy(command);
  const error = errorInOutput(output, 0)?.message;
  return error
    ? msg`[tolerated-error] \`${text}\` exited with status ${exit}: ${error}`
    : msg`[tolerated-exit] \`${text}\` exited with status ${exit}`;
}

/** One entry for each step and file. It names no value, since that may be a secret. */
function unreadEdits(
  sources: SymptomSources,
  plugins: ReadonlySet<string> | undefined,
): CauseLink[] {
  const { traceIndex, changes, end } = sources;
  const { registry, stepAt } = traceIndex.sources;
  const edits = inForceAt(changes, end).filter(({ step, key }) => step && key);
  const bearsOnFailure = (role: string) => plugins?.has(registry.roles.get(role)!.plugin) ?? true;

  return groupBy(edits, ({ step, path }) => `${step!.data.path} ${path}`).flatMap((fileEdits) => {
    const readers = fileEdits
      .flatMap((edit) => readersOf(edit, sources).map((daemon) => ({ edit, daemon })))
      .filter(({ daemon }) => bearsOnFailure(daemon.program));
    const unread = readers.filter((reader) => hasOldValue(reader, sources));
    if (unread.length === 0) return [];

    const { step, time, path } = fileEdits[0]!;
    const { file, line } = stepAt(step!.data.path)!.at;
    const keys = unique(unread.map(({ edit }) => edit.key)).join(', ');
    const roles = describeReaders(unread, readers, traceIndex);
    const sentence = msg`[edit-not-reread] ${keys} changed in ${baseName(path)}, which has not been reread by ${roles}`;
    const place = { file, line };

    return {
      timeMs: time / 1_000,
      host: '',
      process: '',
      ...render({ sentence }),
      key: undefined,
      place,
    };
  });
}

function hasOldValue({ edit, daemon }: EditReader, { traceIndex, usage }: SymptomSources): boolean {
  return isRunning(daemon, traceIndex) && !usage.hasUsed(daemon, edit.path, edit.time);
}

/** Names a role's hosts only if they are not all of its readers, as after a restart that has missed one. */
function describeReaders(
  unread: readonly EditReader[],
  readers: readonly EditReader[],
  { sources }: TraceIndex,
): Text {
  const roles = groupBy(unread, ({ daemon }) => daemon.program).map((alike) => {
    const role = alike[0]!.daemon.program;
    if (alike.length === readers.filter(({ daemon }) => daemon.program === role).length)
      return role;

    const hosts = alike.map(({ daemon }) => hostOfLane(sources.cluster.hosts, daemon.lane)!.name);
    return msg`[reader-on-hosts] ${role} on ${unique(hosts).join(', ')}`;
  });

  return joinTexts(roles, ', ');
}

/** The daemons on the edited host that have loaded the file, and that use the property. */
function readersOf(
  { lane, path, key }: RecordedChange,
  { traceIndex, usage }: SymptomSources,
): HostProgram[] {
  const { registry, cluster } = traceIndex.sources;
  const host = hostOfLane(cluster.hosts, lane)!;
  const setting = { file: baseName(path), key };
  return usage
    .programsOn(lane)
    .filter((actor) => registry.roles.has(actor.program) && usage.hasUsed(actor, path, 0))
    .filter(({ program }) => keyCatalogue(registry).isReadBy(program, setting, host));
}

function isRunning(daemon: HostProgram, traceIndex: TraceIndex): boolean {
  const change = traceIndex.changesOf(daemon).at(-1);
  return change !== undefined && change.kind !== EVENT_KIND.exited;
}
