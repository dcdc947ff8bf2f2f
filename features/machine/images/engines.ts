/** Takes a named image from Docker or Podman. It asks only for what the engine already has. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream, openSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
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

/**
 * Saves by id, since a name without a tag would save all tags of the repository. The engine gets neither the file's name
 * nor its descriptor, since Ubuntu's Docker snap may not write below a hidden directory such as ~/.cache.
 * @throws BadImage
 */
export async function saveFromEngine(
  { engine, id }: EngineImage,
  file: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  // Opened at once, so that it cannot appear while an aborted caller removes its directory.
  const output = createWriteStream(file, { fd: openSync(file, 'w') });
  const child = spawn(engine, ['save', id], { signal, stdio: ['ignore', 'pipe', 'pipe'] });
  const [[status, fatalSignal], stderr] = await Promise.all([
    once(child, 'close'),
    text(child.stderr),
    pipeline(child.stdout, output, { signal }),
  ]);
  if (status === 0) return;

  const why = stderr.trim() || (fatalSignal ?? `exit status ${status}`);
  throw new BadImage(`\`${engine} save\` failed: ${why}`);
}
