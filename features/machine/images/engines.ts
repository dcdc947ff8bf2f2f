/** Takes a named image from Docker or Podman. It asks only for what the engine already has. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { BadImage } from './bad-image.ts';

const ENGINES = ['docker', 'podman'];
/** An engine that is not running may hang instead of refusing. */
const INSPECT_TIMEOUT_MS = 20_000;

const run = promisify(execFile);

export interface EngineImage {
  readonly engine: string;
  /** Depending on the engine's storage, the digest of the configuration or of a manifest. */
  readonly id: string;
}

export async function findInEngine(name: string): Promise<EngineImage | undefined> {
  for (const engine of ENGINES) {
    const args = ['image', 'inspect', '--format', '{{.Id}}', name];
    const answer = await run(engine, args, { timeout: INSPECT_TIMEOUT_MS }).catch(() => undefined);
    const id = answer?.stdout.trim();
    if (id) return { engine, id };
  }
  return undefined;
}

/** Saves by id, since a name without a tag would save all tags of the repository. @throws BadImage */
export async function saveFromEngine(
  { engine, id }: EngineImage,
  file: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  await run(engine, ['save', '--output', file, id], { signal }).catch(({ stderr, message }) => {
    throw new BadImage(`\`${engine} save\` failed: ${String(stderr || message).trim()}`);
  });
}
