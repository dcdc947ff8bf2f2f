import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PluginDefinition } from '../../../../core/plugin/declarations/define.ts';
import { importPlugin, resolveSpecifier } from '../../../../core/plugin/loading/loader.ts';
import { registrationErrors } from '../../../../core/plugin/loading/registration.ts';
import {
  makeRegistry,
  qualifiedName,
  roleIndex,
} from '../../../../core/plugin/loading/registry.ts';
import { linux, scheduler, zookeeper } from './plugins.ts';

describe('the registry', () => {
  test('built-in definitions have bare names, while user definitions and all events have a prefix', () => {
    const registry = makeRegistry([linux, zookeeper, scheduler]);
    expect([...registry.faults.keys()]).toContain('kill');
    expect([...registry.faults.keys()]).toContain('scheduler/forget-token');
    expect([...registry.expectations.keys()]).toContain('znode');
    expect([...registry.events.keys()]).toContain('zookeeper/elected');
    expect([...registry.events.keys()]).toContain('process/exited');
    expect([...registry.invariants.keys()]).toEqual(['zookeeper/agreement']);
    expect(registry.configurationFiles.get('zoo.cfg')?.plugin).toBe('zookeeper');
    expect(qualifiedName('scheduler', 'expectations', 'leader')).toBe('scheduler/leader');
  });

  test('roles are found in lower case and by alias', () => {
    const index = roleIndex(makeRegistry([linux, zookeeper]).roles);
    expect(index.get('zookeeper')).toBe(index.get('quorumpeermain'));
  });

  const plugin = (more: Partial<PluginDefinition>): PluginDefinition => ({
    name: 'mine',
    summary: 'mine',
    ...more,
  });
  const role = { summary: '', states: [], main: () => undefined };

  test("a user's command overrides a system command of the same name", async () => {
    const command = (summary: string) => ({ summary, usage: '', main: () => undefined });
    const system = { ...linux, commands: { top: command('of the system') } };
    const own = plugin({ commands: { top: command('mine') } });
    const { commands } = makeRegistry([system, own]);
    expect(commands.get('top')).toMatchObject({ plugin: 'mine', definition: { summary: 'mine' } });
  });

  test.each([
    ['1.4.0', '^1', true],
    ['1.4.0', '^1.5', false],
    ['0.3.0', '^0.2.1', false],
    ['1.2', '~1.2', true],
    ['1.2.3-beta.1', '1.2.3', true],
    ['3.0.0', '>= 1.4', true],
    ['1.9.0', '1.x', true],
    ['2.1.0', '^1 || ^2', true],
    ['3.0.0', '^1 || ^2', false],
    ['1.0.0', 'latest', false],
  ])('version %s meets the requirement %s: %s', (version, range, holds) => {
    const plugins = [plugin({ name: 'base', version }), plugin({ requires: { base: range } })];
    expect(registrationErrors(plugins).length === 0).toBe(holds);
  });

  test.each([
    ['plugin/same-name', plugin({ name: 'zookeeper' })],
    ['plugin/missing', plugin({ requires: { zookeper: '^1' } })],
    ['plugin/version', plugin({ requires: { zookeeper: '^2' } })],
    ['plugin/version', plugin({ requires: { quorate: '^9' } })],
    ['plugin/clash', plugin({ roles: { QuorumPeerMain: role } })],
    ['plugin/clash', plugin({ roles: { Other: { ...role, aliases: ['zookeeper'] } } })],
    [
      'plugin/reserved',
      plugin({
        faults: {
          odd: {
            summary: '',
            options: { for: { ...linuxHost() } },
            example: {},
            begin: () => undefined,
          },
        },
      }),
    ],
    [
      'plugin/reserved',
      plugin({
        workloads: {
          odd: {
            summary: '',
            options: { host: { ...linuxHost() } },
            example: {},
            main: () => undefined,
          },
        },
      }),
    ],
  ])('the registry rejects a plugin with the error %s', (code, wrong) => {
    expect(() => makeRegistry([linux, zookeeper, wrong])).toThrow(
      expect.objectContaining({ code }),
    );
  });
});

function linuxHost() {
  const option = linux.faults?.['power-off']?.options.host;
  if (!option) throw new Error('power-off has an option `host`');
  return option;
}

describe('the loader', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-plugins-'));
    const good = "export default { name: 'mine', summary: 'mine' };\n";
    const typed = [
      "import { definePlugin, t } from 'quorate/plugin';",
      "const events = { ran: t.event({ job: t.int() }, ({ job }) => 'runs ' + job) };",
      "export default definePlugin({ name: 'typed', summary: 'typed', events });",
    ];
    writeFileSync(join(folder, 'good.mjs'), good);
    writeFileSync(join(folder, 'typed.ts'), `${typed.join('\n')}\n`);
    writeFileSync(join(folder, 'none.mjs'), 'export const x = 1;\n');
    writeFileSync(join(folder, 'name.mjs'), "export default { name: 'A B', summary: '' };\n");
    writeFileSync(join(folder, 'taken.mjs'), good.replace("'mine'", "'linux'"));
    writeFileSync(join(folder, 'throws.mjs'), "throw new Error('no luck');\n");
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const load = (name: string) => importPlugin(resolveSpecifier(name, folder));

  test('a plugin path is relative to the file that contains it', async () => {
    expect(resolveSpecifier('./good.mjs', folder)).toBe(join(folder, 'good.mjs'));
    expect((await load('./good.mjs')).name).toBe('mine');
  });

  test('TypeScript plugins load directly, and `quorate/plugin` resolves to this package', async () => {
    const typed = await load('./typed.ts');
    expect(typed.events?.ran?.sentence({ job: 7 } as never)).toBe('runs 7');
  });

  test('built-in plugin names resolve to themselves', () => {
    expect(resolveSpecifier('zookeeper', folder)).toBe('zookeeper');
  });

  test('an unknown plugin name gets the nearest name as a suggestion', () => {
    const unknown = expect.objectContaining({
      code: 'plugin/unknown',
      detail: 'did you mean `zookeeper`?',
    });
    expect(() => resolveSpecifier('zokeeper', folder)).toThrow(unknown);
    expect(() => resolveSpecifier('./nowhere.ts', folder)).toThrow(
      expect.objectContaining({ code: 'plugin/unknown' }),
    );
  });

  test.each([
    ['./none.mjs', 'plugin/no-plugin'],
    ['./name.mjs', 'plugin/no-plugin'],
    ['./taken.mjs', 'plugin/same-name'],
    ['./throws.mjs', 'plugin/threw'],
  ])('%s is rejected: %s', async (file, code) => {
    await expect(load(file)).rejects.toMatchObject({ code });
  });

  test.each([
    [
      'mistyped.ts',
      "import { t } from 'quorate/plugin';\n\n(t as any).boolean();",
      /mistyped.ts:3:\d+\.$/,
    ],
    ['imports.ts', "\nimport './mistyped.ts';", /mistyped.ts:3:\d+, reached from .*imports.ts:2:/],
    ['syntax.ts', 'const a = 1;\nconst = ;', /syntax.ts:2:\d+/],
    ['missing.ts', "\n\nimport './absent.ts';", /missing.ts:3:\d+/],
  ])('an error while loading %s is reported with its line', async (file, source, place) => {
    writeFileSync(join(folder, file), source);
    await expect(load(`./${file}`)).rejects.toMatchObject({ hint: expect.stringMatching(place) });
  });
});
