/** yes: repeats a line, typically to answer the prompts of the next program in a pipeline. */

import { rawCommand } from '../lib/command.ts';

/** The capacity of a Linux pipe. `yes` exits after writing this much, because SIGPIPE is not modelled. */
const PIPE_BYTES = 65_536;

export const yes = rawCommand({
  name: 'yes',
  summary: 'Prints `y` or a string repeatedly, up to 64 KiB',
  usage: 'yes [TEXT]...',
  main(sys, args) {
    const line = `${args.length > 0 ? args.join(' ') : 'y'}\n`;
    sys.stdout.write(line.repeat(Math.max(1, Math.floor(PIPE_BYTES / line.length))));
  },
});
