/** `Configuration.getClass`, for the keys that name classes. */

import { isMissingClass, memoize } from '../../../core/plugin/internal.ts';
import { JavaException } from '../../../core/stdlib/java/index.ts';
import type { Configuration } from './configuration.ts';
import type { HadoopKey } from './hadoop-key.ts';
import { CORE_SITE, type HadoopSite, type RoleFiles } from './hadoop-site.ts';

/** Returns the first class of the key's value that no jar has. */
export function missingClass(conf: Configuration, key: HadoopKey<unknown>): string | undefined {
  const names = [conf.read(key) ?? []].flat().map(String);
  return names.find((name) => isMissingClass(name, key.classes ?? []));
}

/** @throws JavaException for a class that no jar has */
export function loadClass(conf: Configuration, key: HadoopKey<unknown>): void {
  const name = missingClass(conf, key);
  if (name === undefined) return;
  const cause = `java.lang.ClassNotFoundException: Class ${name} not found`;
  throw new JavaException('java.lang.RuntimeException', cause);
}

const startClassKeys = memoize(({ keys }: HadoopSite) =>
  Object.values(keys).filter((key) => key.loadedAtStartBy),
);

/** Loads the classes that a daemon needs at each start, also as a standby. @throws JavaException */
export function loadStartClasses(conf: Configuration, role: string, sites: RoleFiles): void {
  for (const key of [CORE_SITE, ...sites].flatMap(startClassKeys)) {
    if (key.loadedAtStartBy?.some((reader) => reader === role)) loadClass(conf, key);
  }
}
