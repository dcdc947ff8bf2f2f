/** The message of a `ChecksumException`. */

export function checksumMismatch(
  file: string,
  position: number,
  expected: number,
  computed: number,
): string {
  const hex = (sum: number): string => (sum >>> 0).toString(16).toUpperCase();
  const sums = `expected=${hex(expected)} but computed=${hex(computed)}, algorithm=CRC32C`;
  return `Checksum CRC32C not matched for file ${file} at position ${position}: ${sums}`;
}
