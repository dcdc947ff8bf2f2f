/** The keys of a program with an `image`, as the loader reads them. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { syntheticSpan, toSourceNode } from '../../../../../core/scenario/load/plain.ts';
import { loadScenarios } from '../../../../../core/scenario/load-scenarios.ts';
import { splitCommand } from '../../../../../core/scenario/validate/command-words.ts';
import { copyScenarioSection } from '../../../../../features/explore/copy-scenario.ts';
import { joinCommand } from '../../../../../features/services/from-compose/known/setup.ts';
import { tempProject } from '../../../../support/temp-project.ts';

async function problemsOf(program: object, network: object = {}) {
  const cluster = { network, programs: { Db: program }, hosts: { s1: { roles: 'Db' } } };
  const { root } = tempProject({ 'cluster.yaml': JSON.stringify(cluster), 'db.env': '' });
  const { problems } = await loadScenarios(['cluster.yaml'], { cwd: root });
  return problems.map(({ code }) => code);
}

test.each<[object, string[]]>([
  [{ image: 'db:1', entrypoint: '', dotenv: 'db.env', args: ['${{ dotenv.A }}'] }, []],
  [{ image: 'db:1', command: 'db | tee' }, ['cluster/needs-shell']],
  [{ image: 'db:1', hosts: { s1: { command: 'db "$HOME"' } } }, ['cluster/needs-shell']],
  [{ image: 'db.tar' }, ['cluster/no-such-source']],
  [{ image: 'db:1', 'env-file': 'other.env' }, ['cluster/no-such-source']],
  [{ image: 'db:1', volumes: ['./conf:/conf'] }, ['cluster/no-such-source']],
  [
    { image: 'db:1', volumes: ['data:/data', '/data:ro', '/.'] },
    Array(3).fill('language/wrong-shape'),
  ],
  [{ image: 'db:1', cwd: '.' }, ['language/both']],
  [{ image: 'db:1', args: ['${{ dotenv.A }}'] }, ['language/unbound-name']],
  [{ image: 'db:1', dotenv: 'db.env', args: ['${{ dotenv }}'] }, ['language/unknown-value']],
  [{ command: 'db', user: 'db', hosts: { s1: { command: 'x' } } }, Array(2).fill('language/needs')],
])('%j has the problems %j', async (program, codes) => {
  expect(await problemsOf(program)).toEqual(codes);
});

test('an image needs an isolated network', async () => {
  expect(await problemsOf({ image: 'db:1' }, { isolated: false })).toEqual([
    'cluster/image-without-isolation',
  ]);
});

test('a command is split with the quotes of sh, and a placeholder stays in its word', () => {
  expect(splitCommand(`a 'b $c'"d \\" e" '' \\$f --name=\${{ host }}:1`)).toEqual({
    words: ['a', 'b $cd " e', '', '$f', '--name=${{host}}:1'],
  });
  expect(splitCommand("a 'b")).toEqual({ shellSyntax: "'" });
});

test('any words survive joining and splitting', async () => {
  const word = fc.string({ unit: fc.constantFrom(...'a \n\'"\\$`;|#*é{') });
  await fc.assert(
    fc.property(fc.array(word), (words) => {
      expect(splitCommand(joinCommand(words))).toEqual({ words });
    }),
  );
});

test('a finding refers to the same files from its own directory, and keeps names as they are', () => {
  const programs = {
    A: {
      image: 'images/a.tar',
      'env-file': ['a.env'],
      hosts: { s1: { volumes: ['/data', './conf:/conf:ro'] } },
    },
    B: { image: 'library/b:1' },
  };
  const node = toSourceNode({ programs }, syntheticSpan('/project/test.yaml'));

  expect(copyScenarioSection('/project/findings', node, 'cluster')).toEqual({
    programs: {
      A: {
        image: '../images/a.tar',
        'env-file': ['../a.env'],
        hosts: { s1: { volumes: ['/data', '../conf:/conf:ro'] } },
      },
      B: { image: 'library/b:1' },
    },
  });
});
