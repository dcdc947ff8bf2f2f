/**
 * Decides from its description whether two runs of a real cluster could meet. Any sign of that is enough, since running
 * one at a time only costs time. Scripts can hide such state, so the absence of a sign proves nothing.
 */

import { existsSync } from 'node:fs';
import { compact } from '../../../core/base/util/lists.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { ClusterModel, ScenarioModel } from '../../../core/scenario/model.ts';
import { type CommandProgram, commandPrograms } from '../../../core/scenario/real-members.ts';
import { findInputs } from '../inputs/inputs.ts';
import { commandTexts, isCode, isSourceCode } from '../inputs/named-files.ts';

/** These have something else act for them, outside the namespaces of the run. */
const DELEGATING_TOOL =
  /\b(docker|podman|nerdctl|ctr|lxc|incus|apptainer|singularity|kubectl|systemctl|systemd-run|supervisorctl|sudo|ssh|tmux|screen)\b/;
const FIXED_PATH =
  /(?<=^|[\s=:,<>("']|:\/\/)(?:\/[\w.]|~\/|\$\{?(?:HOME|TMPDIR|PWD)\b)[^\s:,;)"']*/g;
const READ_ONLY_PATH =
  /^\/(dev\/(null|std\w+|u?random)$|(etc|proc|usr\/(lib|share))\/)|\/s?bin(\/|$)|\.jar$/;
/** A shell command that writes to a relative path, which is usually in the shared working directory. */
const RELATIVE_WRITE =
  /(?:(?<![=-])>>?[ \t]*|\b(?:touch|mkdir|tee|flock)[ \t]+(?:-\S+[ \t]+)*)["']?[a-z._]/i;
/** In a step, it leads to a file of the simulated host. */
const REDIRECTION = /[<>]+[ \t]*\S+/g;

/** Unlike a storm, a scenario has steps of its own. This also reads those, and the scripts that its commands name. */
export function mayMeetOtherRuns(scenario: ScenarioModel): boolean {
  if (mayHaveOutsideState(scenario.cluster)) return true;

  const programs = commandPrograms(scenario.cluster).filter(({ command }) => !command.image);
  const scripts = findInputs(scenario).files.filter(
    (file) => file.origin === 'word' && isCode(file),
  );
  const shellTexts = [
    ...programs.map(textOf),
    ...scripts.flatMap(({ path, text = '' }) => (isSourceCode(path) ? [] : text)),
  ];
  if (shellTexts.some((text) => RELATIVE_WRITE.test(text) || DELEGATING_TOOL.test(text)))
    return true;

  const commands = programs.flatMap((program) => commandTexts(program, scenario));
  const texts = [
    ...commands.map((text) => text.replace(REDIRECTION, '')),
    ...scripts.map(({ text = '' }) => text),
  ];
  return texts.flatMap(fixedPathsIn).some(mayBeOnMachine);
}

/** Clients also name keys and URLs, such as `/locks/a`, whose first directory does not exist. */
function mayBeOnMachine(path: string): boolean {
  return !path.startsWith('/') || existsSync(`/${path.split('/')[1]}`);
}

function fixedPathsIn(text: string): string[] {
  return text.match(FIXED_PATH)?.filter((path) => !READ_ONLY_PATH.test(path)) ?? [];
}

export function mayHaveOutsideState(cluster: ClusterModel): boolean {
  // On the machine's network, a member may listen on any fixed port.
  if (!cluster.network.isolated) return true;

  return commandPrograms(cluster).some((program) => {
    // All that a process in an image can write is its host's own.
    if (program.command.image) return false;

    const text = textOf(program);
    const isMember = cluster.hosts.some(({ roles }) => roles.includes(program.name));
    const hasOwnDirectory = findPlaceholders(text).some(({ name }) => name === 'data');
    const hasFixedPath = fixedPathsIn(text).length > 0;
    return (isMember && !hasOwnDirectory) || hasFixedPath || DELEGATING_TOOL.test(text);
  });
}

function textOf(program: CommandProgram): string {
  const { line, files, poll } = program.command;
  const settings = [program, ...Object.values(program.hosts ?? {})].flatMap(
    ({ args = [], env = {} }) => [...args, ...Object.values(env)],
  );
  return compact([line, poll?.command, ...Object.values(files), ...settings]).join('\n');
}
