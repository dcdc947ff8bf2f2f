/** Booleans as Java reads them. */

/** `Boolean.parseBoolean` and `Boolean.getBoolean`: `true` in any letter case. Anything else is false. */
export function javaBoolean(text: string | undefined): boolean {
  return text?.toLowerCase() === 'true';
}
