/** Scenarios with `disk: { isolated: true }`, on this machine's network and on an isolated one. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { definePlugin, type FaultWorld } from '../../../../core/plugin/index.ts';
import { doubtAbout } from '../../../../features/explore/real/doubt.ts';
import { quorate } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { IDLE, TWO } from '../support.ts';

const inData = (script: string) => ({ command: `cd \${{ data }} && ${script}` });
const PROGRAMS = {
  Member: IDLE,
  Put: inData('printf abcdef >>file'),
  Sync: inData('sync file'),
  SyncNames: inData('sync .'),
  SyncAll: inData('sync --file-system .'),
  Replace: inData('printf new >tmp && sync tmp && mv tmp file'),
  Get: inData('cat file'),
  Scribble: { command: 'echo a >${{ dir }}/db', files: { 'my.conf': '' } },
  Log: { command: 'echo a >>${{ dir }}/a.log; echo $$ >${{ dir }}/a.pid' },
  Journal: { command: 'cd ${{ dir }}; echo a >>a.log; sleep 0.05; cat a.log; echo b >>a.log' },
  Tag: inData(`python3 -c 'import os; os.setxattr(".", "user.a", b"")'`),
};

const PUT = { host: 's1', run: 'Put' };
const POWER_OFF = { fault: 'power-off', host: 's1' };
const HEAL = { heal: 'everything' };
const holds = (text: string) => ({ host: 's1', run: 'echo "[$(Get)]"', expect: `[${text}]` });

function clusterWith(more: object = {}) {
  return {
    plugins: [],
    programs: PROGRAMS,
    hosts: TWO,
    network: { isolated: false },
    disk: { isolated: true },
    ...more,
  };
}

async function run(timeline: readonly object[], cluster: object = {}) {
  // In the repository, files that other tests write and read would count as the members' data.
  const options = { allowCommands: true, folder: scratchDirectory() };
  return (await play({ cluster: clusterWith(cluster), timeline }, options)).result;
}

async function diskNotes(timeline: readonly object[], cluster: object = {}) {
  const { failure, vacuous } = await run(timeline, cluster);
  expect(failure?.message).toBeUndefined();
  return vacuous.map(({ code }) => code).filter((code) => /disk|torn/.test(code ?? ''));
}

describe.skipIf(lacksDisks).each([false, true])('with `network.isolated: %s`', (isolated) => {
  const network = { isolated };

  test.each<[string, object, string]>([
    ['`power-off` discards it', POWER_OFF, 'abcdef'],
    ['`replace` discards it', { fault: 'replace', host: 's1' }, 'abcdef'],
    ['`torn` halves it', { ...POWER_OFF, torn: true }, 'abcdefabc'],
    ['`synced` keeps it', { ...POWER_OFF, synced: true }, 'abcdefabcdef'],
    ['`kill` keeps it', { fault: 'kill', process: 'Member', host: 's1' }, 'abcdefabcdef'],
    ["another host's failure keeps it", { fault: 'power-off', host: 's2' }, 'abcdefabcdef'],
  ])('after an unsynced write, %s', async (_, fault, left) => {
    const writes = [{ host: ['s1', 's2'], run: 'Put && Sync && Put' }];
    expect(await diskNotes([...writes, fault, HEAL, holds(left)], { network })).toEqual([]);
  });

  test('a power failure ends a member that waits for a hung disk', async () => {
    const script = 'touch log; echo is up; while sync log; do :; done';
    const programs = { ...PROGRAMS, Member: { ...IDLE, ...inData(script) } };
    const hang = { fault: 'disk', host: ['s1', 's2'], is: 'hung' };
    const timeline = [hang, PUT, POWER_OFF, { wait: '100ms' }];

    const { failure, realProcesses } = await run(timeline, { network, programs });

    expect(failure).toBeUndefined();
    expect(realProcesses!.powerCuts).toMatchObject([{ losses: [{ path: 'file', lostBytes: 6 }] }]);
  });
});

describe.skipIf(lacksDisks)('an isolated disk', () => {
  test('keeps the data through a reboot', async () => {
    const reboot = [{ fault: 'reboot', host: 's1' }, HEAL];
    const back = { ...holds('abcdef'), within: '2m' };
    expect(await diskNotes([PUT, ...reboot, back])).toEqual([]);
  });

  test.each([
    [{}, 'abcdef'],
    [{ 'write-back': 'never' }, ''],
  ])('with %o, starts the timeline with %j on it', async (disk, left) => {
    const cluster = {
      disk: { isolated: true, ...disk },
      programs: { ...PROGRAMS, Member: { ...IDLE, 'formed-by': 'filled' } },
      stages: { filled: [PUT] },
    };
    expect(await diskNotes([PUT, POWER_OFF, HEAL, holds(left)], cluster)).toEqual([]);
  });

  test.each([
    ['full', 'Put', 'error'],
    ['failing', 'Put && Sync', 'Input/output error'],
  ])('can be %s, and healed', async (is, command, contains) => {
    const refused = { host: 's1', run: command, exit: 1, expect: { stderr: { contains } } };
    const timeline = [
      { fault: 'disk', host: 's1', is },
      refused,
      HEAL,
      { host: 's1', run: command },
    ];
    expect(await diskNotes(timeline)).toEqual([]);
  });

  test('rejects a fault of one directory', async () => {
    await expect(run([{ fault: 'disk', host: 's1', is: 'full', dir: '/tmp' }])).rejects.toThrow(
      /cluster\/real-disk-directory/,
    );
  });

  test.each<[string, object[], unknown[]]>([
    ['a power failure before any write', [POWER_OFF, HEAL, PUT], ['check/real-disk']],
    [
      'a disk fault without any write',
      [{ fault: 'disk', host: 's1', is: 'full' }],
      ['check/real-disk'],
    ],
    [
      'a power failure after a write to the scratch directory',
      [{ wait: '50ms' }, { host: 's1', run: 'Put && Scribble' }, POWER_OFF],
      ['check/data-outside-disk'],
    ],
    [
      'a power failure after a log and a pid file',
      [{ wait: '50ms' }, { host: 's1', run: 'Put && Log' }, POWER_OFF],
      [],
    ],
    [
      'a power failure after a log that is read back',
      [{ wait: '50ms' }, { host: 's1', run: 'Put && Journal' }, POWER_OFF],
      ['check/data-outside-disk'],
    ],
    ['a power failure with `synced`', [{ ...POWER_OFF, synced: true }], []],
    ['a power failure of a client', [{ ...POWER_OFF, host: 'c1' }], []],
    ['one writer among the victims', [PUT, { ...POWER_OFF, host: ['s1', 's2'] }], []],
    [
      '`torn` after a sync',
      [
        { host: 's1', run: 'Put && Sync' },
        { ...POWER_OFF, torn: true },
      ],
      ['check/nothing-torn'],
    ],
  ])('says whether %s has tested anything', async (_, timeline, notes) => {
    expect(await diskNotes([...timeline, { wait: '100ms' }])).toEqual(notes);
  });

  test.each<[string, (world: FaultWorld) => void]>([
    ['the power', (world) => world.power('s1', false)],
    ['the disk', (world) => world.disk('s1', { kind: 'failing' })],
  ])("says that a plugin's fault of %s has tested nothing", async (_, begin) => {
    const harm = { summary: 'Harms', options: {}, example: { fault: 'harm' }, begin };
    const plugins = [definePlugin({ name: 'own', summary: 'Has a fault', faults: { harm } })];
    const { plugins: _none, ...cluster } = clusterWith();
    const timeline = [{ fault: 'own/harm' }, { wait: '100ms' }];

    const { result } = await play({ cluster, timeline }, { allowCommands: true, plugins });

    expect(result.vacuous.map(({ code }) => code)).toContain('check/real-disk');
  });

  test('lets a hung disk tear the write of a service that syncs at once', async () => {
    const hang = [{ fault: 'disk', host: 's1', is: 'hung' }, PUT, { host: 's1', run: 'Sync &' }];
    const tear = [{ ...POWER_OFF, torn: true }, HEAL, holds('abcdefabc')];
    expect(await diskNotes([{ host: 's1', run: 'Put && Sync' }, ...hang, ...tear])).toEqual([]);
  });

  test.each([
    ['Put', 'discarded unsynced data in file, and undid 1 change', false],
    ['Put && Sync', '1 power failure found no unsynced data', true],
    ['Put && Sync && SyncNames', '1 power failure found no unsynced data', false],
  ])('says after a pass what `%s` had at risk', async (command, note, reliesOnExt4) => {
    const timeline = [{ host: 's1', run: command }, POWER_OFF, HEAL];
    const played = await play({ cluster: clusterWith(), timeline }, { allowCommands: true });
    expect(played.report()).toContain(note);
    expect(played.report().includes('`file-system: posix`')).toBe(reliesOnExt4);
  });

  async function reportOf(timeline: readonly object[], disk: object = {}) {
    const cluster = clusterWith({ disk: { isolated: true, ...disk } });
    const played = await play({ cluster, timeline }, { allowCommands: true });
    return { passed: played.result.passed, text: played.report().replace(/\s+/g, ' ') };
  }

  const typed = (command: string) => ({ host: 's1', run: command });

  test('undoes a rename, unless its directory was synced, and says so', async () => {
    const cutAfter = (command: string) => [typed(command), POWER_OFF, HEAL, holds('new')];
    const { text } = await reportOf(cutAfter('Put && Sync && Replace'));

    expect(text).toContain(
      's1 lost the rename of tmp to file, which an fsync of the data directory would have kept',
    );
    expect(await reportOf(cutAfter('Replace && SyncNames'))).toMatchObject({ passed: true });
  });

  test('loses a name that ext4 keeps only with `file-system: posix`, and says so', async () => {
    const timeline = [typed('Put && Sync'), POWER_OFF, HEAL, holds('abcdef')];
    expect((await reportOf(timeline)).passed).toBe(true);
    expect((await reportOf(timeline, { 'file-system': 'posix' })).text).toContain(
      'ext4 would have kept',
    );
  });

  test('names `syncfs` when data is lost, and loses none if the cluster declares it', async () => {
    const timeline = [typed('Put && SyncAll'), POWER_OFF, HEAL, holds('abcdef')];
    expect((await reportOf(timeline)).text).toContain('cannot see `sync` or `syncfs`');
    expect(await reportOf(timeline, { 'relies-on-syncfs': true })).toEqual({
      passed: true,
      text: expect.stringContaining('a missing sync goes unnoticed'),
    });
  });

  test('with `from: rename`, holds the moment after a rename', async () => {
    const hang = { fault: 'disk', host: 's1', is: 'hung', from: 'rename' };
    const timeline = [
      hang,
      typed('Put && Sync && Replace'),
      typed('SyncNames &'),
      { wait: '200ms' },
    ];
    expect(await diskNotes([...timeline, POWER_OFF, HEAL, holds('abcdef')])).toEqual([]);
  });

  test('makes a failure after an unsupported call inconclusive', async () => {
    const result = await run([{ host: 's1', run: 'Tag' }]);
    expect(doubtAbout(result, 0)).toMatchObject({
      kind: 'no-verdict',
      why: expect.stringContaining('setxattr'),
    });
  });

  test('reports the lost files, and keeps the data with the logs', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-disk-test-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const timeline = [{ host: 's1', run: 'Put && Sync && Put' }, POWER_OFF, HEAL, holds('more')];
    writeFileSync(join(folder, 'lost.yaml'), JSON.stringify({ cluster: clusterWith(), timeline }));

    const flags = ['--allow-commands', '--keep-logs', join(folder, 'logs')];
    const { stdout } = await quorate(['run', join(folder, 'lost.yaml'), ...flags]);

    const kept = (path: string) => readFileSync(join(folder, 'logs/lost', path), 'utf8');
    expect(stdout).toContain('s1 lost unsynced data: 6 B of file');
    expect(kept('README.md')).toContain('s1 lost 6 B of file');
    expect(kept('s1/data/file')).toBe('abcdef');
  });
});

test.each<[string, string, object, unknown[]]>([
  ['has used its data directory', 'Put', {}, ['check/real-disk']],
  ['has, with `synced`', 'Put', { synced: true }, []],
  ['has not', 'Scribble', {}, []],
])('without an isolated disk, the host of a client that %s', async (_, command, options, notes) => {
  const timeline = [
    { host: 'c1', run: command },
    { ...POWER_OFF, host: 'c1', ...options },
  ];
  expect(await diskNotes(timeline, { disk: { isolated: false } })).toEqual(notes);
});

test.each([{ 'file-system': 'posix' }, { 'relies-on-syncfs': true }])(
  '%o needs the isolated disk of a real service',
  async (keys) => {
    await expect(run([PUT], { disk: { isolated: false, ...keys } })).rejects.toThrow(
      /cluster\/service-disk-option/,
    );
    const simulated = { disk: { isolated: true, ...keys }, programs: undefined, hosts: { s1: {} } };
    await expect(run([{ wait: '1s' }], simulated)).rejects.toThrow(/cluster\/service-disk-option/);
  },
);
