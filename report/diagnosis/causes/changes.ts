/** Lists who wrote each path and key: a step of the timeline, or a line of the user's configuration. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { unique } from '../../../core/base/util/lists.ts';
import type { ConfigurationFile } from '../../../core/plugin/declarations/define.ts';
import { currentKeyName } from '../../../core/plugin/keys/configuration-keys.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { WrittenKey } from '../../../core/scenario/model.ts';
import type { FileAction, FileChange } from '../../../core/simulator/host/records/audit.ts';
import type { RecordOf } from '../../../core/simulator/kernel/trace.ts';
import { readHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';
import { readProperties } from '../../../core/stdlib/formats/properties.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { normalized, type Usage } from './usage.ts';

export interface RecordedChange {
  readonly lane: number;
  readonly time: number;
  readonly path: string;
  readonly action: FileAction;
  /** Set if one key of the file has changed. */
  readonly key?: string;
  /** The new value of the key, unless it was removed. */
  readonly value?: string | undefined;
  /** The step that made the change, or else the line that has set the key from the start. */
  readonly step?: RecordOf<'timeline/step'>;
  readonly place?: WrittenKey['place'];
}

/** A lone `&`, but not `&&`, `2>&1` or `&>`. */
const BACKGROUND_OPERATOR = /[^&>]&(?![&>])/;

/** Beside its keys, a file has these two parts, each of which a later change can overwrite. */
const WHOLE_CONTENT = '';
const PERMISSIONS = '/';

const WRITING_VERBS = ['run', 'type', 'transcript', 'write', 'configure'];

/** The changes that steps of the timeline made, oldest first. */
export function changesBySteps(
  traceIndex: TraceIndex,
  usage: Usage,
  steps: readonly StepResult[],
): RecordedChange[] {
  const writingSteps = steps.filter(({ verb, setup }) => !setup && WRITING_VERBS.includes(verb));
  const files = [...traceIndex.sources.registry.configurationFiles.values()];

  const stepChanges: RecordedChange[] = [];
  for (const [lane, { changes }] of usage.audits) {
    for (const change of changes) {
      const path = normalized(change.path);
      const step = stepOf(change, writingSteps, traceIndex);
      if (!step) continue;
      const file = files.find(({ definition }) => baseName(definition.path) === baseName(path));
      const fileChange = { lane, time: change.time, path, action: change.action, step };
      for (const part of differences(change, file?.definition))
        stepChanges.push({ ...fileChange, ...part });
    }
  }

  return stepChanges.sort((a, b) => a.time - b.time);
}

/**
 * Lists the keys of the user's configuration as changes at time 0. A key that merely repeats the default is omitted,
 * unless it is set on at most half of the hosts.
 */
export function changesByLines(
  traceIndex: TraceIndex,
  userKeys: readonly WrittenKey[],
): RecordedChange[] {
  const { cluster, registry } = traceIndex.sources;
  const configuredKeys: RecordedChange[] = [];
  for (const { file, key, place, hosts } of userKeys) {
    const definition = registry.configurationFiles.get(file)?.definition;
    const defaultValue = definition?.keys[key]?.default ?? definition?.defaultOf?.(key);

    const names = new Set(hosts);
    const isOfSomeHosts = names.size * 2 <= cluster.hosts.length;
    for (const { name, index: lane, conf } of cluster.hosts) {
      const plan = names.has(name) ? conf[file] : undefined;
      const value = plan?.keys[key];
      if (!plan || (value === defaultValue && !isOfSomeHosts)) continue;
      const { path } = plan;
      configuredKeys.push({ lane, time: 0, path, action: 'written', key, value, place });
    }
  }

  return configuredKeys;
}

/** Returns the changes that had been made, and not yet overwritten, at `time`. `changes` must be sorted by time. */
export function inForceAt(changes: readonly RecordedChange[], time: number): RecordedChange[] {
  const latestByPart = new Map<string, RecordedChange>();
  for (const change of changes) {
    if (change.time > time) continue;

    const { lane, path, key, action } = change;
    const part = action === 'permissions' ? PERMISSIONS : (key ?? WHOLE_CONTENT);
    // A file that is written again is no longer missing or unreadable.
    if (key) latestByPart.delete(`${lane} ${path} ${WHOLE_CONTENT}`);
    latestByPart.set(`${lane} ${path} ${part}`, change);
  }

  return [...latestByPart.values()].sort((a, b) => a.time - b.time);
}

/**
 * Finds the step that changed a file: normally the step that was running then. With parallel steps or a background job,
 * follows the change's recorded causes instead.
 */
function stepOf(
  { time, cause }: FileChange,
  steps: readonly StepResult[],
  { origins }: TraceIndex,
): RecordOf<'timeline/step'> | undefined {
  const root = origins.chain(cause ?? undefined).at(-1);
  const recorded = steps.find(({ path }) => path === root?.data.path);
  const running = steps.filter(({ startMs, endMs }) => startMs < time / 1e3 && time / 1e3 <= endMs);

  const isInBackground = recorded?.commands.some(({ text }) => BACKGROUND_OPERATOR.test(text));
  const step = running.length === 1 && !isInBackground ? running[0] : recorded;
  return step && origins.stepEvent(step.path);
}

/** Returns an entry for each changed key. `[{}]` means that the file changed as a whole, and `[]` that nothing did. */
function differences(
  { action, before, after }: FileChange,
  file: ConfigurationFile | undefined,
): Pick<RecordedChange, 'key' | 'value'>[] {
  if (action !== 'written' || before === null || after === null) return [{}];
  if (before === after && before !== '') return [];
  const [old, now] = [keysIn(before, file), keysIn(after, file)];
  if (!old || !now) return [{}];
  return unique([...now.keys(), ...old.keys()])
    .filter((key) => old.get(key) !== now.get(key))
    .map((key) => ({ key, value: now.get(key) }));
}

/** Undefined if the file has no keys, or cannot be parsed. */
export function keysIn(
  text: string,
  file: ConfigurationFile | undefined,
): Map<string, string | undefined> | undefined {
  if (file?.format === 'properties')
    return new Map(readProperties(text).map(({ key, value }) => [key, value]));
  if (file?.format !== 'hadoop-xml') return undefined;
  if (text === '') return new Map();
  const parsed = readHadoopXml(text, () => ({
    text: '<configuration/>',
    include: () => undefined,
  }));
  if ('failure' in parsed) return undefined;
  return new Map(
    parsed.properties.map(({ name, value }) => [currentKeyName(name, file.renamed), value]),
  );
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Describes a change without its value, which may be a secret. */
export function describeChange({ key, value, path, action }: RecordedChange): Text {
  if (key !== undefined) {
    return value === undefined
      ? msg`[key-removed] ${key} is removed from ${baseName(path)}`
      : msg`[key-set] ${key} is set in ${baseName(path)}`;
  }
  if (action === 'permissions') return msg`[path-permissions] the owner or mode of ${path} changes`;
  return action === 'removed'
    ? msg`[path-removed] ${path} is removed`
    : msg`[path-written] ${path} is written`;
}
