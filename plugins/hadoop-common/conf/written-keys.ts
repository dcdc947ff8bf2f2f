/** The values in a host's site files. It knows no key, so the tables of keys can use it. */

import type { HostPlan } from '../../../core/plugin/index.ts';
import { assignmentsOf } from '../../linux/api.ts';
import { expandVariables } from './expand.ts';
import { readBool } from './values.ts';

export type PlannedHost = Omit<HostPlan, 'roles'>;

export interface PlannedKeys {
  get(name: string): string | undefined;
}

/** Names the file from which a key has its value. */
export type FileFinder = (name: string) => string | undefined;

/** What is written in any site file of the host, whoever reads it. */
export function writtenKeys(host: PlannedHost): PlannedKeys {
  return keysIn(host, anySiteFile(host));
}

export function keysIn(host: PlannedHost, fileOf: FileFinder): PlannedKeys {
  const property = (name: string) => {
    const file = fileOf(name);
    return file && host.conf[file]!.keys[name];
  };

  // Only plain values: a path with variables is known only on the running host.
  const env = (name: string) => new Map(assignmentsOf(host)).get(name)?.match(/^[\w.:,-]+$/)?.[0];
  return {
    get: (name) => {
      const text = property(name);
      // Normalize booleans, because Hadoop ignores case and surrounding spaces.
      if (text && readBool(text) !== undefined) return String(readBool(text));
      return text && expandVariables(text, { property, env });
    },
  };
}

export function anySiteFile(host: PlannedHost): FileFinder {
  const files = siteFiles(host);
  return (name) => files.find((file) => host.conf[file]!.keys[name] !== undefined);
}

/** Returns a host's site files in lookup order: `core-site.xml` is last, because the other files override it. */
export function siteFiles({ conf }: PlannedHost): readonly string[] {
  const files = Object.keys(conf).filter((file) => file.endsWith('-site.xml'));
  return files.sort((a, b) => Number(a === 'core-site.xml') - Number(b === 'core-site.xml'));
}
