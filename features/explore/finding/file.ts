/** Writes a finding as a scenario with comments. */

import type { MapNode } from '../../../core/plugin/values/source.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import { formatListItem } from '../../../core/scenario/load/write-yaml.ts';
import { FINDING_HEADING } from '../../../core/scenario/saved-finding.ts';
import { wrapText } from '../../../report/document/terminal.ts';
import { withoutControls } from '../../../report/text/clean.ts';
import { yamlLines } from '../../trials/yaml-text.ts';
import type { StormFinding } from '../exploration.ts';
import { stormToScenario } from '../storm/scenario.ts';
import { describeLink, type Plain } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { buildStormCluster, type Trial } from '../trial.ts';
import { describeReproduction } from './reproduction.ts';
import { describeSpares } from './spares.ts';

const WIDTH = 100;

export type FindingHeader = Pick<
  StormFinding,
  'title' | 'first' | 'isMinimal' | 'reproduction' | 'spares' | 'why' | 'cure'
> & {
  /** The configuration changes that fix the failure, in the format of a cluster's `conf:` section. */
  readonly keys: Plain | undefined;
};

export function formatFindingFile(
  { storm, result }: Trial,
  subject: ScenarioUnderTest,
  header: FindingHeader,
) {
  const { timeline, eventually, ...head } = stormToScenario(storm, subject);
  const cluster = buildStormCluster(
    storm,
    subject,
    result.failure?.kind === 'kernel/too-many-events',
  );

  const comment = (text: string, indent = '') =>
    wrapText(withoutControls(text), WIDTH - 2).map((line) => `${indent}# ${line}`);
  const steps = timeline.flatMap((step, at) => {
    const { kind, link } = storm.actions[at] ?? {};
    const own = formatListItem(toSourceNode(step, syntheticSpan('')) as MapNode, WIDTH - 2);
    const isFault = kind !== undefined || step.fault !== undefined;
    const isFirstOfLink = link !== undefined && storm.actions[at - 1]?.link !== link;
    const remark = [
      ...(isFirstOfLink ? [`At ${describeLink(link)}:`] : []),
      ...(isFault && !link && header.isMinimal
        ? ['This step is required to reproduce the failure.']
        : []),
    ].flatMap((text) => comment(text, '  '));
    return [...remark, ...own.map((line) => `  ${line}`.trimEnd())];
  });

  const text = [
    `${FINDING_HEADING}, ${header.first > 0 ? `in storm ${header.first}` : 'without a storm'}.`,
    ...(header.reproduction ? comment(describeReproduction(header.reproduction)) : []),
    ...(header.spares ? comment(describeSpares(header.spares)) : []),
    ...(header.why ? comment(header.why) : []),
    ...(header.cure ? comment(`Fix: ${header.cure}`) : []),
    ...(header.keys ? yamlLines({ conf: header.keys }).map((line) => `#   ${line}`) : []),
    ...yamlLines({ name: header.title.replaceAll('${{', '$ {{'), cluster, ...head }),
    'timeline:',
    ...steps,
    ...yamlLines({ eventually }),
  ];
  return { text: `${text.join('\n')}\n`, steps: timeline.length };
}
