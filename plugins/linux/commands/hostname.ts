/** hostname and hostnamectl: the name or the addresses of this host. */

import type { System } from '../../../core/plugin/index.ts';
import { DEBIAN } from '../debian.ts';
import { command } from '../lib/command.ts';
import { NotModelled, strerror } from '../lib/errors.ts';

export const hostname = command({
  name: 'hostname',
  summary: 'Prints the hostname',
  usage: 'hostname [-fsiI]',
  options: {
    flags: 'fsiI',
    long: { fqdn: 'f', short: 's', 'ip-address': 'i', 'all-ip-addresses': 'I' },
  },
  main(sys, options) {
    if (options.operands.length > 0) throw new NotModelled('setting the name');
    const { name, address } = sys.host;
    try {
      if (options.has('i')) sys.print(sys.net.resolve(name));
      else if (options.has('I')) sys.print(`${address} `);
      else if (options.has('s')) sys.print(name.split('.')[0] ?? name);
      else sys.print(options.has('f') ? fullName(sys, name) : name);
      return 0;
    } catch (error) {
      return sys.fail(1, `hostname: ${strerror(error)}`);
    }
  },
});

export const hostnamectl = command({
  name: 'hostnamectl',
  summary: 'Prints the hostname; changing it is not supported',
  usage: 'hostnamectl [--static] [status | hostname [NAME] | set-hostname NAME]',
  options: { long: { static: 's' } },
  main(sys, options) {
    const [verb = 'status', wanted] = options.operands;
    const { name } = sys.host;
    if (!['status', 'hostname', 'set-hostname'].includes(verb)) throw new NotModelled(verb);
    if (wanted === name) return 0;
    if (wanted !== undefined) throw new NotModelled('another name than that in the cluster file');
    if (verb === 'set-hostname') return sys.fail(1, 'Too few arguments.');
    if (verb === 'hostname' || options.has('s')) return sys.print(name);
    return sys.print(` Static hostname: ${name}
Operating System: ${DEBIAN.description}
          Kernel: Linux 6.1.0-18-amd64
    Architecture: x86-64`);
  },
});

/** Returns the canonical host name: the first name on the matching line of `/etc/hosts`. */
function fullName(sys: System, name: string): string {
  const address = sys.net.resolve(name);
  const lines = sys.disk.readText('/etc/hosts').split('\n');
  const words = lines.map((line) => line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/));
  const own = words.find(
    ([first, ...names]) => first === address && names.includes(name.toLowerCase()),
  );
  return own?.[1] ?? name;
}
