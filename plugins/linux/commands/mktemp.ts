/** mktemp: creates a file or directory with an unused name. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { CommandError, strerror, UsageError } from '../lib/errors.ts';
import type { Options } from '../lib/options.ts';
import { joinPath, resolvePath } from '../lib/paths.ts';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'];

/** A path with a run of `X`, each of which stands for a random letter. */
interface Template {
  readonly directory: string | undefined;
  readonly prefix: string;
  readonly placeholders: string;
  readonly suffix: string;
}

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
    const template = parseTemplate(sys, options);
    const path = chooseUnusedPath(sys, template);
    const kind = options.has('d') ? 'directory' : 'file';

    try {
      if (!options.has('u')) createPrivate(sys, resolvePath(sys.cwd, path), kind);
    } catch (error) {
      if (options.has('q')) return 1;
      const shown = fillTemplate(template, template.placeholders);
      throw new CommandError(
        `failed to create ${kind} via template ‘${shown}’: ${strerror(error)}`,
      );
    }

    sys.print(path);
    return 0;
  },
});

function parseTemplate(sys: System, options: Options): Template {
  const [text = 'tmp.XXXXXXXXXX', extra] = options.operands;
  if (extra !== undefined) throw new UsageError('too many templates');

  const [, prefix = '', placeholders = '', end = ''] = /^(.*?)(X+)([^X/]*)$/s.exec(text) ?? [];
  if (placeholders.length < 3) throw new CommandError(`too few X's in template ‘${text}’`);
  if (options.has('t') && text.includes('/')) {
    throw new CommandError(`invalid template, ‘${text}’, contains directory separator`);
  }

  const tmpdir = sys.env.get('TMPDIR') || '/tmp';
  const usesTmpdir = options.operands.length === 0 || options.has('t');
  const directory = options.value('p') ?? (usesTmpdir ? tmpdir : undefined);
  return { directory, prefix, placeholders, suffix: end + (options.value('S') ?? '') };
}

function fillTemplate({ directory, prefix, suffix }: Template, letters: string): string {
  const name = `${prefix}${letters}${suffix}`;
  return directory === undefined ? name : joinPath(directory, name);
}

function chooseUnusedPath(sys: System, template: Template): string {
  const random = sys.random('name');
  for (;;) {
    const letters = [...template.placeholders].map(() => random.pick(LETTERS)).join('');
    const path = fillTemplate(template, letters);
    if (!sys.disk.exists(resolvePath(sys.cwd, path))) return path;
  }
}

function createPrivate({ disk }: System, path: string, kind: 'directory' | 'file'): void {
  if (kind === 'directory') disk.mkdir(path);
  else disk.write(path, '');
  disk.chmod(path, kind === 'directory' ? 0o700 : 0o600);
}
