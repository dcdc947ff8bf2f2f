/**
 * Simulated archives. Their contents are preinstalled under {@link ARCHIVE_ROOT} on every host. The
 * archive file itself is a one-line stub that tells `tar` which of those trees to extract.
 */

import type { System } from '../../../core/plugin/index.ts';

export const ARCHIVE_ROOT = '/usr/share/quorate/archives';

const HEADER = /^#!quorate-archive (\S+)\n/;

export function formatArchiveStub(name: string): string {
  return `#!quorate-archive ${name}\n`;
}

export function parseArchiveStub(text: string): string | undefined {
  return HEADER.exec(text)?.[1];
}

export function isInCatalogue(sys: System, name: string): boolean {
  return name !== '' && sys.disk.exists(`${ARCHIVE_ROOT}/${name}`);
}
