/** yes: repeats a line, to answer the questions of the program after a pipe. */

import { rawCommand } from '../lib/command.ts';

/** The capacity of a Linux pipe. `yes` stops after it, because there is no SIGPIPE here. */
const PIPE_BYTES = 65_536;

export const yes = rawCommand({
  name: 'yes',
  summary: 'Prints `y` or a text again and again, 64 KiB in all',
  usage: 'yes [TEXT]...',
  main(sys, args) {
    const line = `${args.length > 0 ? args.join(' ') : 'y'}\n`;
    sys.stdout.write(line.repeat(Math.max(1, Math.floor(PIPE_BYTES / line.length))));
  },
});
