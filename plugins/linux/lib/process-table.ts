/** Processes as listed by `ps`, `pgrep` and `pkill`. */

import type { ProcessInfo, System } from '../../../core/plugin/index.ts';

/** The name of the executable, as in the kernel: `java` for all Java programs. */
export function commandName({ program, jvm }: ProcessInfo): string {
  return (jvm ? 'java' : program).slice(0, 15);
}

export function commandLine({ argv, java = [] }: ProcessInfo): string {
  return [...java, ...argv].join(' ');
}

export function sortedProcesses(sys: System): ProcessInfo[] {
  return sys.processes().toSorted((a, b) => a.pid - b.pid);
}
