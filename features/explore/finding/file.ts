/** Writes a finding as a scenario with comments. */

import type { MapNode } from '../../../core/plugin/values/source.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import { formatListItem } from '../../../core/scenario/load/write-yaml.ts';
import { FINDING_HEADING } from '../../../core/scenario/saved-finding.ts';
import { wrapText } from '../../../report/document/terminal.ts';
import { withoutControls } from '../../../report/text/clean.ts';
import { formatImage } from '../../services/run-folder/reproduction.ts';
import { yamlLines } from '../../trials/yaml-text.ts';
import type { StormFinding } from '../exploration.ts';
import { stormToScenario } from '../storm/scenario.ts';
import type { Storm } from '../storm/storm.ts';
import { describeLink, type Plain } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { buildStormCluster, type Trial } from '../trial.ts';
import { describeReproduction } from './reproduction.ts';
import { describeSpares } from './spares.ts';

const WIDTH = 100;

export type FindingHeader = Pick<
  StormFinding,
  'title' | 'first' | 'isMinimal' | 'reproduction' | 'images' | 'spares' | 'why' | 'fix'
> & {
  /** The configuration changes that fix the failure, in the format of a cluster's `conf:` section. */
  readonly keys: Plain | undefined;
};

export function formatFindingFile(
  { storm, result }: Trial,
  subject: ScenarioUnderTest,
  header: FindingHeader,
): { text: string; steps: number } {
  const { timeline, eventually, ...head } = stormToScenario(storm, subject);
  const isLivelock = result.failure?.kind === 'kernel/too-many-events';
  const cluster = buildStormCluster(storm, subject, isLivelock);

  const lines = [
    ...headerLines(header),
    ...yamlLines({ name: header.title.replaceAll('${{', '$ {{'), cluster, ...head }),
    'timeline:',
    ...timeline.flatMap((step, index) => stepLines(step, stepComment(step, index, storm, header))),
    ...yamlLines({ eventually }),
  ];
  return { text: `${lines.join('\n')}\n`, steps: timeline.length };
}

function headerLines(header: FindingHeader): string[] {
  const { first, reproduction, images = [], spares, why, fix, keys } = header;
  const origin = first > 0 ? `in storm ${first}` : 'without a storm';

  const lines = [`${FINDING_HEADING}, ${origin}.`];
  if (reproduction) lines.push(...commentLines(describeReproduction(reproduction)));
  lines.push(...images.map((image) => `# Image of ${withoutControls(formatImage(image))}`));
  if (spares) lines.push(...commentLines(describeSpares(spares)));
  if (why) lines.push(...commentLines(why));
  if (fix) lines.push(...commentLines(`Fix: ${fix}`));
  if (keys) lines.push(...yamlLines({ conf: keys }).map((line) => `#   ${line}`));
  return lines;
}

function stepComment(
  step: Plain,
  index: number,
  { actions }: Storm,
  { isMinimal }: FindingHeader,
): string | undefined {
  const { kind, link } = actions[index] ?? {};
  if (link) {
    const isFirstOfLink = actions[index - 1]?.link !== link;
    return isFirstOfLink ? `At ${describeLink(link)}:` : undefined;
  }

  const isFault = kind !== undefined || step.fault !== undefined;
  return isFault && isMinimal ? 'This step is required to reproduce the failure.' : undefined;
}

function stepLines(step: Plain, comment: string | undefined): string[] {
  const item = formatListItem(toSourceNode(step, syntheticSpan('')) as MapNode, WIDTH - 2);
  const lines = item.map((line) => `  ${line}`.trimEnd());
  return comment ? [...commentLines(comment, '  '), ...lines] : lines;
}

function commentLines(text: string, indent = ''): string[] {
  return wrapText(withoutControls(text), WIDTH - 2).map((line) => `${indent}# ${line}`);
}
