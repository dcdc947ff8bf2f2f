/** The system properties of a simulated JVM. */

import type { System } from '../system.ts';

export function javaProperties(options: readonly string[]): ReadonlyMap<string, string> {
  const pairs = options.flatMap((option) => {
    const match = /^-D([^=]+)=?(.*)$/s.exec(option);
    return match ? [[match[1], match[2]] as [string, string]] : [];
  });
  return new Map(pairs);
}

/** Returns the system properties with which this process was started. */
export function ownProperties(sys: System): ReadonlyMap<string, string> {
  const process = sys.processes().find(({ pid }) => pid === sys.pid);
  return javaProperties(process?.java ?? []);
}
