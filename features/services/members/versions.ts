/** Asks the programs that declare a `version` for theirs, before any member starts. */

import { execFile } from 'node:child_process';
import coerce from 'semver/functions/coerce.js';
import lt from 'semver/functions/lt.js';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { ProgramVersion } from '../../../core/result/result.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { type CommandProgram, commandPrograms } from '../../../core/scenario/real-members.ts';
import { shellFor } from '../../machine/keeper/shell.ts';
import { inheritedEnvironment } from './environment.ts';

const TIMEOUT_MS = 60_000;
const DOTTED_NUMBER = /\d+(\.\d+)+/;
/** Not the digit in a name such as `s3-server`. */
const NUMBER = /(?<=\bv?)\d+\b/;

/** @throws QuorateError services/no-version, services/old-version */
export async function checkVersions(cluster: ClusterModel): Promise<ProgramVersion[]> {
  const versions: ProgramVersion[] = [];
  for (const program of commandPrograms(cluster))
    if (program.command.version) versions.push(await checkVersion(program, cluster));
  return versions;
}

async function checkVersion(
  program: CommandProgram,
  cluster: ClusterModel,
): Promise<ProgramVersion> {
  const { name } = program;
  const { command, atLeast } = program.command.version!;
  const { output, failure } = await runVersionCommand(program, cluster);

  const [version] = DOTTED_NUMBER.exec(output) ?? NUMBER.exec(output) ?? [];
  if (failure !== undefined || version === undefined) {
    const needed = atLeast === undefined ? 'the program' : `version ${atLeast} or later`;
    const facts = { name, command, needed, output: output || 'nothing' };
    throw new QuorateError('services/no-version', { ...facts, why: failure ?? 'printed none' });
  }
  if (atLeast !== undefined && lt(toSemver(version), toSemver(atLeast)))
    throw new QuorateError('services/old-version', { name, command, version, needed: atLeast });

  const line = output.split('\n').find((text) => text.includes(version))!;
  return { program: name, version, line: line.trim() };
}

/** `loose` accepts the leading zero of a version such as 24.04. */
function toSemver(version: string) {
  return coerce(version, { loose: true }) ?? '0.0.0';
}

function runVersionCommand(
  { command: { version, cwd }, env: declared = {} }: CommandProgram,
  cluster: ClusterModel,
): Promise<{ output: string; failure: string | undefined }> {
  // No host exists yet, so placeholders such as `${{ data }}` have no value.
  const fixed = Object.entries(declared).filter(([, text]) => findPlaceholders(text).length === 0);
  const env = { ...inheritedEnvironment(cluster), ...Object.fromEntries(fixed) };
  const options = { cwd, env, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' } as const;
  const [shell, ...shellOptions] = shellFor(env);

  return new Promise((resolve) => {
    const child = execFile(
      shell,
      [...shellOptions, '-c', version!.command],
      options,
      (error, stdout, stderr) => {
        const failure = error?.killed
          ? 'did not finish'
          : `exited with status ${error?.code ?? error?.signal}`;
        resolve({ output: `${stdout}${stderr}`.trim(), failure: error ? failure : undefined });
      },
    );
    child.stdin?.end();
  });
}
