/** mktemp: creates a file or directory with an unused name. */

import { command } from '../lib/command.ts';
import { CommandError, strerror, UsageError } from '../lib/errors.ts';
import { joinPath, resolvePath } from '../lib/paths.ts';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'];

export const mktemp = command({
  name: 'mktemp',
  summary: 'Creates a temporary file or directory, and prints its name',
  usage: 'mktemp [-dqtu] [-p DIR] [--suffix=TEXT] [TEMPLATE]',
  options: {
    flags: 'dqtu',
    values: 'p',
    longValues: 'S',
    long: { directory: 'd', quiet: 'q', 'dry-run': 'u', tmpdir: 'p', suffix: 'S' },
  },
  main(sys, options) {
    const [template = 'tmp.XXXXXXXXXX', extra] = options.operands;
    if (extra !== undefined) throw new UsageError('too many templates');

    const [, start = '', places = '', end = ''] = /^(.*?)(X+)([^X/]*)$/s.exec(template) ?? [];
    if (places.length < 3) throw new CommandError(`too few X's in template ‘${template}’`);

    const usual = sys.env.get('TMPDIR') || '/tmp';
    const isPlaced = options.operands.length === 0 || options.has('t');
    const folder = options.value('p') ?? (isPlaced ? usual : undefined);

    if (options.has('t') && template.includes('/')) {
      throw new CommandError(`invalid template, ‘${template}’, contains directory separator`);
    }

    const place = (name: string) => (folder === undefined ? name : joinPath(folder, name));
    const suffix = `${end}${options.value('S') ?? ''}`;
    const random = sys.random('name');
    const kind = options.has('d') ? 'directory' : 'file';
    for (;;) {
      const chosen = [...places].map(() => random.pick(LETTERS)).join('');
      const path = place(`${start}${chosen}${suffix}`);
      const absolute = resolvePath(sys.cwd, path);
      if (sys.disk.exists(absolute)) continue;

      try {
        if (!options.has('u')) {
          if (kind === 'directory') sys.disk.mkdir(absolute);
          else sys.disk.write(absolute, '');
          sys.disk.chmod(absolute, kind === 'directory' ? 0o700 : 0o600);
        }
      } catch (error) {
        if (options.has('q')) return 1;
        const shown = place(`${template}${options.value('S') ?? ''}`);
        throw new CommandError(
          `failed to create ${kind} via template ‘${shown}’: ${strerror(error)}`,
        );
      }

      sys.print(path);
      return 0;
    }
  },
});
