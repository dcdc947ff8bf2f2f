/** The spellings of a boolean in YAML 1.2. */

export function booleanOf(text: string | undefined): boolean | undefined {
  if (text === 'true' || text === 'True' || text === 'TRUE') return true;
  return text === 'false' || text === 'False' || text === 'FALSE' ? false : undefined;
}
