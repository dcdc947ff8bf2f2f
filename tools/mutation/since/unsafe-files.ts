/**
 * The sources that are never mutated. A sandbox is only a copy of the project: a mutant of the code that selects
 * the processes to kill, for example, could kill all of the user's processes.
 */

/** These decide which real processes, files or addresses other code acts on. */
const UNSAFE_PATHS = [
  'core/base/output/',
  'features/import/live/',
  'features/machine/keeper/',
  'features/machine/namespaces/',
  'features/machine/network/',
  'features/machine/tools/',
  'features/apache/agent/',
  'features/apache/hosts/',
  'features/apache/install/',
  'features/services/members/connections/',
];
const CONTROLS_PROCESSES = /from 'node:child_process'|(?<![.\w])process\.kill\(/;
const DELETES_FILES = /import \{[^}]*\b(rm|unlink)(Sync)?\b[^}]*\} from 'node:fs/;

export function isUnsafeToMutate(file: string, text: string): boolean {
  return (
    UNSAFE_PATHS.some((path) => file.startsWith(path)) ||
    CONTROLS_PROCESSES.test(text) ||
    DELETES_FILES.test(text)
  );
}
