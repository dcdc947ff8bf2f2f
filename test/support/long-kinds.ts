/**
 * Each long test file is of one kind, which decides when `.ci/run` runs it:
 *
 * - `golden` files go stale when somebody adds a code or rewords a message. They run early.
 * - `waiting` files mostly wait for real processes, sockets or the clock. They get their own worker.
 * - `computing` files are all others. They fill the cores.
 *
 * Golden files are recognised by their text, so that a new one runs early without being listed.
 * An ordinary CI run treats the expensive files of the other kinds as a large collection: see `selection.ts`.
 */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { type RelativeTimes, readStoredTimes } from './cpu/stored-times.ts';
import { type Selection, select } from './selection.ts';
import { subjectsOf } from './subjects.ts';

export const LONG_TESTS = 'test/**/*.long.test.ts';

export const LONG_KINDS = ['golden', 'waiting', 'computing'] as const;
export type LongKind = (typeof LONG_KINDS)[number];

const SIGNS_OF_GOLDEN = [
  /\bto\w+Snapshot\(/,
  // `./golden/`, beside a plugin's tests, has recordings of the real software, which no change of ours outdates.
  /(\.\.|test)\/golden\//,
  // A page of the manual, or the tables from which one is generated.
  /['`]docs\/|\bplayPage\(|\/tools\/docs\//,
];

/** These compare a hand-written list or text with the product's, which no sign reveals. */
export const OTHER_GOLDEN = [
  'cli/output/junit-format',
  'cli/secrets',
  'cli/troubles-in-logs',
  'core/scenario/options/simulated',
  'core/scenario/schema/examples',
  'docs/book',
  'docs/chapter',
  'plugins/hadoop-common/key-readers',
  'plugins/keys/folders',
  'plugins/measure-twins',
  'tools/combinations/words',
  'ui/language',
];

/** These have a sign of a golden file, but run late. */
export const NOT_GOLDEN = [
  // The snapshots are what other people's clients print.
  'features/serve/clients/fsspec',
  'features/serve/clients/go',
  'features/serve/clients/kazoo',
  'features/serve/clients/node',
  // They only take their input from a page.
  'docs/real',
  'ui/page/page',
  // These tutorials replay Hadoop for a minute or two each, which would double the early stage. They start next.
  'docs/first-failover',
  'docs/guide',
  'docs/your-cluster',
  // It takes minutes. `released-entries` and the short `links` test check its lists and links in the clone.
  'package/package',
];

/** A name that ends in a slash stands for a directory. */
export const WAITING = [
  'cli/commands/completion/shells',
  'cli/commands/run/watch/',
  'core/scenario/options/real',
  'docs/next-steps/real',
  'features/explore/real/',
  'features/interactive/terminal',
  'features/apache/agent/shell',
  'features/live/',
  'features/machine/disk/',
  'features/machine/keeper/',
  'features/apache/isolation',
  'features/serve/',
  'features/services/',
  'plugins/programs/adapter',
];

/** Every CI run plays these and the golden files, early or late, however expensive they are. */
export const NEVER_SAMPLED = ['package/package', 'clusters/clusters', 'clusters/troubles'];

/** In reference workloads: about two seconds. */
const EXPENSIVE_TIME = 55;
const SAMPLES_ITS_OWN_COLLECTION = /\/support\/sampled\.ts';/;

/** Whether an entry of the lists above stands for this file. */
export function isNamedBy(name: string, file: string): boolean {
  if (name.endsWith('/')) return file.startsWith(`test/${name}`);
  return file === `test/${name}.long.test.ts`;
}

export function kindOf(file: string, text: string): LongKind {
  const isIn = (names: readonly string[]) => names.some((name) => isNamedBy(name, file));

  const looksGolden = SIGNS_OF_GOLDEN.some((sign) => sign.test(text));
  if (isIn(OTHER_GOLDEN) || (looksGolden && !isIn(NOT_GOLDEN))) return 'golden';

  return isIn(WAITING) ? 'waiting' : 'computing';
}

/** The files of one kind, or of all. Without a selection, none is left out. */
export function longTests(
  kind: string | undefined,
  selection?: Selection,
  times: RelativeTimes = readStoredTimes(),
): string[] {
  if (kind && !LONG_KINDS.some((known) => known === kind))
    throw new Error(`LONG_KIND is \`${kind}\`, but must be one of: ${LONG_KINDS.join(', ')}`);

  const files = globSync(LONG_TESTS)
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }))
    .filter(({ path, text }) => !kind || kindOf(path, text) === kind);
  const optional = files.filter(({ path, text }) => isOptional(path, text, times));

  const entryOf = ({ path }: { path: string }) => ({
    name: path,
    paths: subjectsOf(path),
    cost: times[path],
  });
  const selected = select(optional, entryOf, selection);
  return files
    .filter((file) => !optional.includes(file) || selected.includes(file))
    .map(({ path }) => path);
}

/** A new file has no stored time, so it always runs. */
function isOptional(file: string, text: string, times: RelativeTimes): boolean {
  return (
    (times[file] ?? 0) >= EXPENSIVE_TIME &&
    kindOf(file, text) !== 'golden' &&
    ![...NOT_GOLDEN, ...NEVER_SAMPLED].some((name) => isNamedBy(name, file)) &&
    !SAMPLES_ITS_OWN_COLLECTION.test(text)
  );
}
