/** Users' environment files name paths of their original hosts, which simulated hosts lack. */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { dirname } from '../../zookeeper/api.ts';
import type { ScriptVariables } from './script-variables.ts';

/** For each variable, the folder that its value needs. */
const FOLDER_OF = {
  HADOOP_WORKERS: dirname,
  HBASE_REGIONSERVERS: dirname,
  HBASE_BACKUP_MASTERS: dirname,
  JAVA_HOME: (path: string) => path,
};

export type PathVariable = keyof typeof FOLDER_OF;

/** Absolute, and not directly in the root like `/missing`. */
const NESTED_PATH = /^\/[^/]+\/[^/]/;

/** Exported, because a script that another one calls does not read the file again. */
const markOf = (name: string) => `QUORATE_ORIGINAL_${name}`;

/** Runs an environment file, and marks the paths that it sets and whose folders are missing. */
export async function markOriginalPaths<T>(
  sys: System,
  variables: ScriptVariables,
  runFile: () => Promise<T>,
): Promise<T> {
  const before = new Map(Object.keys(FOLDER_OF).map((name) => [name, variables.get(name)]));
  const result = await runFile();
  for (const [name, folderOf] of Object.entries(FOLDER_OF)) {
    const path = variables.get(name);
    if (path !== before.get(name) && NESTED_PATH.test(path) && !sys.disk.exists(folderOf(path)))
      variables.export(markOf(name), path);
  }
  return result;
}

/** Whether the variable holds a marked path. If so, notes that the script uses a substitute. */
export function substitutesPath(
  sys: System,
  variables: ScriptVariables,
  name: PathVariable,
): boolean {
  const path = variables.get(name);
  if (path === '' || path !== variables.get(markOf(name))) return false;
  const what =
    name === 'JAVA_HOME'
      ? msg`[installed-java-used] the simulated host has no such directory, so the installed Java was used`
      : msg`[default-host-list-used] the simulated host has no such directory, so the list in the configuration directory was used`;
  sys.caveat({ notModelled: `${name}=${path}`, what, isLenient: true, isMinor: true });
  return true;
}
