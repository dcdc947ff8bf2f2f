/** Aims every flag and command that writes at a user's file, an edited output and an input. */

import { cpSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { makeProgram } from '../../../cli/program.ts';
import { quorate, start } from '../../support/cli.ts';
import { sampled } from '../../support/sampled.ts';
import { scratchDirectory } from '../../support/scratch.ts';
import { NO_LINUX } from '../../support/system.ts';
import { OTHER_DECLARATIONS, PROJECT, WRITERS, type Writer } from './writers.ts';

const NAMES_PATH = /file|directory|path/;
const SPEAKS_OF_WRITING = /\b(write|overwrite|save|update|export|record|copy)\b/;

const USER_TEXTS = ['the only copy\n', '## The Cluster plan: mine\n', '{ "mine": true }\n'];

const EDITS: Readonly<Record<string, (text: string) => string>> = {
  'a line at its end': (text) => `${text}# my note\n`,
  'a changed letter': (text) =>
    text.slice(0, text.length / 4) + text.slice(text.length / 4).replace(/[a-z]/, 'Z'),
};

/** A directory in which a writer runs. */
class Project {
  readonly root = scratchDirectory();

  constructor(private readonly writer: Writer) {}

  /** Without Quorate's own bookkeeping. */
  get outputs(): string[] {
    return globSync('out/**', {
      cwd: this.root,
      dot: true,
      ignore: ['**/.quorate{/**,-output}'],
    }).sort();
  }

  read(name: string): string {
    return readFileSync(join(this.root, name), 'latin1');
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(join(this.root, name)), { recursive: true });
    writeFileSync(join(this.root, name), text, 'latin1');
  }

  /** Leaves an empty `out`. */
  clear(): void {
    rmSync(join(this.root, 'out'), { recursive: true, force: true });
    mkdirSync(join(this.root, 'out'));
  }

  /** Does what a commit and a clone on Windows do. */
  clone(): void {
    rmSync(join(this.root, 'out/.quorate'), { recursive: true, force: true });
    for (const name of globSync('out/**', { cwd: this.root, dot: true }))
      this.write(name, this.read(name).replaceAll('\n', '\r\n'));
  }

  /** No use has the cache of another, as on fresh CI machines. */
  run(command = this.writer.command) {
    const environment = { XDG_CACHE_HOME: scratchDirectory(), QUORATE_HISTORY: '' };
    const { isServer, stdin } = this.writer;
    if (!isServer) return quorate(command.split(' '), environment, this.root, stdin);

    const { child, ended } = start(command.split(' '), environment, this.root);
    child.stdout!.on('data', (text: string) => {
      if (!child.killed && text.includes('Ctrl-C')) child.kill('SIGINT');
    });
    return ended;
  }

  async expectUntouched(names: readonly string[]): Promise<void> {
    const before = names.map((name) => this.read(name));
    const { code, stderr } = await this.run();
    expect(code, stderr).toBeLessThan(3);
    expect(names.filter((name, at) => this.read(name) !== before[at])).toEqual([]);
  }
}

const firstUses = new Map<Writer, Promise<{ root: string; code: number | null }>>();

async function useOnce(writer: Writer) {
  const project = new Project(writer);
  for (const [name, text] of Object.entries(PROJECT)) project.write(name, text);
  if (writer.after) await project.run(writer.after);
  project.clear();

  const { code, stdout, stderr } = await project.run();
  expect(code, stdout + stderr).toBeLessThan(2);
  expect(
    project.outputs.filter((name) => project.read(name) !== ''),
    stdout + stderr,
  ).not.toEqual([]);
  return { root: project.root, code };
}

type Trial = (project: Project, writer: Writer, firstCode: number | null) => Promise<void>;

const isReplaced: Trial = async (project, { again }, firstCode) => {
  const { outputs } = project;
  if (again) return project.expectUntouched(outputs);
  const { code, stderr } = await project.run();
  expect([code, project.outputs], stderr).toEqual([firstCode, outputs]);
};

function editOutputs(project: Project, edit: (text: string) => string): string[] {
  const { outputs } = project;
  for (const name of outputs) project.write(name, edit(project.read(name)));
  return outputs;
}

const TRIALS: Readonly<Record<string, Trial>> = {
  'works twice': isReplaced,
  "keeps a user's file": async (project) => {
    const { outputs } = project;
    for (const text of USER_TEXTS) {
      project.clear();
      for (const name of outputs) project.write(name, text);
      await project.expectUntouched(outputs);
    }
  },
  "keeps a user's file that has taken the place of its output": (project) =>
    project.expectUntouched(editOutputs(project, () => USER_TEXTS[0]!)),
  ...Object.fromEntries(
    Object.entries(EDITS).map(([what, edit]): [string, Trial] => [
      `keeps an output with ${what}`,
      (project) => project.expectUntouched(editOutputs(project, edit)),
    ]),
  ),
  'keeps an input': async (project, { input }) => {
    for (const name of project.outputs) {
      rmSync(join(project.root, name));
      linkSync(join(project.root, input), join(project.root, name));
    }
    await project.expectUntouched([input, ...project.outputs]);
  },
};

const TRIALS_OF_PORTABLE: Readonly<Record<string, Trial>> = {
  'works again after a clone': (project, writer, firstCode) => {
    project.clone();
    return isReplaced(project, writer, firstCode);
  },
  'keeps an output that was edited after a clone': (project) => {
    project.clone();
    return project.expectUntouched(editOutputs(project, EDITS['a line at its end']!));
  },
};

test('the trial knows every flag and argument that may name an output', () => {
  const declared = makeProgram('0', () => {}).commands.flatMap((command) => {
    const flags = command.options
      .filter(({ long }) => long !== '--config')
      .filter(
        ({ flags, description }) => NAMES_PATH.test(flags) || SPEAKS_OF_WRITING.test(description),
      )
      .map(({ long }) => long);
    const directories = command.registeredArguments
      .map((argument) => argument.name())
      .filter((name) => name === 'directory');
    return [...flags, ...directories].map((name) => `${command.name()} ${name}`);
  });

  const known = [
    ...WRITERS.map(({ declared }) => declared),
    ...Object.values(OTHER_DECLARATIONS).flat(),
  ];
  expect(declared.filter((name) => !known.includes(name))).toEqual([]);
});

// A writer's trials share its first use, so a sample takes all of them or none.
const writers = sampled(WRITERS, ({ command }) => ({ name: command, paths: [] }), [
  'core/base/output',
]);

for (const writer of writers) {
  const trials = Object.entries({ ...TRIALS, ...(writer.isPortable && TRIALS_OF_PORTABLE) });

  test.skipIf(NO_LINUX).for(trials)(`\`${writer.command}\` %s`, async ([, trial]) => {
    const first = await firstUses.getOrInsertComputed(writer, useOnce);
    const project = new Project(writer);
    cpSync(first.root, project.root, { recursive: true });
    await trial(project, writer, first.code);
  });
}
