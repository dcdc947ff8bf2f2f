/**
 * `org.apache.hadoop.util.ToolRunner.confirmPrompt`. End of input counts as "no", whereas Hadoop
 * loops forever.
 */

import type { System } from '../../../core/plugin/index.ts';

export async function confirmPrompt(sys: System, question: string): Promise<boolean> {
  for (;;) {
    sys.stderr.write(`${question} (Y or N) `);
    const line = await sys.stdin.readLine();
    const answer = (line ?? 'n').toLowerCase();
    if (answer === 'y' || answer === 'yes') return true;
    if (answer === 'n' || answer === 'no') return false;
    sys.stderr.write(`Invalid input: ${line}\n`);
  }
}
