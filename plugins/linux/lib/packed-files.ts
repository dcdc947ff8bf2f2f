/** The format of `tar -c`: a header line, a line of JSON with the members, and the bytes of the files. */

import { joinBytes } from '../../../core/plugin/internal.ts';

export interface TarMember {
  /** A relative path, with a trailing `/` for a directory. */
  readonly name: string;
  readonly mode: number;
  /** Archives of 0.1.8 and earlier lack these three. */
  readonly owner?: string;
  readonly group?: string;
  readonly modifiedMs?: number;
  /** The target of a symbolic link. */
  readonly target?: string;
  readonly content: Uint8Array;
}

const HEADER = '#!quorate-tar\n';
const LINE_FEED = 10;

/** `tar -j` leaves a larger archive uncompressed, since our bzip2 can take a real second for each megabyte. */
export const MAX_BZIP2_ARCHIVE_BYTES = 2 ** 20;

export function packMembers(members: readonly TarMember[]): Uint8Array {
  const list = members.map(({ content, ...member }) => ({ ...member, size: content.length }));
  const head = new TextEncoder().encode(`${HEADER}${JSON.stringify(list)}\n`);
  return joinBytes([head, ...members.map(({ content }) => content)]);
}

/** Returns undefined for a file of another format, or a damaged one. */
export function unpackMembers(bytes: Uint8Array): TarMember[] | undefined {
  let at = bytes.indexOf(LINE_FEED, HEADER.length) + 1;
  const head = new TextDecoder().decode(bytes.subarray(0, at));
  if (!head.startsWith(HEADER)) return undefined;

  try {
    const list: (TarMember & { size: number })[] = JSON.parse(head.slice(HEADER.length));
    const members = list.map(({ size, ...member }) => {
      at += size;
      return { ...member, name: String(member.name), content: bytes.slice(at - size, at) };
    });
    return at === bytes.length ? members : undefined;
  } catch {
    return undefined;
  }
}
