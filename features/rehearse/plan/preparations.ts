/** What must be in place before the first step: for the operator in sentences, and for the simulation in steps. */

import { posix } from 'node:path';
import { compact, groupBy } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { quoted } from '../../../core/plugin/values/shell-words.ts';
import { joinNames } from '../../../report/document/wording.ts';
import type { RolloutClusters } from '../../changes/subject.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { HELPERS_FILE, helperBlock, helperFile, helpersFor } from '../runbook/helpers.ts';
import { scriptBlocks } from '../runbook/script.ts';
import type { Plan, StepCommands } from './plan.ts';
import type { Planner } from './planner.ts';
import { podPreparation } from './pods.ts';
import type { RoleCatalog } from './roles.ts';

/** The directory on each simulated host that holds the new configuration files. */
const NEW_DIRECTORY = '/root/new';
const OLD_DIRECTORY = '/root/old';

export function prepare(
  subject: RolloutClusters,
  roles: RoleCatalog,
  { editor, steps, state }: Planner,
  rollbacks: readonly StepCommands[],
): Pick<Plan, 'setup' | 'preparations' | 'helpers'> {
  const { prerequisites, pods, staged, cluster } = subject;
  const { directories, copied, compared } = editor;
  const variables = [
    ...directories,
    ...(copied.size > 0 ? [['NEW', NEW_DIRECTORY] as const] : []),
    ...(compared.length > 0 ? [['OLD', OLD_DIRECTORY] as const] : []),
    ...prerequisites.flatMap(({ variables = {} }) => Object.entries(variables)),
  ];

  const typed = steps.flatMap((step) => step.typed);
  const loop = typed.find((command) => command.loop?.isOnEach)?.loop;
  const scripts = [...steps, ...rollbacks].flatMap((step) => scriptBlocks(step.typed));
  const all = roles.helpers;
  const called = new Set(scripts.flatMap((lines) => helpersFor(lines.join('\n'), all)));
  const helpers = helperBlock(
    Object.values(all).filter((text) => called.has(text)),
    variables.map(([name]) => name),
  );

  const exports = variables.map(([name, value]) => `${name}=${quoted(value)}`);
  const names = (all: Iterable<string>) => joinNames([...all].map((name) => `\`${name}\``));
  const user = cluster.model.systemd
    ? 'as root (`sudo -i`)'
    : 'as the user that starts its daemons';
  const preparations = compact([
    pods.size > 0
      ? podPreparation(subject)
      : `Paste each block into bash on the host that it names, ${user}. The daemons' commands must be on the \`PATH\`, and so must \`curl\` and \`nc\`.`,
    'Go on only after a block has printed `OK`. It stops at the first command that fails, and at Ctrl-C.',
    loop &&
      `Loops reach the workers with \`ssh\` from ${loop.from}. Their login shells need that \`PATH\` too.`,
    pods.size === 0 &&
      state.history.some(({ isLive }) => !isLive) &&
      'An edit calls `sudo` if you may not write the file or its folder.',
    directories.size > 0 &&
      `In each shell, export the folder of the configuration files as ${names(directories.keys())}.`,
    copied.size > 0 &&
      `Put NEW's ${names(copied)} into a folder on each host that gets ${copied.size > 1 ? 'them' : 'it'}, and export that folder as \`NEW\`.`,
    compared.length > 0 &&
      `Do the same with OLD's, as \`OLD\`. A file that differs from it is not replaced.`,
    ...prerequisites.map(({ text }) => text),
  ]);

  const setup = [
    ...(pods.size > 0 ? [] : byHosts(editor.layouts)),
    ...(copied.size > 0 ? stagingSteps(staged, copied) : []),
    ...byHosts(
      compared.map(({ host, path }) => ({
        host,
        run: `mkdir -p ${OLD_DIRECTORY} && cat ${quoted(path)} > ${OLD_DIRECTORY}/${quoted(posix.basename(path))} || true`,
      })),
    ),
    ...(exports.length > 0 ? [{ host: 'all', run: `export ${exports.join(' ')}` }] : []),
    ...(pods.size > 0 ? [] : loadingSteps(helpers)),
  ];
  return { setup, preparations, helpers };
}

function loadingSteps(helpers: readonly string[]): Plain[] {
  const path = `/root/${HELPERS_FILE}`;
  return [
    { host: 'all', write: path, content: helperFile(helpers) },
    { host: 'all', run: `source ${path}` },
  ];
}

/** Joins the steps that differ only in their host. */
function byHosts(steps: readonly (Plain & { readonly host: string })[]): Plain[] {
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
    ...byHosts(writes),
  ];
}
