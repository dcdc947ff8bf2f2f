/** Finds the user's topology script and its tables in the source, and asks it for the rack of each host. */

import { basename, posix } from 'node:path';
import { unique } from '../../core/base/util/lists.ts';
import { type Assumption, outside } from '../../core/plugin/declarations/assumption.ts';
import type { Topology } from '../../core/plugin/declarations/define.ts';
import type { Statement } from '../../core/plugin/declarations/statement.ts';
import type { ImportInput } from '../source-files/input.ts';
import {
  isShellScript,
  likelyPaths,
  runTopologyScript,
  type TopologyScript,
} from './scripts/topology-script.ts';
import { assume } from './wordings.ts';

/** Topology scripts are not run above this size, since one that searches a table takes quadratic time overall. */
const MAX_HOSTS = 500;

/** An address reserved for documentation, used to learn which rack a script returns for an unknown host. */
const UNKNOWN_ADDRESS = '192.0.2.0';

interface AskedHost {
  readonly name: string;
  readonly address?: string | undefined;
}

export interface ScriptRacks {
  /** By host name. Empty unless there are several racks. */
  readonly racks: ReadonlyMap<string, string>;
  readonly assumptions: readonly Assumption[];
  readonly hasRun?: boolean;
}

/** Returns a script of the source and the files that it names, each where the script looks for it. */
export function scriptFiles(
  script: string,
  input: ImportInput,
  texts: ReadonlyMap<string, string>,
): Map<string, string> {
  // Reversed, so that the first of several files with the same name wins.
  const paths = new Map(input.paths.toReversed().map((path) => [basename(path), path]));
  const read = (name: string) => texts.get(name) ?? input.text(paths.get(name) ?? '');
  const path = posix.resolve('/', script);
  const text = read(posix.basename(path));
  if (text === undefined) return new Map();

  const files = new Map([[path, text]]);
  if (!isShellScript(path, text)) return files;

  const code = text.replace(/^\s*#.*/gm, '');
  for (const name of new Set(code.match(/\w[\w.-]*/g))) {
    const namedFileText = read(name);
    if (namedFileText === undefined) continue;
    for (const place of likelyPaths(name, path, code)) files.set(place, namedFileText);
  }
  return files;
}

/** The script and its tables are found by name alone, so the cluster may use another file of that name. */
export function ambiguousFiles(files: TopologyScript['files'], input: ImportInput): Assumption[] {
  const names = unique([...files.keys()].map((path) => posix.basename(path)));
  return names.flatMap((name) => {
    const paths = input.paths.filter((path) => basename(path) === name);
    if (new Set(paths.map((path) => input.text(path))).size < 2) return [];
    const listed = paths.map((path) => input.nameOf(path));
    return {
      ...assume('ambiguous-rack-file', { name, paths: listed }),
      affects: { verdicts: 'racks' },
      supply: `the directory with only the \`${name}\` that the cluster uses`,
    };
  });
}

/**
 * Runs the topology script with IP addresses, as a master does. Uses names if addresses are missing or give no racks.
 */
export async function racksOfScript(
  { script = '', variables = {} }: Topology,
  files: TopologyScript['files'],
  hosts: readonly AskedHost[],
): Promise<ScriptRacks> {
  const withoutRacks = (statement: Statement) => ({
    racks: new Map(),
    assumptions: [outside(statement)],
  });
  if (hosts.length > MAX_HOSTS)
    return withoutRacks(assume('topology-too-many-hosts', { script, limit: MAX_HOSTS }));

  const hostsFileLines = hosts.flatMap(({ name, address }) =>
    address ? `${address} ${name}\n` : [],
  );
  const runnable = {
    path: posix.resolve('/', script),
    variables,
    files: new Map([['/etc/hosts', hostsFileLines.join('')], ...files]),
  };
  const argumentLists = [hosts.map(({ name, address = name }) => address)];
  if (hostsFileLines.length > 0) argumentLists.push(hosts.map(({ name }) => name));

  for (const args of argumentLists) {
    const answers = await runTopologyScript(runnable, [...args, UNKNOWN_ADDRESS]);
    if ('obstacle' in answers)
      return withoutRacks(assume('topology-not-run', { script, obstacle: answers.obstacle }));
    const racks = knownRacks(hosts, answers);
    if (new Set(racks.values()).size < 2) continue;
    const isByName = hosts.some(({ address }, at) => address !== args[at]);
    return { racks, hasRun: true, assumptions: isByName ? [askedByName(script)] : [] };
  }

  const code =
    hostsFileLines.length < hosts.length ? 'topology-needs-addresses' : 'topology-one-rack';
  return { ...withoutRacks(assume(code, { script })), hasRun: true };
}

/**
 * Maps hosts to the racks that the script printed. Drops a fallback such as `/default-rack`, which is not a physical
 * rack. The last of `answers` is the result for {@link UNKNOWN_ADDRESS}.
 */
function knownRacks(
  hosts: readonly AskedHost[],
  answers: readonly (string | undefined)[],
): Map<string, string> {
  const racks = new Map<string, string>();
  for (const [at, { name }] of hosts.entries()) {
    const rack = answers[at];
    if (!rack) continue;

    const isFallback = rack === answers.at(-1) && /default|unknown/i.test(rack);
    if (!isFallback) racks.set(name, rack);
  }
  return racks;
}

function askedByName(script: string): Assumption {
  return {
    ...assume('topology-by-name', { script }),
    affects: { verdicts: 'racks' },
    supply: 'a copy of `/etc/hosts` with addresses that the script knows',
  };
}
