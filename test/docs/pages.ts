/**
 * Pages of docs that a reader types along are played by tests, block by block: a block of YAML that
 * names its file in the fence is written, a block `console` types its `$` lines and shows what came
 * back, compared as the language compares texts (`...` for any lines, `<...>` for a part of one).
 * Lines behind the prompt of a simulated host are the input of the last `$` command, `quorate shell`.
 */

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { matchText, trimmedLines } from '../../core/plugin/matchers/pattern.ts';
import { quorate, withoutSlowRunNote } from '../support/cli.ts';
import { useDefaultTiming } from '../support/timing.ts';

export type Block =
  | { readonly kind: 'file'; readonly line: number; readonly name: string; readonly text: string }
  | {
      readonly kind: 'command';
      readonly line: number;
      readonly command: string;
      readonly output: string;
      readonly input?: string;
    }
  /** A block `console` without a `$` line: another part of what the last command printed. */
  | { readonly kind: 'excerpt'; readonly line: number; readonly output: string };

export interface Playing {
  /**
   * Pages of long runs show times and pids as they were when the page was written; what is compared
   * are the words. Times that matter are bounds in the scenarios of the page.
   */
  readonly ignoring?: 'times';
  /** The test has waived `check/machine-too-slow`, which shows in the output if the machine stalls. */
  readonly hasStallWaiver?: boolean;
  readonly environment?: Readonly<Record<string, string>>;
  /** Calls each plain `quorate run` in the process of the test, with hosts inline, which is much cheaper. */
  readonly runsInProcess?: boolean;
  /** Default: all blocks of the page. */
  readonly blocks?: readonly Block[];
}

/** The blocks of a page that can be played, in order; the others are prose. */
export function blocksOf(page: string): Block[] {
  const text = readFileSync(page, 'utf8');
  const fences = text.matchAll(/^```(\w+)(?: ([\w./-]+))?\n([\s\S]*?)^```$/gm);
  const blocks: Block[] = [];
  for (const { index, 1: language, 2: name, 3: body = '' } of fences) {
    const line = text.slice(0, index).split('\n').length;
    const at = blocks.findLastIndex(({ kind }) => kind === 'command');
    const last = blocks[at];
    if (name !== undefined) {
      const text = language === 'diff' ? edited(blocks, name, body) : body;
      blocks.push({ kind: 'file', line, name, text });
    } else if (language !== 'console') continue;
    else if (PROMPT.test(body) && last?.kind === 'command') blocks[at] = withSession(last, body);
    else blocks.push(...commandsOf(body, line));
  }
  return blocks;
}

/** Applies a block `diff NAME`, which has one hunk without a header, to the page's latest version of that file. */
function edited(blocks: readonly Block[], name: string, diff: string): string {
  const file = blocks
    .filter((block) => block.kind === 'file')
    .findLast((block) => block.name === name);
  const before = diff.replace(/^\+.*\n|^./gm, '');
  if (!file?.text.includes(before)) throw new Error(`${name} lacks these lines:\n${before}`);
  return file.text.replace(before, () => diff.replace(/^-.*\n|^./gm, ''));
}

/** Not the lines with which `-v` lists the watch of each check. */
const CHECK_NOTE = /^ note (?!.*(?:had nothing to check| watch; |not watched; )).*\.yaml:\d+$/m;

const PLAIN_RUN = /^npx quorate run [\w ./-]+$/;

const PROMPT = /^(?:root@\w+:\S*#|hbase:\d+:0>) /;

/** The shell prints no prompts to a pipe, so each typed line stands for any output. */
function withSession(shell: Extract<Block, { kind: 'command' }>, session: string): Block {
  const lines = session.trimEnd().split('\n');
  const typed = lines.filter((line) => PROMPT.test(line)).map((line) => line.replace(PROMPT, ''));
  const shown = lines.map((line) => (PROMPT.test(line) ? '...' : line));
  return {
    ...shell,
    input: `${shell.input ?? ''}${typed.join('\n')}\n`,
    output: `${shell.output}${shown.join('\n')}\n...\n`.replace(/(^\.\.\.\n)+/gm, '...\n'),
  };
}

function commandsOf(body: string, line: number): Block[] {
  if (!body.startsWith('$ ')) return [{ kind: 'excerpt', line, output: `...\n${body}...\n` }];
  return body
    .split(/^(?=\$ )/m)
    .filter((part) => part.startsWith('$ '))
    .map((part) => {
      const [first = '', ...output] = part.split('\n');
      return { kind: 'command', line, command: first.slice(2), output: output.join('\n') };
    });
}

/** What differs between a page and a real run of its blocks in `folder`; nothing when it is true. */
export async function playPage(
  page: string,
  folder: string,
  {
    ignoring,
    hasStallWaiver,
    environment = {},
    runsInProcess,
    blocks = blocksOf(page),
  }: Playing = {},
): Promise<string[]> {
  useDefaultTiming();

  const wrong: string[] = [];
  const compared = (text: string) => (ignoring === 'times' ? withoutTimes(text) : text);
  let command = '';
  let seen = '';
  for (const block of blocks) {
    if (block.kind === 'file') {
      const path = join(folder, block.name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, block.text);
      continue;
    }
    if (block.kind === 'command') {
      command = block.command;
      seen =
        runsInProcess && PLAIN_RUN.test(command)
          ? await call(command, folder)
          : await type(command, block.input ?? '', folder, environment);
      if (hasStallWaiver) seen = withoutWaivedStalls(seen);
    }
    // A page may show a note about a check, but must not have one that it hides.
    const hidesNote =
      CHECK_NOTE.test(seen) && block.kind === 'command' && !/^ note /m.test(block.output);
    if (matches(compared(block.output), compared(seen)) && !hidesNote) continue;
    wrong.push(`${page}:${block.line}: $ ${command}\n${trimmedLines(seen).join('\n')}`);
  }
  return wrong;
}

/** Times, time stamps, start codes, session ids and pids become one sign. */
function withoutTimes(text: string): string {
  return text
    .replace(/ *\b\d+\.\d+ (m?s|min)\b/g, ' # s')
    .replace(/^([✓✗]) *\d+\.\d{3}/gm, '$1 #')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/g, '#')
    .replace(/(?<=│ )\d{4,} (?=[A-Z]\w+$)/gm, '# ')
    .replace(/(?<=\b(?:pid|process) )\d+/g, '#')
    .replace(/(?<=,)\d{13}\b|\b0x[\da-f]{15}\b/g, '#');
}

function withoutWaivedStalls(output: string): string {
  const rest = output.replace(/^ note .* Waived: .*\[check\/machine-too-slow\].*\n/gm, '');
  return rest.includes(' Waived: ') ? rest : rest.replace(/, \d+ waived\b/g, '');
}

/** A page that shows nothing below a command says nothing about it. */
function matches(expected: string, seen: string): boolean {
  if (expected.trim() === '') return true;
  const literal = () => '';
  return matchText(expected, seen, literal) !== undefined;
}

async function call(command: string, folder: string): Promise<string> {
  const { stdout, stderr } = await quorate(command.split(' ').slice(2), { CI: undefined }, folder);
  return stderr + stdout;
}

/** `npx quorate` is this very build; everything else is the shell's. */
function type(
  command: string,
  input: string,
  folder: string,
  environment: Readonly<Record<string, string>>,
): Promise<string> {
  const main = resolve('dist/cli/main.js');
  // `shell` does not read the variable.
  const executor = environment.QUORATE_EXECUTOR;
  const line = command
    .replace(/\bnpx quorate shell\b/, executor ? `$& --executor ${executor}` : '$&')
    .replace(/\bnpx quorate\b/g, `'${process.execPath}' '${main}'`);
  const env = {
    ...process.env,
    NO_COLOR: '1',
    CI: undefined,
    GITHUB_ACTIONS: undefined,
    // A reader's output does not count the runs that other tests have cached.
    QUORATE_RUN_CACHE: 'off',
    ...environment,
  };
  // Node's pipes are sockets, so bash may take itself for a remote shell and read the user's .bashrc.
  const parameters = ['--norc', '-c', `${line} 2>&1`];
  return new Promise((resolve) => {
    const { stdin } = execFile('bash', parameters, { cwd: folder, env }, (_, stdout) =>
      resolve(withoutSlowRunNote(stdout)),
    );
    // A quick command can end before its input is written. Its output tells whether that matters.
    stdin?.on('error', () => {}).end(input);
  });
}
