/** Tracks the files that a command has read, so that its output never overwrites an input file. */

import { statSync } from 'node:fs';

const inputs = new Set<string>();

export function registerInputFile(path: string | Buffer): void {
  const id = fileId(path);
  if (id !== undefined) inputs.add(id);
}

export function isInput(path: string): boolean {
  return inputs.has(fileId(path) ?? '');
}

export function forgetInputs(): void {
  inputs.clear();
}

/** Returns an id that is the same for every path to a file, including links and case variants. */
function fileId(path: string | Buffer): string | undefined {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    return undefined;
  }
}
