/** lsb_release: names the distribution whose tools the hosts imitate. */

import { DEBIAN } from '../debian.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';

const FACTS = [
  ['i', 'Distributor ID', 'Debian'],
  ['d', 'Description', DEBIAN.description],
  ['r', 'Release', DEBIAN.release],
  ['c', 'Codename', DEBIAN.codename],
] as const;

export const lsbRelease = command({
  name: 'lsb_release',
  summary: 'Prints the name and release of the distribution',
  usage: 'lsb_release [-aidrcs]',
  options: {
    flags: 'aidrcs',
    long: { all: 'a', id: 'i', description: 'd', release: 'r', codename: 'c', short: 's' },
  },
  main(sys, options) {
    if (options.operands.length > 0) throw new NotModelled('operands');
    for (const [letter, label, value] of FACTS) {
      if (options.has('a', letter)) sys.print(options.has('s') ? value : `${label}:\t${value}`);
    }
  },
});
