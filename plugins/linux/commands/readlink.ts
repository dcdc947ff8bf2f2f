/** readlink and realpath: the target of a symbolic link, and paths without links. */

import { type Command, command } from '../lib/command.ts';
import { isDirectory, realPath, statOf } from '../lib/files.ts';
import { directoryName, resolvePath } from '../lib/paths.ts';

function resolver(name: string, usage: string, isReadlink: boolean): Command {
  return command({
    name,
    summary: isReadlink
      ? 'Prints the target of a symbolic link'
      : 'Prints a path with all symbolic links resolved',
    usage,
    options: {
      flags: 'fenmqs',
      long: { canonicalize: 'f', 'canonicalize-existing': 'e', 'canonicalize-missing': 'm' },
    },
    main(sys, options) {
      const end = options.has('n') ? '' : '\n';
      const follows = !isReadlink || options.has('f', 'e', 'm');
      let code = 0;

      for (const path of options.operands) {
        const written = resolvePath(sys.cwd, path);
        const link = follows ? undefined : sys.disk.readLink(written);
        if (link) {
          sys.stdout.write(`${link.target}${end}`);
          continue;
        }

        const absolute = realPath(sys, written) ?? written;
        const isThere =
          options.has('m') ||
          statOf(sys, absolute) !== undefined ||
          (!options.has('e') && isDirectory(sys, directoryName(absolute)));
        if (follows && isThere && path !== '') sys.stdout.write(`${absolute}${end}`);
        else {
          if (!isReadlink) sys.stderr.write(`${name}: ${path}: No such file or directory\n`);
          code = 1;
        }
      }

      return code;
    },
  });
}

export const readlink = resolver('readlink', 'readlink [-f] FILE...', true);
export const realpath = resolver('realpath', 'realpath FILE...', false);
