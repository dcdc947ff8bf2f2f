/** `--watch` and the protection of files know what real programs read. */

import { renameSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  buildImage,
  imageProject,
} from '../../../../features/services/members/containers/support.ts';
import { Watching } from './watching.ts';

const IN_IMAGE = `
cluster:
  programs:
    Show:
      image: app.tar
      dotenv: .env
      env-file: [app.vars]
      volumes: ["./my.conf:/my.conf:ro", "./conf:/conf:ro"]
      entrypoint: sh -c 'echo \${{ dotenv.A }} $B $(cat /my.conf /conf/*)'
  hosts: { c: {} }
timeline: [{ host: c, run: Show, expect: a b c d }]
`;

const ON_MACHINE = `
cluster:
  programs: { Show: { command: "echo x >> runs.txt; sh show.sh; cat my.txt" } }
  hosts: { c: {} }
timeline: [{ host: c, run: Show, expect: a }]
`;

function project() {
  const made = imageProject({
    'image.yaml': IN_IMAGE,
    '.env': 'A=a',
    'app.vars': 'B=b',
    'my.conf': 'c\n',
    'conf/one': 'd\n',
    'machine.yaml': ON_MACHINE,
    'show.sh': 'echo a',
    'runs.txt': '',
    'my.txt': '',
    'old.txt': 'moved',
  });
  buildImage('redis', join(made.root, 'app.tar'));
  return made;
}

test('an edit of any input reruns the scenario that reads it, and its own writes do not', async () => {
  const { root, write } = project();
  const watching = new Watching(root, 'image.yaml', 'machine.yaml', '--allow-commands');
  onTestFinished(async () => {
    watching.type('q');
    await watching.code;
  });
  await watching.round();
  const rerunAfter = async (file: string) => {
    await watching.shows(new RegExp(`changed .*${file}`));
    return watching.round();
  };

  // The program writes this file too, which the watcher learns in two rounds.
  write('runs.txt', 'edited\n');
  await watching.shows(/runs.txt keeps changing during runs/);
  watching.type('r');
  await watching.shows(/2 passed/);
  await watching.round();

  renameSync(join(root, 'old.txt'), join(root, 'my.txt'));
  expect(await rerunAfter('my.txt')).toContain('moved');

  const edits = [
    ['.env', 'A=1', '1 b c d'],
    ['app.vars', 'B=2', '1 2 c d'],
    ['my.conf', '3\n', '1 2 3 d'],
    ['conf/two', '4\n', '1 2 3 d 4'],
    ['show.sh', 'echo edited', 'edited'],
  ];
  for (const [file, text, output] of edits) {
    write(file, text);
    expect(await rerunAfter(file)).toContain(output);
  }

  utimesSync(join(root, 'app.tar'), new Date(), new Date());
  expect(await rerunAfter('app.tar')).toContain('1 2 3 d 4');
});

test.each(['app.tar', 'my.conf', '.env', 'app.vars'])('no report replaces %s', async (input) => {
  const { root, run } = project();
  const { size } = statSync(join(root, input));
  const { code, stderr } = await run(`run image.yaml --allow-commands --reporter json=${input}`);

  expect([code, statSync(join(root, input)).size]).toEqual([2, size]);
  expect(stderr).toContain('is an input of this command');
});
