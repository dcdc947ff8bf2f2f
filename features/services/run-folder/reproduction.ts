/** The parts of a run's summary with which a maintainer can reproduce it: the versions, the command and the files. */

import { unique } from '../../../core/base/util/lists.ts';
import type { ProgramImage, ScenarioResult } from '../../../core/result/result.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import type { Block } from '../../../report/document/document.ts';
import { RERUN_SCRIPT, SCENARIO_DIRECTORY } from './layout.ts';
import type { ProjectCopy } from './scenario-files.ts';

export function formatImage({ program, image, id }: ProgramImage): string {
  return `${program}: ${image}, ${id}`;
}

export function versionBlocks({ realProcesses }: ScenarioResult): Block[] {
  const { versions = [], images = [], commands = [] } = realProcesses ?? {};
  const lines = [
    ...versions.map(({ program, line }) => `${program}: ${line}`),
    ...images.map(formatImage),
  ];
  const blocks: Block[] = [{ quote: [`Quorate: ${packageVersion()}`, ...lines] }];

  const servers = unique(commands.flatMap(({ isMember, program }) => (isMember ? program : [])));
  const known = [...versions, ...images].map(({ program }) => program);
  const unknown = servers.filter((server) => !known.includes(server));
  if (unknown.length === 0) return blocks;

  const text = `No version was recorded for ${unknown.join(', ')}, because the cluster file declares no \`version\` command.`;
  return [...blocks, { text }];
}

export function rerunBlocks(
  { files, forms, images, omitted }: ProjectCopy,
  variables: readonly string[] = [],
): Block[] {
  const needs = variables.length > 0 ? ` Set the variables ${variables.join(', ')} first.` : '';
  const needed = [...forms.map(({ path }) => path), ...images];
  const needsFiles =
    needed.length > 0 ? ` Start it in a directory that has ${needed.join(', ')}.` : '';
  const blocks: Block[] = [
    {
      text: `With Quorate and the service installed, \`sh ${RERUN_SCRIPT}\` repeats this test.${needs}${needsFiles} Its timing will differ, so a rare failure may need several runs. It uses these files, which were copied from the tester's machine to \`${SCENARIO_DIRECTORY}\`:`,
    },
    {
      quote: [
        ...files.map(({ path }) => path),
        ...forms.map(({ path }) => `${path}: without its values`),
      ],
    },
    {
      text: 'Read these files before you share this directory. Quorate masks only the secrets that it recognises, and those listed under `secrets`. It replaces each with a placeholder such as `masked-1`, so if the service rejects that, put in a value of your own.',
    },
  ];
  if (omitted.length === 0) return blocks;

  return [
    ...blocks,
    { text: 'The commands also name these files, which were not copied:' },
    { quote: omitted.map(({ path, why }) => `${path}: ${why}`) },
  ];
}
