/** What `tar -c` writes: a line of its own, a line with the members, and the bytes of the files. */

export interface Member {
  /** Relative. That of a directory ends with `/`. */
  readonly name: string;
  readonly mode: number;
  /** Of a symbolic link. */
  readonly target?: string;
  readonly content: Uint8Array;
}

const HEADER = '#!quorate-tar\n';
const LINE_FEED = 10;

export function packMembers(members: readonly Member[]): Uint8Array {
  const list = members.map(({ content, ...member }) => ({ ...member, size: content.length }));
  const head = new TextEncoder().encode(`${HEADER}${JSON.stringify(list)}\n`);
  const bytes = new Uint8Array(list.reduce((sum, { size }) => sum + size, head.length));
  let at = 0;
  for (const part of [head, ...members.map(({ content }) => content)]) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** Undefined for any other file, and for one that was cut or changed. */
export function unpackMembers(bytes: Uint8Array): Member[] | undefined {
  let at = bytes.indexOf(LINE_FEED, HEADER.length) + 1;
  const head = new TextDecoder().decode(bytes.subarray(0, at));
  if (!head.startsWith(HEADER)) return undefined;
  try {
    const list: (Member & { size: number })[] = JSON.parse(head.slice(HEADER.length));
    const members = list.map(({ size, ...member }) => {
      at += size;
      return { ...member, name: String(member.name), content: bytes.slice(at - size, at) };
    });
    return at === bytes.length ? members : undefined;
  } catch {
    return undefined;
  }
}
