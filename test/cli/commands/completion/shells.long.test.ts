/**
 * Tab completion in real shells: each runs on its own pseudo-terminal (with `script`), and the test
 * presses Tab and reads the completed line. A shell that is not installed is
 * skipped.
 */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'quorate-completion-'));
afterAll(() => rmSync(folder, { recursive: true }));

beforeAll(() => {
  const program = join(folder, 'quorate');
  const main = resolve('dist/cli/main.js');
  writeFileSync(program, `#!/bin/sh\nexec ${process.execPath} ${main} "$@"\n`);
  chmodSync(program, 0o755);
});

const has = (program: string) => spawnSync('which', [program]).status === 0;
const onTerminal = (shell: string) => has(shell) && has('script');

const TAGGED = 'test/fixtures/tagged';
const PASSES = 'test/fixtures/scenarios/passes.yaml';

/** A shell on a terminal. */
class Terminal {
  private readonly child: ChildProcess;
  private screen = '';

  constructor(command: string) {
    const env = {
      ...process.env,
      PATH: `${folder}:${process.env.PATH}`,
      HOME: folder,
      TERM: 'dumb',
      // A shell that is hung up writes its history, maybe while the folder is being removed.
      HISTFILE: '/dev/null',
    };
    this.child = spawn('script', ['-qec', command, '/dev/null'], { env });
    this.child.stdout!.setEncoding('utf8').on('data', (text) => {
      this.screen += stripVTControlCharacters(text);
    });
  }

  type(keys: string): void {
    this.child.stdin!.write(keys);
  }

  /** Settles once this has come since the last call. */
  async shows(text: string): Promise<void> {
    while (!this.screen.includes(text)) {
      await new Promise<void>((heard) => this.child.stdout!.once('data', () => heard()));
    }
    this.screen = this.screen.slice(this.screen.indexOf(text) + text.length);
  }

  close(): void {
    this.child.kill('SIGKILL');
  }
}

/** A terminal without a size would break every line. */
const WIDE = "stty columns 200 rows 50\nPS1='ready '\n";

let terminal: Terminal | undefined;
afterEach(() => terminal?.close());

describe.skipIf(!onTerminal('bash'))('bash, which must be installed', () => {
  test('completes a subcommand, a file, a flag and the name of a scenario', async () => {
    terminal = new Terminal('bash --norc --noprofile -i');
    terminal.type(`${WIDE}source <(quorate completion bash)\necho load''ed\n`);
    await terminal.shows('loaded\r\n');
    terminal.type('quorate va\t');
    await terminal.shows('quorate validate ');
    terminal.type('\u0015quorate run test/fixtures/tag\t');
    await terminal.shows('test/fixtures/tagged/');
    terminal.type('slo\t');
    await terminal.shows('slow.yaml ');
    terminal.type('--execu\t');
    await terminal.shows('--executor ');
    terminal.type('inl\t');
    await terminal.shows('inline ');
    terminal.type('-t slow\t');
    await terminal.shows('slow\\ disks ');
    terminal.type('\n');
    await terminal.shows(' PASS ');
  });

  test('completes after an equals sign, a colon and an open quote', async () => {
    terminal = new Terminal('bash --norc --noprofile -i');
    terminal.type(`${WIDE}source <(quorate completion bash)\necho load''ed\n`);
    await terminal.shows('loaded\r\n');
    terminal.type(`quorate list ${TAGGED} --name="disks a\t`);
    await terminal.shows('--name="disks and nets" ');
    terminal.type('\n');
    await terminal.shows('1 scenario in 1 file');
    terminal.type(`quorate run ${PASSES}:9\t`);
    await terminal.shows('passes.yaml:9 ');
    terminal.type('--executor=inl\t');
    await terminal.shows('--executor=inline ');
    terminal.type('\n');
    await terminal.shows(' PASS ');
  });
});

describe.skipIf(!onTerminal('zsh'))('zsh, which must be installed', () => {
  test('completes a subcommand, a file and the name of a scenario', async () => {
    terminal = new Terminal('zsh -f -i');
    terminal.type(`${WIDE}autoload -Uz compinit && compinit -u\n`);
    terminal.type("source <(quorate completion zsh)\necho load''ed\n");
    await terminal.shows('loaded\r\n');
    terminal.type('quorate va\t');
    await terminal.shows('validate');
    terminal.type(` ${TAGGED}/slo\t`);
    await terminal.shows('slow.yaml');
    terminal.type('\u0015quorate list ');
    terminal.type(`${TAGGED} -t slow\t`);
    await terminal.shows('slow\\ disks');
    terminal.type('\n');
    await terminal.shows('1 scenario in 1 file');
  });
});

describe.skipIf(!has('fish'))('fish, which must be installed', () => {
  /** fish tells without a terminal what it would offer. */
  const offers = (line: string) => {
    const script = `quorate completion fish | source; complete -C '${line}'`;
    const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, HOME: folder };
    const { stdout } = spawnSync('fish', ['--no-config', '-c', script], { env, encoding: 'utf8' });
    return stdout.trimEnd().split('\n');
  };

  test('completes a subcommand, a file and the name of a scenario', () => {
    expect(offers('quorate va')).toEqual([
      'validate\tcheck scenario and cluster files without running them',
    ]);
    expect(offers(`quorate run ${TAGGED}/slo`)).toEqual([`${TAGGED}/slow.yaml`]);
    expect(offers(`quorate run ${TAGGED} -t slow`)).toEqual([`slow disks\t${TAGGED}/slow.yaml`]);
  });
});
