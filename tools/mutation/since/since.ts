/** `npm run tool -- mutation --since COMMIT`: tries batches of mutants on the changed lines until the time is up. */

import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { instrument } from '../instrument.ts';
import { formatMutant } from '../scores.ts';
import { type Attempt, Batch } from './batch.ts';
import { type ChangedLine, changedLines, projectFiles } from './changes.ts';
import { nearestTests, type TestFile } from './nearest-tests.ts';
import { reportOf } from './report.ts';
import { drawMutants, type SampledMutant } from './sample.ts';
import { Sandbox } from './sandbox.ts';
import { isUnsafeToMutate } from './unsafe-files.ts';

interface SinceOptions {
  readonly seed: number;
  readonly budgetMs: number;
  readonly jobs: number;
  /** If not empty, only these files and directories are mutated. */
  readonly paths: readonly string[];
  /** Patterns of the test files to choose from. */
  readonly tests: readonly string[] | undefined;
}

const SOURCES = [
  '{core,report,features,cli,plugins,ui}/**/*.{ts,tsx}',
  '!**/*_pb.ts',
  '!**/*.d.ts',
];
const TESTS = ['test/**/*.test.ts', '!**/*.meta.test.ts', '!test/{package,tools}/**'];
/** Most strings are wording, and the compiler notices a missing `?.`. */
const EXCLUDED_MUTATIONS = ['StringLiteral', 'OptionalChaining'];
/** The time that one job needs for a mutant, including its share of the baseline. It sets the size of a batch. */
const MS_PER_MUTANT = 35_000;

export async function mutateChanges(commit: string, options: SinceOptions): Promise<void> {
  const deadlineMs = performance.now() + options.budgetMs;
  const remainingMs = () => deadlineMs - performance.now();
  const changed = changedLines('.', commit);
  const lines = sourceLines(changed, options.paths);
  const tests = readTests(options.tests ?? TESTS, changed);
  const unsafeFiles = [...new Set(lines.map(({ file }) => file))].filter((file) =>
    isUnsafeToMutate(file, readFileSync(file, 'utf8')),
  );
  const safeLines = lines.filter(({ file }) => !unsafeFiles.includes(file));
  const sample = drawMutants(safeLines, options.seed, mutantsOf);
  const batches: Batch[] = [];
  let next = await sample.next();
  const report = () => reportOf(batches, { lines, unsafeFiles, hasDrawnAll: next.done === true });

  exitOnSignals(() => print(`\nInterrupted.\n\n${report().text}`));
  const sandboxes = next.done ? [] : Array.from({ length: options.jobs }, createSandbox);
  while (!next.done && remainingMs() > MS_PER_MUTANT) {
    const size = Math.floor((options.jobs * remainingMs()) / MS_PER_MUTANT);
    const mutants: SampledMutant[] = [];
    while (!next.done && mutants.length < size) {
      mutants.push(next.value);
      next = await sample.next();
    }
    print(`Looking for the tests that reach ${mutants.length} mutants (seed ${options.seed}) …`);
    const batch = new Batch(mutants, (file) => nearestTests(file, tests), remainingMs);
    batches.push(batch);
    await batch.run(sandboxes, printResult);
  }
  const { text, passed } = report();
  print(`\n${text}`);
  if (!passed) process.exitCode = 1;
}

function sourceLines(changed: readonly ChangedLine[], paths: readonly string[]): ChangedLine[] {
  const isSelected = (file: string) =>
    paths.length === 0 || paths.some((path) => !relative(path, file).startsWith('..'));
  const sources = new Set(globSync(SOURCES).filter(isSelected));
  return changed.filter(({ file }) => sources.has(file));
}

function readTests(patterns: readonly string[], changed: readonly ChangedLine[]): TestFile[] {
  // Moving a file rewrites the imports of many tests that have nothing to do with the new code.
  const edits = changed.filter(({ text }) => !text.includes(" from '"));
  const changedFiles = new Set(edits.map(({ file }) => file));
  return globSync(patterns)
    .filter((path) => path.endsWith('.test.ts'))
    .sort()
    .map((path) => ({ path, text: readFileSync(path, 'utf8'), isChanged: changedFiles.has(path) }));
}

async function mutantsOf(file: string): Promise<SampledMutant[]> {
  try {
    const { code, mutants } = await instrument([file], EXCLUDED_MUTATIONS);
    return mutants.map((mutant) => ({ ...mutant, code: code[resolve(file)]! }));
  } catch (cause) {
    throw new Error(`cannot instrument ${file}`, { cause });
  }
}

function createSandbox(): Sandbox {
  const sandbox = new Sandbox();
  process.on('exit', () => sandbox.remove());
  sandbox.copyProject('.', projectFiles('.'));
  return sandbox;
}

/** By default, a signal would skip the `exit` handlers, which stop the tests and remove the sandboxes. */
function exitOnSignals(beforeExit: () => void): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      beforeExit();
      process.exit(128 + constants.signals[signal]);
    });
  }
}

function printResult({ mutant, status }: Attempt): void {
  if (status !== 'pending') print(formatMutant(mutant, status));
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
