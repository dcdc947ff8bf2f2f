/** Renders each step as YAML for `explain`, expanding groups, loop iterations and included files. */

import type { MapEntry, MapNode } from '../../plugin/values/source.ts';
import { toSourceNode } from '../load/plain.ts';
import { formatListItem, formatMapEntry } from '../load/write-yaml.ts';
import type { Step } from '../model.ts';
import { GROUP_MONITOR_KEYWORDS } from '../monitors.ts';
import type { StepSources } from '../validate/scope-context.ts';
import { COMMON_STEP_KEYS } from '../verbs/common.ts';
import type { ExplainedStep } from './explanation.ts';

const WIDTH = 70;

/** The keys shown above a group's steps. Other keys appear in the nested steps or in the heading. */
const GROUP_HEADER_KEYS: readonly string[] = [
  ...GROUP_MONITOR_KEYWORDS,
  'choose',
  ...Object.keys(COMMON_STEP_KEYS),
];

/** @param pathPrefix the path of the enclosing group with a trailing dot, such as `2.`; empty at the top level */
export function explainSteps(
  steps: readonly Step[],
  stepSources: StepSources,
  pathPrefix = '',
): ExplainedStep[] {
  return steps.map((step, index) => {
    const path = `${pathPrefix}${index + 1}`;
    const map = stepSources.get(step);
    const isGroup = step.verb === 'steps' || step.verb === 'parallel';
    const { file, line } = step.at;
    const yaml = isGroup
      ? groupYaml(step, map)
      : formatListItem(map ?? sourceFromTitle(step), WIDTH);
    const inner = isGroup ? explainSteps(step.steps, stepSources, `${path}.`) : [];
    return { path, file, line, heading: headingOf(step), yaml, steps: inner };
  });
}

function headingOf(step: Step): string | undefined {
  if (step.verb !== 'steps' || step.subject === '') return undefined;
  const heading = step.subject ?? step.title;
  return step.forHost ? `${heading}, if ${step.forHost} is selected` : heading;
}

/** Returns the YAML lines above a group's steps. Empty if the group has a heading and no `GROUP_HEADER_KEYS`. */
function groupYaml(step: Step<'steps'> | Step<'parallel'>, map: MapNode | undefined): string[] {
  const headerEntries = (map?.entries ?? []).filter(({ key }) => GROUP_HEADER_KEYS.includes(key));
  const hasNameEntry = headerEntries.some(({ key }) => key === 'name');
  const { name, at } = step;
  // Add the group's name if the step's map lacks it, as when it comes from an included file.
  const nameEntries: MapEntry[] =
    name === undefined || hasNameEntry
      ? []
      : [{ key: 'name', keyAt: at, value: { kind: 'scalar', text: name, at } }];
  const headerLines = [...nameEntries, ...headerEntries].flatMap((entry) =>
    formatMapEntry(entry, WIDTH),
  );
  const isHeadingEnough = headerLines.length === 0 && headingOf(step) !== undefined;
  return isHeadingEnough ? [] : [...headerLines, `${step.verb}:`];
}

/** Builds a YAML node from the title of a generated step, such as the step for `eventually`. */
function sourceFromTitle({ at, title, subject = title, verb }: Step): MapNode {
  return toSourceNode({ [verb]: subject }, at) as MapNode;
}
