import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { rewriteText } from '../../cli/commands/run/rewrite.ts';
import { toPosixPath } from '../../core/base/util/paths.ts';
import { quorate } from '../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-update-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'lab.yaml');

const HEAD = `# what it is for
cluster: { hosts: { m1: {}, m2: {} }, plugins: [] }
start: bare
timeline:
`;
const LAB = `${HEAD}
  -   transcript: |       # pasted
          root@m1:~# hostname
          host-<int>
          root@m1:~# seq 4; echo pid $$

          1
          ...
          four
          pid <pid>

          root@m2:~# true
      note:   'stays' # as it is
`;
/** The empty line behind the command was no output. */
const UPDATED = LAB.replace('host-<int>', 'm1')
  .replace('four\n', '4\n')
  .replace('\n\n          1\n', '\n          1\n');

/** Writes the file, plays it, and gives its text afterwards. */
async function update(text: string, ...flags: string[]) {
  writeFileSync(file, text);
  const ended = await quorate(['run', file, '-u', ...flags]);
  return { ...ended, text: readFileSync(file, 'utf8') };
}

describe('-u', () => {
  test('writes the actual output, and changes no other byte', async () => {
    const { code, stderr, text } = await update(LAB);
    expect(text).toBe(UPDATED);
    expect(stderr).toBe(`updated  ${toPosixPath(file)}  below lines 7, 9\n`);
    expect(code).toBe(0);
    const again = await update(text);
    expect(again).toMatchObject({ code: 0, stderr: '', text });
  });

  test('keeps the line endings of the file', async () => {
    const { text } = await update(LAB.replaceAll('\n', '\r\n'));
    expect(text).toBe(UPDATED.replaceAll('\n', '\r\n'));
  });

  test('does not change `expect`, so the run still fails', async () => {
    const lab = `${HEAD}  - { host: m1, run: hostname, expect: host-1 }\n`;
    expect(await update(lab)).toMatchObject({ code: 1, text: lab });
  });

  test('does not change text outside a block scalar, and says what to do', async () => {
    const lab = `${HEAD}  - transcript: "root@m1:~# hostname"\n`;
    const { code, stdout, text } = await update(lab);
    expect({ code, text }).toEqual({ code: 1, text: lab });
    expect(stdout).toContain('In a `|` block, `quorate run -u` replaces it with the actual output');
  });

  test('does not change a file with problems', async () => {
    const lab = `${LAB}  - { host: m1, rum: hostname }\n`;
    expect(await update(lab)).toMatchObject({ code: 2, text: lab });
  });

  test('does not change lines for which two runs disagree', async () => {
    const lab = `matrix: { word: [one, two] }\n${HEAD}  - transcript: |
      root@m1:~# cat /tmp/x
      three
`.replace('timeline:\n', `timeline:\n  - { host: m1, run: "echo \${{ matrix.word }} > /tmp/x" }\n`);
    const { stderr, text } = await update(lab);
    expect(text).toBe(lab);
    expect(stderr).toContain('two runs printed different output');
  });

  test('conflicts with several seeds and with --verify-determinism', async () => {
    for (const flags of [['--seeds', '1..3'], ['--verify-determinism']]) {
      const { code, stderr, text } = await update(LAB, ...flags);
      expect({ code, text }).toEqual({ code: 2, text: LAB });
      expect(stderr).toContain('`--update`');
    }
  });
});

test('does not write if the old lines have moved', () => {
  const rewrite = { file: 'x', line: 1, indent: 2, before: ['a'], after: ['b'] };
  expect(rewriteText('  $ x\n  a\n  c\n', [rewrite])).toBe('  $ x\n  b\n  c\n');
  expect(rewriteText('  $ x\n  z\n', [rewrite])).toBeUndefined();
  expect(rewriteText('- $ x\n  a\n', [rewrite])).toBeUndefined();
});

describe('-u with secrets', () => {
  const SECRET = 'MadeUp4711';
  const CONF = `conf: { /root/app.properties: "db.password=${SECRET}\\n" }`;
  const TIMELINE = `timeline:
  - transcript: |
      root@m1:~# cat app.properties
      root@m1:~# hostname
`;

  test('writes a secret of the cluster file unmasked, and keeps it out of the report', async () => {
    writeFileSync(join(folder, 'cluster.yaml'), `{ hosts: [m1], plugins: [], ${CONF} }`);
    const lab = `cluster: ./cluster.yaml\n${TIMELINE}`;
    const { code, stdout, stderr, text } = await update(lab);
    expect(text).toContain(`db.password=${SECRET}`);
    expect(code).toBe(0);
    expect(stdout + stderr).not.toContain(SECRET);
  });

  test('writes a value whose name only resembles that of a secret', async () => {
    const conf = CONF.replace('db.password', 'routing.key');
    writeFileSync(join(folder, 'cluster.yaml'), `{ hosts: [m1], plugins: [], ${conf} }`);
    const { code, text } = await update(`cluster: ./cluster.yaml\n${TIMELINE}`);
    expect(text).toContain(`routing.key=${SECRET}`);
    expect(code).toBe(0);
  });

  test('writes a secret that the same file already has', async () => {
    const { code, text } = await update(
      `cluster: { hosts: [m1], plugins: [], ${CONF} }\n${TIMELINE}`,
    );
    expect(text).toContain(`cat app.properties\n      db.password=${SECRET}\n`);
    expect(code).toBe(0);
  });
});
