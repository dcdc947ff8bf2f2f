/** sync: flushes the given files to the disk, or else all files of the host. */

import { programHeader, type System } from '../../../core/plugin/index.ts';
import { OPTIONAL_FILE_MARK } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { forEachPath } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';
import { walk } from '../lib/walk.ts';

const PROGRAM_FOLDER = /^(\/usr)?\/s?bin\//;

export const sync = command({
  name: 'sync',
  summary: 'Flushes file data to disk',
  usage: 'sync [FILE...]',
  async main(sys, { operands }) {
    if (operands.length === 0) {
      if (sys.user !== 'root') throw new NotModelled('all files at once, except as root');
      const entries = [...walk(sys, '/')].filter(
        ({ path, stat }) => stat.kind !== 'link' && !isInstalledProgram(sys, path),
      );
      // Ignores errors, like sync(2).
      await Promise.allSettled(entries.map(({ path }) => sys.disk.fsync(path)));
      return 0;
    }

    const failure = (name: string) => `sync: error opening '${name}'`;
    return forEachPath(sys, operands, failure, (name) =>
      sys.disk.fsync(resolvePath(sys.cwd, name)),
    );
  },
});

/** These are on the disk from the start. Each fsync takes time, which must not grow with the number of commands. */
function isInstalledProgram(sys: System, path: string): boolean {
  if (!PROGRAM_FOLDER.test(path)) return false;
  const name = path.slice(path.lastIndexOf('/') + 1);
  const { kind, size } = sys.disk.stat(path);
  const bytesAfterHeader = size - programHeader(name).length - 1;
  return kind === 'file' && [0, OPTIONAL_FILE_MARK.length].includes(bytesAfterHeader);
}
