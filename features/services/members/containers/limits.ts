/** Whether this machine lets a container have a resource limit. */

import { spawnSync } from 'node:child_process';
import type { Container } from '../../../machine/keeper/protocol.ts';
import { limitOption } from '../../../machine/keeper/start-script.ts';
import { searchPath } from '../../../machine/tools/programs.ts';

const answersByOption = new Map<string, boolean>();

/** In a user namespace, not even root may raise a hard limit. */
export function canSetLimit(limit: Container['limits'][number]): boolean {
  return answersByOption.getOrInsertComputed(limitOption(limit), (option) => {
    const env = { PATH: searchPath() };
    return spawnSync('unshare', ['--user', 'prlimit', option, 'true'], { env }).status === 0;
  });
}
