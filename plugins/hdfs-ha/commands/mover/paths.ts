/** Parses `-p` and `-f` of `hdfs mover`: the files and directories to migrate, by nameservice. */

import type { System } from '../../../../core/plugin/index.ts';
import { illegalArgument, parseCommandLine } from '../../../../core/stdlib/java/index.ts';
import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { resolvePath } from '../../../zookeeper/api.ts';
import { isAbsolute, parsePath } from '../fs/path.ts';

/** Defaults to the whole namespace. @throws ParseException, IllegalArgumentException, IOException */
export function pathsByNameservice(
  sys: System,
  args: readonly string[],
  uris: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const paths = pathsOf(sys, args);
  if (paths.length === 0) return new Map(uris.map((uri) => [uri, []]));

  const byUri = new Map<string, string[]>();
  for (const text of paths) {
    const path = parsePath(text);
    if (!isAbsolute(path)) throw illegalArgument(`The path ${text} is not absolute`);

    const named = path.scheme && path.authority && `${path.scheme}://${path.authority}`;
    if (!named && uris.length > 1) {
      const why = 'does not contain scheme and authority thus cannot identify its name service';
      throw illegalArgument(`The path ${text} ${why}`);
    }

    const uri = uris.length === 1 ? uris[0]! : named!;
    if (!uris.includes(uri)) {
      const known = `The namenode services specified in the configuration: [${uris.join(', ')}]`;
      throw illegalArgument(`Cannot resolve the path ${text}. ${known}`);
    }

    byUri.set(uri, [...(byUri.get(uri) ?? []), path.path]);
  }

  return byUri;
}

function pathsOf(sys: System, args: readonly string[]): readonly string[] {
  if (args[0] !== '-p' && args[0] !== '-f') return [];

  const options = ['-p <paths>...', '-f <pathsFile>'];
  const line = parseCommandLine({ parser: 'gnu', options, choice: 'optional' }, args);
  const name = line.get('f');
  if (name === undefined) return line.values('p');

  const file = resolvePath(sys.cwd, name);
  if (!sys.disk.exists(file)) {
    throw new JavaException(JAVA.fileNotFound, `${name} (No such file or directory)`);
  }

  return sys.disk
    .readText(file)
    .split('\n')
    .filter((line) => line.trim() !== '');
}
