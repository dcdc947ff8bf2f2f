/** Copies parts of a user's scenario as plain data, with paths that are valid from the folder of the findings. */

import { dirname, isAbsolute, relative, resolve } from 'node:path';
import { toPosixPath } from '../../core/base/util/paths.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import type { SourceNode } from '../../core/plugin/values/source.ts';
import { drawStep } from '../../core/scenario/drawn-durations.ts';
import { isImageName } from '../../core/scenario/image-references.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { findPackagedCluster } from '../../core/scenario/load/packaged-clusters.ts';
import type { Step } from '../../core/scenario/model.ts';
import { monitoredChecks } from '../../core/scenario/monitors.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import type { StepSources } from '../../core/scenario/validate/scope-context.ts';
import type { RandomStream } from '../../core/simulator/kernel/random.ts';
import { toPlainData } from '../trials/yaml-text.ts';
import { phaseOfCheck } from './check-phase.ts';
import type { Plain, StormAction } from './storm/storm.ts';

/** Matches the space-joined YAML key paths in a scenario whose single-line values are file paths. */
const KEY_WITH_PATH =
  /^cluster( extends| source| compose)?$|^cluster( hosts \S+)? conf( \S+)?$|^cluster (programs|services) \S+ (script|cwd|dotenv)$|^cluster (programs|services) \S+( hosts \S+)? env-file$| use$/;
/** Here a value is a path, or begins with one, only if it has that form. */
const KEY_OF_IMAGE = /^cluster programs \S+ image$/;
const KEY_OF_VOLUME = /^cluster (programs|services) \S+( hosts \S+)? volumes$/;

/** Returns `path` as it should be written in a file in `directory`. */
export function portablePath(directory: string, path: string): string {
  if (isClusterName(path)) return path;
  const relativePath = toPosixPath(relative(directory, path));

  // Use an absolute path if the two share only `/`. A relative one would be no shorter, and break if the file moves.
  if (topDirectoryOf(path) !== topDirectoryOf(directory)) return toPosixPath(resolve(path));
  return isAbsolute(relativePath) || relativePath.startsWith('../')
    ? relativePath
    : `./${relativePath}`;
}

function topDirectoryOf(path: string): string | undefined {
  return toPosixPath(resolve(path)).split('/')[1];
}

/** Converts the value of a scenario's top-level key `section` to plain data, with paths relative to `directory`. */
export function copyScenarioSection(directory: string, node: SourceNode, section: string): unknown {
  return toPlainData(node, ({ text, block, at }, keys) => {
    const keyPath = [section, ...keys].join(' ');
    const isModelFile =
      /^cluster (programs|services) \S+ workload model$/.test(keyPath) && /[./]/.test(text);
    const isPath =
      KEY_WITH_PATH.test(keyPath) ||
      isModelFile ||
      (KEY_OF_IMAGE.test(keyPath) && !isImageName(text, dirname(at.file), DISK_FILES)) ||
      (KEY_OF_VOLUME.test(keyPath) && text.startsWith('.')) ||
      (keyPath === 'cluster plugins' && text.startsWith('.'));
    if (!isPath || text.includes('\n') || isClusterName(text)) return text;
    if (block) return `${text}\n`;
    const packaged = findPackagedCluster(text, dirname(at.file), DISK_FILES);
    return portablePath(directory, packaged ?? resolve(dirname(at.file), text));
  });
}

/**
 * Converts a timeline to one action per step. Loops and files are unrolled, and `choose` and ranges are decided, so that
 * the shrinker can remove a step without changing what the others do.
 */
export function timelineToActions(
  steps: readonly Step[],
  { written, directory }: { readonly written: StepSources; readonly directory: string },
  random: RandomStream | undefined,
): StormAction[] {
  return steps.flatMap((step, at) => {
    if (step.skip !== undefined) return [];
    if (random && step.verb === 'steps' && isPlainGroup(step)) {
      const chosen = random.shuffle(step.steps).slice(0, step.choose);
      const chosenInOrder = step.steps.filter((candidate) => chosen.includes(candidate));
      return timelineToActions(chosenInOrder, { written, directory }, random);
    }

    const plain = copyScenarioSection(directory, written.get(step)!, 'timeline') as Plain;
    return {
      step: { ...plain, ...(random && drawnDuration(step, random)) },
      isOwn: true,
      phase: phaseOfCheck(steps, at),
      kind: step.verb === 'fault' ? step.fault : undefined,
    };
  });
}

/** Returns the field that replaces a step's range of durations with one value, or `{}` if it has no range. */
function drawnDuration(step: Step, random: RandomStream): Plain {
  // Probe with a dummy seed, so that a step without a range consumes no random number.
  if (drawStep(step, 0, 'storm').drawnUs === undefined) return {};
  const { drawnUs } = drawStep(step, random.int(1, 2 ** 30), 'storm');
  return { [step.verb === 'wait' ? 'wait' : 'for']: formatDuration(drawnUs!) };
}

/** Whether the group can be replaced by its steps without changing their meaning. */
function isPlainGroup(group: Step<'steps'>): boolean {
  const bindsName = (step: Step): boolean =>
    step.as !== undefined || step.verb === 'let' || ('steps' in step && step.steps.some(bindsName));
  const isMonitored = (step: Step): boolean =>
    step.verb === 'steps' && (monitoredChecks(step).length > 0 || step.steps.some(isMonitored));
  const selects = (step: Step): boolean =>
    step.verb === 'steps' && (step.over !== undefined || step.steps.some(selects));
  return (
    !bindsName(group) && !selects(group) && !isMonitored(group) && group.notBefore === undefined
  );
}
