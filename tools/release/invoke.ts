/** Runs an invocation with some build in a fresh folder, and collects all that it prints and writes. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { mapValues } from '../../core/base/util/records.ts';
import type { Invocation } from './invocations.ts';

export interface Outputs {
  readonly code: number | null;
  /** `stdout`, `stderr`, and each new file by its path. */
  readonly texts: Readonly<Record<string, string>>;
}

/** `build` and `inputs` are checkouts: the `dist` of the first runs the `clusters` of the second. */
export async function invoke(invocation: Invocation, build = '.', inputs = '.'): Promise<Outputs> {
  const { code, texts } = await invokeUnmasked(invocation, build, inputs);
  return { code, texts: mapValues(texts, withoutMachine) };
}

/** Keeps real times and ports, whose masks would make XML invalid. */
export async function invokeUnmasked(
  invocation: Invocation,
  build: string,
  inputs: string,
): Promise<Outputs> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-invoked-')));
  const files = () =>
    globSync('**', { cwd: folder, dot: true, ignore: ['clusters', '**/.quorate'] });
  try {
    cpSync('test/fixtures/subcommands', folder, { recursive: true });
    cpSync(join(inputs, 'clusters'), join(folder, 'clusters'), { recursive: true });
    for (const command of invocation.after ?? []) await execute({ command }, build, folder);
    const given = files();
    const { code, ...streams } = await execute(invocation, build, folder);
    const written = files()
      .filter((file) => !given.includes(file))
      .sort()
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')] as const);
    const texts = [...Object.entries(streams), ...written].map(([name, text]) => [
      name,
      text.replaceAll(resolve(build), '<package>').replaceAll(folder, '<folder>'),
    ]);
    return { code, texts: Object.fromEntries(texts) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function execute({ command, stdin, readyAt }: Invocation, build: string, cwd: string) {
  const words = [resolve(build, 'dist/cli/main.js'), ...command.split(' ')];
  const env = {
    PATH: process.env.PATH,
    NO_COLOR: '1',
    QUORATE_EXECUTOR: 'inline',
    QUORATE_RUN_CACHE: 'off',
  };
  const child = spawn(process.execPath, words, { cwd, env });
  const printed = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (text) => {
      printed[name] += text;
      if (!child.killed && readyAt?.test(printed[name])) child.kill('SIGINT');
    });
  }
  // A server would take the end of its input for a request to stop.
  if (!readyAt) child.stdin.end(stdin);
  const [code] = await once(child, 'close');
  return { code: code as number | null, ...printed };
}

const DURATION = String.raw`(?:[\d.]+ s|\d+ min(?: \d+ s)?)`;
const REAL_TIME = new RegExp(
  String.raw`(?<=virtual time in |simulated in |Solved in |Seed \d+, (?:took )?)${DURATION}`,
  'g',
);

/** With the comment around it, in each syntax. */
const OWN_CHECKSUM = /(# |\n<!-- |,\n {2}"\$comment": ")Quorate may replace .*: \w+( -->\n|"|\n)/g;

/** The path by which `init` refers to the clone that runs. */
const CLONE =
  /(?<=npm pack --quiet )\S+|(?<=points editors to |\$schema=(?!\.\/))\S+(?=\/schemas\/|\/schemas\. )/g;
/** That of an exploration covers the build. */
const REPORT_ID = /(?<="id": ?")[\da-f]{32}(?=")/;

/** Masks what differs between two runs of the same code: real time, checksums, progress, paths, free ports and tokens. */
export function withoutMachine(text: string): string {
  return text
    .replace(/^ \d+ of \d+ storms, .*\n/gm, '')
    .replace(OWN_CHECKSUM, '')
    .replace(REAL_TIME, '<time>')
    .replace(/(?<=would take about )\d+ min/g, '<time>')
    .replace(/(?<="wallTimeMs": ?| time="|duration_ms: )[\d.]+/g, '0')
    .replace(/(?<=Ctrl-C ends it\.\n).+/, '<time and trace>')
    .replace(/(?<="quorate": "file:)[^"]+/, '<package>')
    .replace(/(?<=127\.0\.0\.1:)\d{5}/g, '<port>')
    .replace(/(?<=<port>\/)[\w-]{22}/g, '<token>')
    .replace(CLONE, '<clone>')
    .replace(REPORT_ID, '<hash>');
}
