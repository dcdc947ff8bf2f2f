/** Asks Git for the files of a working tree, and for the lines that have changed since a commit. */

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export interface ChangedLine {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

const NEW_FILE_PREFIX = '+++ b/';
const HUNK_HEADER = /^@@ \S+ \+(\d+)/;
/** The user's Git configuration must not affect the format. `-l0` lifts the limit on renames. */
const DIFF_FLAGS = [
  '--unified=0',
  '--inter-hunk-context=0',
  '--find-renames',
  '-l0',
  '--ignore-space-change',
  '--no-color',
  '--no-ext-diff',
  '--dst-prefix=b/',
];

export function isCommit(name: string): boolean {
  return spawnSync('git', ['rev-parse', '--verify', `${name}^{commit}`]).status === 0;
}

/** Includes untracked files, but not ignored ones. */
export function projectFiles(root: string): string[] {
  const listed = git(root, ['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  return listed.split('\0').filter((file) => file !== '' && existsSync(join(root, file)));
}

/** The files that were added, edited or deleted, whether committed or not. A moved file is listed by both names. */
export function changedFiles(root: string, commit: string): string[] {
  const tracked = git(root, ['diff', '-z', '--name-only', '--no-renames', commit, '--']);
  const untracked = git(root, ['ls-files', '-z', '--others', '--exclude-standard']);
  return `${tracked}${untracked}`.split('\0').slice(0, -1);
}

/** The TypeScript lines that were added or edited, whether committed or not. Moving a file changes none. */
export function changedLines(root: string, commit: string): ChangedLine[] {
  const changed: ChangedLine[] = [];
  let file = '';
  let line = 0;
  for (const row of diffWithUntrackedFiles(root, commit).split('\n')) {
    const hunk = HUNK_HEADER.exec(row);
    if (hunk) line = Number(hunk[1]);
    else if (row.startsWith(NEW_FILE_PREFIX)) file = row.slice(NEW_FILE_PREFIX.length).trimEnd();
    else if (row.startsWith('+') && row !== '+++ /dev/null')
      changed.push({ file, line: line++, text: row.slice(1) });
  }
  return changed;
}

/** Git compares only the files in its index, so the untracked ones are added to a copy of it. */
function diffWithUntrackedFiles(root: string, commit: string): string {
  const directory = mkdtempSync(join(tmpdir(), 'mutation-index-'));
  try {
    const index = resolve(root, git(root, ['rev-parse', '--git-path', 'index']).trim());
    const env = { ...process.env, GIT_INDEX_FILE: join(directory, 'index') };
    cpSync(index, env.GIT_INDEX_FILE, { preserveTimestamps: true });
    git(root, ['add', '--intent-to-add', '.'], env);
    return git(root, ['diff', ...DIFF_FLAGS, commit, '--', '*.ts', '*.tsx'], env);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function git(cwd: string, args: readonly string[], env = process.env): string {
  return execFileSync('git', ['-c', 'core.quotePath=false', ...args], {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: Number.POSITIVE_INFINITY,
  });
}
