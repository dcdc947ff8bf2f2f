/** `quorate schema` as a user calls it. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { SCHEMA_KINDS } from '../../../../core/scenario/schema/index.ts';
import { quorate } from '../../../support/cli.ts';
import { readValue, said, validatorOf } from './validator.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-schema-'));
afterAll(() => rmSync(folder, { recursive: true }));

const PLUGIN = `
import { definePlugin, t } from 'quorate/plugin';
export default definePlugin({
  name: 'clerk',
  summary: 'Keeps a book',
  faults: {
    forget: {
      summary: 'Loses the book',
      options: { page: t.int({ about: 'which page' }) },
      example: { fault: 'clerk/forget', page: '3' },
      begin: () => undefined,
    },
  },
});
`;

describe('quorate schema', () => {
  test('`quorate schema` prints the packaged schema, without the steps file definition', async () => {
    const { code, stdout, stderr } = await quorate(['schema', 'scenario'], {}, folder);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const { definitions, ...root } = JSON.parse(stdout);
    const packaged = JSON.parse(readFileSync('schemas/scenario.json', 'utf8'));
    expect(packaged).toMatchObject(root);
    const named = (all: object) => Object.keys(all).filter((name) => !name.startsWith('shared-'));
    expect([...named(definitions), 'steps-file'].sort()).toEqual(named(packaged.definitions));
  });

  test("`quorate schema` includes the given cluster's plugins", async () => {
    writeFileSync(join(folder, 'clerk.ts'), PLUGIN);
    writeFileSync(join(folder, 'cluster.yaml'), 'hosts: [m1]\nplugins: [./clerk.ts]\n');
    const { code, stdout } = await quorate(['schema', 'scenario', folder]);
    expect(code).toBe(0);
    const validate = validatorOf(JSON.parse(stdout));
    const scenario = (fault: object) => ({ cluster: './cluster.yaml', timeline: [fault] });
    expect(validate(scenario({ fault: 'clerk/forget', page: 3 }))).toBe(true);
    expect(validate(scenario({ fault: 'clerk/forget', pgae: 3 }))).toBe(false);
    expect(said(validate.errors).join('\n')).toContain('Its options are `page`');
    expect(validate(scenario({ fault: 'expire-session' }))).toBe(false);
  });

  test('`quorate schema` creates the output directory and writes the schemas to it', async () => {
    const out = join(folder, 'for', 'editors');
    const { code, stdout } = await quorate(['schema', 'clusters/zk-ensemble', '--out', out]);
    expect(code).toBe(0);
    expect(stdout).toBe(SCHEMA_KINDS.map((kind) => `wrote ${join(out, kind)}.json\n`).join(''));
    expect(readdirSync(out).sort()).toEqual(SCHEMA_KINDS.map((kind) => `${kind}.json`));
    const validate = validatorOf(JSON.parse(readFileSync(join(out, 'cluster.json'), 'utf8')));
    expect(validate(readValue('clusters/zk-ensemble/cluster.yaml'))).toBe(true);
  });

  const wrong: Record<string, readonly [parameters: string[], text: string]> = {
    'no kind': [[], 'name a schema (`cluster`, `scenario` or `steps`)'],
    'a misspelt kind': [['scneario'], 'did you mean `scenario`?'],
    'a path that is none': [['cluster', 'no/such/folder'], 'there is no file or directory'],
    'a folder that is a file': [
      ['clusters/zk-ensemble', '--out', 'package.json'],
      'cannot be written',
    ],
    'a plugin that is none': [
      ['scenario', 'test/golden/language/plugin-unknown.yaml'],
      'there is no plugin `zokeeper`',
    ],
  };
  test.each(Object.keys(wrong))(
    '`quorate schema` exits with status 2 and gives a hint for %s',
    async (name) => {
      const [parameters, text] = wrong[name]!;
      const { code, stdout, stderr } = await quorate(['schema', ...parameters]);
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toContain(text);
    },
  );
});
