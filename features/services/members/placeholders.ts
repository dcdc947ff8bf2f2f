/** The texts of a real process in which Quorate fills in placeholders such as `${{ port }}`. */

import { containerLayers } from '../../../core/plugin/declarations/containers.ts';
import { type ProgramPlan, startSettings } from '../../../core/plugin/declarations/programs.ts';
import type { StartChange } from '../../../core/simulator/host/process/start-changes.ts';

export function textsWithPlaceholders(
  program: ProgramPlan,
  host: string,
  change: StartChange | undefined,
): string[] {
  const { line, files, poll, image } = program.command!;
  const { args, env } = startSettings(program, host, change);
  const layers = image ? containerLayers(image, host) : [];

  return [
    line,
    poll?.command ?? poll?.url,
    ...args,
    ...Object.values(env),
    ...Object.values(files),
    ...layers.flatMap(({ entrypoint = [], command = [] }) => [...entrypoint, ...command]),
  ].filter((text) => typeof text === 'string');
}
