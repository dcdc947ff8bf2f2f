/** basename and dirname: the last component of a path, and the path without it. */

import { command } from '../lib/command.ts';
import { expectOperands } from '../lib/options.ts';
import { baseName, directoryName } from '../lib/paths.ts';

export const basename = command({
  name: 'basename',
  summary: 'Prints the last component of a path',
  usage: 'basename PATH [SUFFIX]',
  main(sys, { operands }) {
    const [path = '', suffix = ''] = expectOperands(operands, 1, 2);
    const name = baseName(path);
    const isCut = suffix !== '' && name.endsWith(suffix) && name !== suffix;
    sys.print(isCut ? name.slice(0, -suffix.length) : name);
  },
});

export const dirname = command({
  name: 'dirname',
  summary: 'Prints a path without its last component',
  usage: 'dirname PATH...',
  main(sys, { operands }) {
    for (const path of expectOperands(operands, 1)) sys.print(directoryName(path));
  },
});
