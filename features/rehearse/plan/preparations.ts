/** What must be in place before the first step: for the operator in sentences, and for the simulation in steps. */

import { posix } from 'node:path';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { quoted } from '../../../core/plugin/values/shell-words.ts';
import { joinNames } from '../../../report/document/wording.ts';
import type { RolloutClusters } from '../../changes/subject.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { FileEditor } from '../runbook/edit-commands.ts';
import { HELPERS_FILE, helperBlock, helperFile, helpersFor } from '../runbook/helpers.ts';
import { scriptBlocks } from '../runbook/script.ts';
import type { Plan, StepCommands } from './plan.ts';
import type { Planner } from './planner.ts';
import { podPreparation } from './pods.ts';
import type { RoleCatalog } from './roles.ts';

/** The directory on each simulated host that holds the new configuration files. */
const NEW_DIRECTORY = '/root/new';
const OLD_DIRECTORY = '/root/old';

/** A variable that the operator exports, with its value in the simulation. */
type ShellVariable = readonly [name: string, value: string];

export function prepare(
  subject: RolloutClusters,
  roles: RoleCatalog,
  planner: Planner,
  rollbacks: readonly StepCommands[],
): Pick<Plan, 'setup' | 'preparations' | 'helpers'> {
  const { editor, steps } = planner;
  const variables = shellVariables(subject, editor);
  const variableNames = variables.map(([name]) => name);
  const helpers = helperBlock(calledHelpers([...steps, ...rollbacks], roles), variableNames);

  const preparations = compact([
    ...describeShells(subject, planner),
    ...describeDirectories(editor),
    ...subject.prerequisites.map(({ text }) => text),
  ]);
  return { setup: setupSteps(subject, editor, variables, helpers), preparations, helpers };
}

function shellVariables(
  { prerequisites }: RolloutClusters,
  { directories, copied, compared }: FileEditor,
): ShellVariable[] {
  return compact<ShellVariable>([
    ...directories,
    copied.size > 0 && ['NEW', NEW_DIRECTORY],
    compared.length > 0 && ['OLD', OLD_DIRECTORY],
    ...prerequisites.flatMap(({ variables = {} }) => Object.entries(variables)),
  ]);
}

/** Returns the definitions of the bash functions that these steps need. */
function calledHelpers(steps: readonly StepCommands[], { helpers }: RoleCatalog): string[] {
  const scripts = steps.flatMap((step) => scriptBlocks(step.typed));
  const called = new Set(scripts.flatMap((lines) => helpersFor(lines.join('\n'), helpers)));
  return Object.values(helpers).filter((definition) => called.has(definition));
}

/** Tells the operator where and how to run the blocks. */
function describeShells(subject: RolloutClusters, { steps, state }: Planner): string[] {
  const hasPods = subject.pods.size > 0;
  const loop = steps.flatMap((step) => step.typed).find((command) => command.loop?.isOnEach)?.loop;
  const editsFiles = !hasPods && state.history.some(({ isLive }) => !isLive);

  return compact([
    hasPods ? podPreparation(subject) : hostPreparation(subject),
    'Go on only after a block has printed `OK`. It stops at the first command that fails, and at Ctrl-C.',
    loop &&
      `Loops reach the workers with \`ssh\` from ${loop.from}. Their login shells need that \`PATH\` too.`,
    editsFiles && 'An edit calls `sudo` if you may not write the file or its folder.',
  ]);
}

function hostPreparation({ cluster }: RolloutClusters): string {
  const user = cluster.model.systemd
    ? 'as root (`sudo -i`)'
    : 'as the user that starts its daemons';
  return `Paste each block into bash on the host that it names, ${user}. The daemons' commands must be on the \`PATH\`, and so must \`curl\` and \`nc\`.`;
}

function describeDirectories({ directories, copied, compared }: FileEditor): string[] {
  const asCode = (names: Iterable<string>) => joinNames([...names].map((name) => `\`${name}\``));

  return compact([
    directories.size > 0 &&
      `In each shell, export the folder of the configuration files as ${asCode(directories.keys())}.`,
    copied.size > 0 &&
      `Put NEW's ${asCode(copied)} into a folder on each host that gets ${copied.size > 1 ? 'them' : 'it'}, and export that folder as \`NEW\`.`,
    compared.length > 0 &&
      `Do the same with OLD's, as \`OLD\`. A file that differs from it is not replaced.`,
  ]);
}

function setupSteps(
  { pods, staged }: RolloutClusters,
  { layouts, copied, compared }: FileEditor,
  variables: readonly ShellVariable[],
  helpers: readonly string[],
): Plain[] {
  const runsBlocks = pods.size === 0;
  const assignments = variables.map(([name, value]) => `${name}=${quoted(value)}`);
  const oldFileCopies = compared.map(({ host, path }) => ({
    host,
    run: `mkdir -p ${OLD_DIRECTORY} && cat ${quoted(path)} > ${OLD_DIRECTORY}/${quoted(posix.basename(path))} || true`,
  }));

  const steps: Plain[] = [];
  if (runsBlocks) steps.push(...mergeAcrossHosts(layouts));
  if (copied.size > 0) steps.push(...stagingSteps(staged, copied));
  steps.push(...mergeAcrossHosts(oldFileCopies));
  if (assignments.length > 0) steps.push({ host: 'all', run: `export ${assignments.join(' ')}` });
  if (runsBlocks) steps.push(...loadingSteps(helpers));
  return steps;
}

function loadingSteps(helpers: readonly string[]): Plain[] {
  const path = `/root/${HELPERS_FILE}`;
  return [
    { host: 'all', write: path, content: helperFile(helpers) },
    { host: 'all', run: `source ${path}` },
  ];
}

/** Joins the steps that differ only in their host. */
function mergeAcrossHosts(steps: readonly (Plain & { readonly host: string })[]): Plain[] {
  return groupBy(steps, (step) => JSON.stringify({ ...step, host: '' })).map((same) => ({
    ...same[0]!,
    host: same.map(({ host }) => host),
  }));
}

/**
 * Returns steps that copy NEW's files to each host. A file in `only` that the simulation does not have is written
 * empty.
 */
export function stagingSteps(hosts: readonly HostPlan[], only?: ReadonlySet<string>): Plain[] {
  const writes = hosts.flatMap(({ name: host, conf }) => {
    const texts = new Map(
      Object.values(conf).map(({ name, text }) => [posix.basename(name), text]),
    );

    return [...(only ?? texts.keys())].map((name) => ({
      host,
      write: `${NEW_DIRECTORY}/${name}`,
      content: texts.get(name) || '\n',
    }));
  });

  return [
    { host: hosts.map(({ name }) => name), run: `mkdir -p ${NEW_DIRECTORY}` },
    ...mergeAcrossHosts(writes),
  ];
}
