/**
 * `org.apache.hadoop.util.ToolRunner.confirmPrompt`. End of input counts as "no", whereas Hadoop
 * loops forever.
 */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export async function confirmPrompt(sys: System, question: string): Promise<boolean> {
  for (;;) {
    sys.stderr.write(`${question} (Y or N) `);
    const line = await sys.stdin.readLine();
    if (typeof line !== 'string') {
      sys.caveat({
        notModelled: msg`[prompt-without-input] a prompt without input`,
        what: msg`[prompt-repeats] the real command repeats its question forever, whereas this one assumes "no"`,
        isLenient: true,
      });
      return false;
    }

    const answer = line.toLowerCase();
    if (answer === 'y' || answer === 'yes') return true;
    if (answer === 'n' || answer === 'no') return false;
    sys.stderr.write(`Invalid input: ${line}\n`);
  }
}
