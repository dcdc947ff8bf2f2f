/** Says on stderr what a slow preparation is doing. */

export function printProgress(step: string): void {
  process.stderr.write(`     ... ${step}\n`);
}
