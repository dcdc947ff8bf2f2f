/**
 * Recordings of the real software keep its synopses, option names and messages, but not its help prose,
 * which Quorate words differently. `<help>` stands where that prose was.
 */

const MARK = '<help>';

/** The recorded text if `seen` differs from it only at its marks, otherwise `seen`. */
export function apartFromHelp(seen: string, recorded: string): string {
  const parts = recorded.split(MARK).map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return parts.length > 1 && new RegExp(`^${parts.join('.+?')}$`, 's').test(seen) ? recorded : seen;
}

/** For recorders: marks what Commons CLI prints beside each option. */
export function withoutOptionHelp(text: string): string {
  return text.replace(/^( -\w,--\S+(?: <\w+>)?) {3,}.*/gm, `$1${MARK}`);
}
