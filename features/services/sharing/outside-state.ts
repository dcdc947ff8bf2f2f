/**
 * Decides from its description whether two runs of a real cluster could meet. Any sign of that is enough, since running
 * one at a time only costs time. Scripts can hide such state, so the absence of a sign proves nothing.
 */

import { compact } from '../../../core/base/util/lists.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { type CommandProgram, commandPrograms } from '../../../core/scenario/real-members.ts';

/** These have something else act for them, outside the namespaces of the run. */
const DELEGATING_TOOL =
  /\b(docker|podman|nerdctl|ctr|lxc|incus|apptainer|singularity|kubectl|systemctl|systemd-run|supervisorctl|sudo|ssh|tmux|screen)\b/;
const FIXED_PATH =
  /(?<=^|[\s=:,<>("']|:\/\/)(?:\/[\w.]|~\/|\$\{?(?:HOME|TMPDIR|PWD)\b)[^\s:,;)"']*/g;
const READ_ONLY_PATH =
  /^\/(dev\/(null|std\w+|u?random)$|(etc|proc|usr\/(lib|share))\/)|\/s?bin(\/|$)|\.jar$/;

export function mayHaveOutsideState(cluster: ClusterModel): boolean {
  // On the machine's network, a member may listen on any fixed port.
  if (!cluster.network.isolated) return true;

  return commandPrograms(cluster).some((program) => {
    // All that a process in an image can write is its host's own.
    if (program.command.image) return false;

    const text = textOf(program);
    const isMember = cluster.hosts.some(({ roles }) => roles.includes(program.name));
    const hasOwnDirectory = findPlaceholders(text).some(({ name }) => name === 'data');
    const hasFixedPath = text.match(FIXED_PATH)?.some((path) => !READ_ONLY_PATH.test(path));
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
