/**
 * Recordings of the real software keep its synopses, option names and messages, but not its help prose,
 * which Quorate words differently. `<help>` stands where that prose was.
 */

const MARK = '<help>';

/** Returns `seen`, with the recorded text in place of each string that differs from it only at `<help>`. */
export function apartFromHelp(seen: unknown, recorded: unknown): unknown {
  if (typeof seen === 'string' && typeof recorded === 'string' && recorded.includes(MARK)) {
    const parts = recorded.split(MARK).map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
    return new RegExp(`^${parts.join('.+?')}$`, 's').test(seen) ? recorded : seen;
  }
  if (typeof seen !== 'object' || !seen || typeof recorded !== 'object' || !recorded) return seen;
  const inside = (one: unknown, key: PropertyKey) => apartFromHelp(one, Reflect.get(recorded, key));
  if (Array.isArray(seen)) return seen.map(inside);
  return Object.fromEntries(Object.entries(seen).map(([key, one]) => [key, inside(one, key)]));
}

/** Replaces the help prose in the output of ZooKeeper's tools with `<help>`. */
export function withoutHelp(text: string): string {
  return text
    .replace(/^( -\w,--\S+(?: <\w+>)?(?= {3})| {7}-(?:d|json) ).*/gm, `$1${MARK}`)
    .replace(/^- Press enter.*\n.*\n.*/gm, MARK);
}
