/**
 * Notes a command that looks for a name that a response of `/jmx` lacks.
 *
 * The simulated beans have only some of the real attributes, so a search that finds nothing proves nothing. The rule needs
 * no list of the real names, and therefore notes a misspelt one too.
 */

import type { System } from '../../../core/plugin/index.ts';
import { reportSimplification } from '../../../core/plugin/internal.ts';
import { failureOf } from './errors.ts';
import { resolvePath } from './paths.ts';
import { isCamelCase, soughtNames } from './sought-names.ts';

/** The first bean has given its type within this many bytes. */
const HEAD_BYTES = 512;

/** The commands of a pipeline start within this time of each other. */
const PIPELINE_START_MS = 50;

/** Call it with the body of an HTTP response. */
export function noteRequestedAttributes(sys: System, body: Uint8Array): void {
  if (/^\{\s*"beans" ?: ?\[\s*\]/.test(headOf(body)))
    reportSimplification(sys, 'the requested bean of /jmx');
  if (!hasBean(body)) return;

  const text = new TextDecoder().decode(body);
  const [, attribute] = /"No attribute with name (.*) was found\."/.exec(text) ?? [];
  if (attribute === undefined) noteFilteredAttributes(sys, body);
  else noteAbsent(sys, attribute);
}

/** Call it with whatever a command reads. It also answers for the rest of its pipeline, which may get only a few lines. */
export function noteFilteredAttributes(sys: System, bytes: Uint8Array): void {
  if (!hasBean(bytes)) return;

  const text = new TextDecoder().decode(bytes);
  const lowerCase = text.toLowerCase();
  const processes = sys.processes();
  const readerAgeMs = processes.find(({ pid }) => pid === sys.pid)?.elapsedMs ?? 0;

  for (const { pid, program, argv, elapsedMs } of processes) {
    const isReader = pid === sys.pid;
    if (elapsedMs > readerAgeMs + PIPELINE_START_MS) continue;

    for (const name of soughtNames(program, argv.slice(1), (path) => readScript(sys, path))) {
      // Some attributes hold JSON as a string, in which the quotes are escaped.
      const isPresent =
        program === 'jq'
          ? text.includes(`"${name}"`) || text.includes(`"${name}\\"`)
          : lowerCase.includes(name.toLowerCase());
      // Later in a pipeline, a plain word is most likely a value of the attribute that has been picked.
      if (!isPresent && (isReader || isCamelCase(name))) noteAbsent(sys, name);
    }
  }
}

function headOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES));
}

function hasBean(bytes: Uint8Array): boolean {
  return headOf(bytes).includes('"modelerType"');
}

/** The filter itself reports a file that it cannot read. */
export function readScript(sys: System, path: string): string {
  let script = '';
  failureOf(() => {
    script = sys.disk.readText(resolvePath(sys.cwd, path));
  });
  return script;
}

function noteAbsent(sys: System, name: string): void {
  reportSimplification(sys, `\`${name}\` at /jmx`);
}
