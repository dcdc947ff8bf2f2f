/** Shortens a program's output without losing its end, where an error message usually gives the reason. */

/** The share of the kept text that comes from its start. */
const HEAD_SHARE = 0.3;

/** The end begins with a whole word: a mask recognises the start of a secret before an ellipsis, but not its tail. */
export function withoutMiddle(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;

  const headLength = Math.floor(maxLength * HEAD_SHARE);
  const head = text.slice(0, headLength);
  const tail = text.slice(headLength - maxLength).replace(/^\S*/, '');
  return `${head}…${tail}`;
}
