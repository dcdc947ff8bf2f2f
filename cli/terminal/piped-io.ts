/** Shell I/O without a terminal: reads lines from stdin, and prints output without prompts. */

import { on } from 'node:events';
import { createInterface } from 'node:readline';
import { ScriptedIO } from '../../features/interactive/exercise/scripted-io.ts';

export class PipedIO extends ScriptedIO {
  constructor(
    private readonly reader = createInterface({ input: process.stdin, terminal: false }),
  ) {
    // Subscribes immediately, so that lines which arrive before the first read are buffered.
    const events = on(reader, 'line', { close: ['close'] });
    async function* lines(): AsyncGenerator<string> {
      for await (const [line] of events) yield line;
    }
    super(lines(), (text) => process.stdout.write(text));
  }

  override close(): void {
    super.close();
    this.reader.close();
    process.stdin.destroy();
  }
}
