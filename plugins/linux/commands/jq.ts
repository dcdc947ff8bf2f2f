/** jq: the real jq 1.8, with the files, variables and clock of the simulated host, and with the `-e` of Debian's 1.6. */

import type { System } from '../../../core/plugin/index.ts';
import { joinBytes } from '../../../core/plugin/internal.ts';
import { findNewerFeature } from '../jq/newer-features.ts';
import { type JqResult, runJq } from '../jq/sandbox.ts';
import { rawCommand } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { readToEnd } from '../lib/files.ts';
import { noteFilteredAttributes, readScript } from '../lib/jmx-readers.ts';
import { filterOfJq } from '../lib/sought-names.ts';

const STDOUT = 1;
/** The exit statuses for a usage error and a syntax error. */
const REJECTED = [2, 3];
/** The exit status of `-e` if the filter has produced nothing. */
const NO_RESULT = 4;
const FILTER_FAILED = 5;
const EXIT_STATUS_OPTION = /^(-[a-zA-Z]*e[a-zA-Z]*|--exit-status)$/;

export const jq = rawCommand({
  name: 'jq',
  summary: 'Filters JSON',
  usage: 'jq [OPTION]... FILTER [FILE]...',
  async main(sys, args) {
    let stdin: Uint8Array | undefined;
    let result = runJq(sys, args);
    if (result === 'needs input') {
      stdin = await readToEnd(sys, '-');
      result = runJq(sys, args, stdin) as JqResult;
    }

    if (result.output.some(isZoneFailure)) throw new NotModelled('%Z in strftime');

    const filter = filterOfJq(args, (path) => readScript(sys, path));
    const name = args.find((arg) => arg === '--raw-output0') ?? findNewerFeature(filter);
    if (name !== undefined && !REJECTED.includes(result.code))
      sys.reportObservation({ kind: 'differs-on-debian', difference: { of: 'jq-feature', name } });

    const hasExitStatus = args.some((arg) => EXIT_STATUS_OPTION.test(arg));
    const code = hasExitStatus
      ? exitStatusOfDebian(sys, { args, filter, stdin }, result.code)
      : result.code;

    for (const input of result.inputs) noteFilteredAttributes(sys, input);
    for (const { descriptor, parts } of groupByDescriptor(result.output)) {
      (descriptor === STDOUT ? sys.stdout : sys.stderr).write(joinBytes(parts));
    }
    return code;
  },
});

interface JqCall {
  readonly args: readonly string[];
  readonly filter: string;
  readonly stdin: Uint8Array | undefined;
}

/**
 * With `-e`, jq 1.8 goes by the last result, but 1.6 by the last input: it succeeds if there is none, and fails if that
 * has no result. A second run finds out, with a filter that has one result for each input or else fails.
 */
function exitStatusOfDebian(sys: System, call: JqCall, code: number): number {
  if (![0, 1, NO_RESULT].includes(code)) return code;

  const probe = `[${call.filter || '.'}\n] | if length == 0 then error else true end`;
  const probed = runJq(sys, withFilter(call, probe), call.stdin ?? new Uint8Array(0)) as JqResult;
  if (probed.code === NO_RESULT && probed.output.length === 0) return 0;
  return probed.code === FILTER_FAILED ? NO_RESULT : code;
}

function withFilter({ args, filter }: JqCall, other: string): string[] {
  const fileOptionAt = args.findIndex((arg) => /^(-[a-zA-Z]*f|--from-file)$/.test(arg));
  if (fileOptionAt < 0) {
    const isFilter = (arg: string, at: number) =>
      arg === filter && !args[at - 2]?.startsWith('--arg');
    const filterAt = args.findIndex(isFilter);
    return filterAt < 0 ? [...args, other] : args.with(filterAt, other);
  }

  const otherFlags = /^(-[a-zA-Z]+)f$/.exec(args[fileOptionAt]!)?.slice(1) ?? [];
  return args.toSpliced(fileOptionAt, 2, ...otherFlags, other);
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** This build of jq has no name for its time zone, and then reports a failure that a native build does not have. */
function isZoneFailure({ descriptor, bytes }: JqResult['output'][number]): boolean {
  return descriptor !== STDOUT && textOf(bytes).includes('unknown system failure');
}

/** Joins consecutive writes, because jq's buffer may end in the middle of a character. */
function groupByDescriptor(output: JqResult['output']) {
  const groups: { descriptor: number; parts: Uint8Array[] }[] = [];
  for (const { descriptor, bytes } of output) {
    const last = groups.at(-1);
    if (last?.descriptor === descriptor) last.parts.push(bytes);
    else groups.push({ descriptor, parts: [bytes] });
  }
  return groups;
}
