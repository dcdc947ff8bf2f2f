/** getent: looks up hosts, users and groups in the name service databases. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { linesOf, readTextIfExists } from '../lib/files.ts';

const NOT_FOUND = 2;
const HINT = "Try `getent --help' or `getent --usage' for more information.";
const UNMODELLED = [
  'ahosts',
  'ahostsv4',
  'ahostsv6',
  'networks',
  'protocols',
  'services',
  'shadow',
];

export const getent = command({
  name: 'getent',
  summary: 'Looks up hosts, users and groups',
  usage: 'getent hosts|passwd|group [KEY]...',
  main(sys, { operands }) {
    const [database, ...keys] = operands;

    const refuse = (message: string) => {
      sys.print(HINT);
      return sys.fail(1, message);
    };

    if (database === undefined) return refuse('getent: wrong number of arguments');
    if (UNMODELLED.includes(database)) throw new NotModelled(`database ${database}`);
    if (!['hosts', 'passwd', 'group'].includes(database)) {
      return refuse(`Unknown database: ${database}`);
    }

    const entries = database === 'hosts' ? hostEntries(sys) : accountEntries(sys, database);
    if (keys.length === 0) for (const { text } of entries) sys.print(text);

    let code = 0;
    for (const key of keys) {
      const found = entries.find(({ names }) => names.includes(key));
      if (found) sys.print(found.text);
      else code = NOT_FOUND;
    }
    return code;
  },
});

interface Entry {
  readonly names: readonly (string | undefined)[];
  readonly text: string;
}

function hostEntries(sys: System): Entry[] {
  return recordsOf(sys, '/etc/hosts').map((line) => {
    const names = line.replace(/#.*/, '').trim().split(/\s+/);
    const [address = '', ...hosts] = names;
    return { names, text: `${address.padEnd(15)} ${hosts.join(' ')}` };
  });
}

/** The entries of `/etc/passwd` or `/etc/group`, each searchable by name and by numeric id. */
function accountEntries(sys: System, database: string): Entry[] {
  return recordsOf(sys, `/etc/${database}`).map((text) => {
    const [name, , id] = text.split(':');
    return { names: [name, id], text };
  });
}

function recordsOf(sys: System, path: string): string[] {
  return linesOf(readTextIfExists(sys, path)).filter((line) => /^\s*[^#\s]/.test(line));
}
