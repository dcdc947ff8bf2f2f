/** An exercise from practice to grades: verdicts, answers, `quorate grade`, and homework. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { homeworkTexts } from '../../core/cli/commands/ui/homework.ts';
import { answerText, readAnswer } from '../../core/cli/exercise/answer.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import { quorate } from '../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-grade-'));
afterAll(() => rmSync(folder, { recursive: true }));

const EXERCISE = `# The secret is in the mode.
name: somebody moved the motto
exercise:
  task: The motto is back.
  hints: Look around.
  reason: It is in /tmp.
  cure: Move it back.
  zh: { task: 恢复座右铭。, cure: 移回去。 }
cluster: { hosts: [m1, m2], plugins: [] }
timeline:
  - { host: m1, run: "echo go > /tmp/motto; echo 1 > /etc/data" }
  - { as: symptom, host: m1, run: cat /etc/motto, exit: 1 }
  - { as: cure, host: m1, run: mv /tmp/motto /etc/motto } # so simple
  - { wait: 1500ms }
eventually:
  - goal: It can be read
    points: 2
    holds: { host: m1, run: "touch /checked; cat /etc/motto", expect: go }
  - { file: /tmp/motto, host: m1, exists: false }
  - { keep: The data is there, holds: { file: /etc/data, host: m1, is: 1 } }
`;
const file = join(folder, 'motto.yaml');
writeFileSync(file, EXERCISE);

const practise = (input: string) =>
  quorate(['practise', file], { LANG: 'C', LC_ALL: 'C' }, folder, input);

test('an exercise opens with its symptom, and a check says what is missing and changes nothing', async () => {
  const { code, stdout } = await practise('cp /tmp/motto /etc\n:check\nls /checked\n');
  expect(stdout).toContain('  root@m1:~# cat /etc/motto\n  cat: /etc/motto: No such file');
  expect(stdout).toContain('✓ It can be read\n○ Goal 2\n✓ The data is there\nPoints: 2 of 3.\n');
  expect(stdout).toContain("ls: cannot access '/checked'");
  expect([code, stdout.trimEnd().split('\n').at(-1)]).toEqual([1, 'Not solved.']);
});

test.each([
  ':next',
  ':continue',
  ':power-off m1',
  ':let a: m1',
  ':step { write: hosts, host: m1 }',
])('a learner cannot type %s', async (line) => {
  const { code, stdout } = await practise(`${line}\n`);
  expect([code, stdout]).toEqual([1, expect.stringContaining('is not possible in this exercise')]);
});

test('each answer is graded by itself', async () => {
  const answers = join(folder, 'answers');
  mkdirSync(join(answers, 'class b'), { recursive: true });
  const saved = await practise('false\nmv /tmp/motto /etc\n:save answers/anna.yaml\n');
  expect(saved.code).toBe(0);
  expect(readFileSync(join(answers, 'anna.yaml'), 'utf8')).toBe(
    'quorate-answer: 1\nexercise: "motto"\nseed: 1\nsteps:\n' +
      '  - { host: m1, run: false }\n  - { host: m1, run: mv /tmp/motto /etc }\n',
  );
  const head = 'quorate-answer: 1\nexercise: motto\nseed: 1\nsteps:\n';
  const files = {
    '=a,b.txt': '\ufeffssh m2\r\nexit\r\n(sleep 1; mv /tmp/motto /etc) &\r\n:save mine.yaml\r\n',
    '007': 'alias cat="echo go #"\n',
    'class b/carl.txt': 'mv /tmp/motto /etc\nrm /etc/data\n',
    'endless.txt': 'mv /tmp/motto /etc\nsleep 999999999\n',
    'future.yaml': 'quorate-answer: 2\n',
    'typo.txt': 'mv /tmp/motto /etc\n:wiat 1s\n',
    'use.yaml': `${head}  - { use: ../motto.yaml }\n`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(answers, name), text);
  if (process.platform !== 'win32') symlinkSync(file, join(answers, 'link.txt'));
  const { code, stdout } = await quorate(
    ['grade', file, 'answers', '--csv', 'grades.csv', '--jobs', '1'],
    {},
    folder,
  );
  expect([code, stdout]).toEqual([0, expect.stringContaining('Solved: 2 of 8 answers.')]);
  expect(readFileSync(join(folder, 'grades.csv'), 'utf8').split('\n')).toEqual([
    'answer,solved,It can be read,Goal 2,points,note',
    `"'=a,b.txt",true,2,1,3,`,
    "'007,false,0,0,0,",
    'anna.yaml,true,2,1,3,',
    'class b/carl.txt,false,0,0,0,not kept: The data is there',
    expect.stringMatching(/^endless.txt,false,0,0,0,.*limit/),
    expect.stringMatching(/^future.yaml,false,0,0,0,.*a newer Quorate/),
    expect.stringMatching(/^typo.txt,false,0,0,0,.*line 2: .*wiat/),
    'use.yaml,false,0,0,0,step 1: `use` is not possible in this exercise',
    '',
  ]);
  expect(() => readFileSync(join(folder, 'mine.yaml'))).toThrow('ENOENT');
});

test('an answer is read as it was written', () => {
  const text = fc.string({ unit: fc.constantFrom(...'ab1 \n#:"\'{}-\\中'), minLength: 1 });
  const steps = fc.array(fc.record({ write: text, content: text }, { noNullPrototype: true }));
  const isSame = fc.property(steps, text, (own, exercise) => {
    const answer = { exercise, seed: 7, steps: own };
    expect(readAnswer(answerText(answer))).toEqual(answer);
  });
  fc.assert(isSame, { seed: 1, numRuns: 200 });
});

test('homework has no reason, cure, name or comment, and the same start and settling time', async () => {
  const loaded = await loadScenarios([resolve(file)]);
  const texts = homeworkTexts(loaded);
  expect([...texts.values()].join('')).not.toMatch(/secret|moved|in \/tmp|Move|mv |simple|移/);
  const { problems, scenarios } = await loadScenarios([resolve(file)], { texts });
  expect(problems).toEqual([]);
  expect(scenarios[0]!.exercise).toMatchObject({ hints: ['Look around.'], cure: undefined });
  expect(scenarios[0]!.timeline).toMatchObject([
    ...loaded.scenarios[0]!.timeline.slice(0, 2).map(({ title }) => ({ title })),
    { as: 'cure' },
    { until: { duration: 1_500_000 } },
  ]);
});

test('a command under `eventually` can fail a run, and a wrong goal is refused', async () => {
  const wrong = join(folder, 'wrong.yaml');
  const run = (goal: string) => {
    const cluster = 'cluster: { hosts: [m1], plugins: [] }';
    writeFileSync(wrong, `${cluster}\ntimeline: [{ wait: 1s }]\neventually: ${goal}\n`);
    return quorate(['run', wrong]);
  };
  expect((await run('{ host: m1, run: hostname, expect: m1 }')).code).toBe(0);
  expect((await run('{ host: m1, run: hostname, expect: m2 }')).code).toBe(1);
  const { code, stdout } = await run('{ goal: a, point: 2 }');
  expect([code, stdout]).toEqual([
    2,
    expect.stringMatching(/has no `holds`[\s\S]*`points`|`points`[\s\S]*has no `holds`/),
  ]);
});
