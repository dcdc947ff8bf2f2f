/** A power failure proves nothing about the data that a service keeps outside its isolated disk. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { lacksDisks } from '../../machine/disk/support.ts';
import { IDLE, TWO } from '../support.ts';

const POWER_OFF = { fault: 'power-off', host: 's1' };

interface Service {
  /** Runs at each start. `NAMED` is a directory of this machine, and `$place` the same in a spelling that Quorate cannot see. */
  readonly start: string;
  readonly write: string;
  readonly faults?: readonly object[];
}

/** Whether a run is doubted in which the member writes once, both to its disk and as `write` says. */
async function isDoubted(service: Service, isolated = false): Promise<boolean> {
  const { start, write, faults = [POWER_OFF] } = service;
  const directory = mkdtempSync(join(tmpdir(), 'outside-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));

  const script = `
    place=/${JSON.stringify(directory.slice(1))}
    ${start.replaceAll('NAMED', directory)}
    echo is up
    until [ -e \${{ data }}/go ]; do sleep 0.05; done
    rm \${{ data }}/go
    ${write.replaceAll('NAMED', directory)}
    echo written >\${{ data }}/done
    sleep 1000`;
  const programs = {
    Member: { ...IDLE, command: script, files: { 'my.conf': 'a' }, 'write-files': 'once' },
    Mark: { command: `touch ${directory}/begun` },
    Write: { command: 'cd ${{ data }}; touch go; until [ -e done ]; do sleep 0.05; done' },
  };
  const cluster = {
    plugins: [],
    programs,
    hosts: TWO,
    disk: { isolated: true },
    network: { isolated },
  };
  const timeline = [
    { host: 's1', run: 'Write' },
    ...faults,
    { heal: 'everything' },
    { expect: { cluster: 'whole' }, within: '1m' },
  ];

  const { result } = await play({ cluster, timeline }, { allowCommands: true });

  expect(result.failure?.message).toBeUndefined();
  return result.vacuous.some(({ code }) => code === 'check/data-outside-disk');
}

const OPEN_JOURNAL = { start: 'cat $place/db; exec 3>>$place/db', write: 'echo a >&3' };

describe.skipIf(lacksDisks)('a power failure', () => {
  test.each([false, true])(
    'is doubted for an open file, with `network.isolated: %s`',
    async (isolated) => {
      expect(await isDoubted(OPEN_JOURNAL, isolated)).toBe(true);
    },
  );

  test.each<[string, Service]>([
    ['a closed file in the working directory', { start: 'cd $place; cat db', write: 'echo a >db' }],
    [
      'a journal that the restart removes',
      { start: 'cd $place; rm -f a.log', write: 'echo a >a.log' },
    ],
    ['an empty file', { start: 'cd $place', write: 'touch voted' }],
    ['a path that the command names', { start: 'cat NAMED/db', write: 'echo a >NAMED/db' }],
    ['a rewritten configuration', { start: '', write: 'echo b >${{ dir }}/my.conf' }],
    [
      'the file of a process that was killed earlier',
      { ...OPEN_JOURNAL, faults: [{ fault: 'kill', process: 'Member', host: 's1' }, POWER_OFF] },
    ],
    [
      'an open file, if a fencing command cuts the power',
      { ...OPEN_JOURNAL, faults: [{ host: 'c1', run: 'quorate-cut-power s1' }] },
    ],
  ])('is doubted for %s', async (_, service) => {
    expect(await isDoubted(service)).toBe(true);
  });

  test.each<[string, Service]>([
    ['an open log with any name', { start: 'exec 3>>$place/messages', write: 'echo a >&3' }],
    [
      'an empty file of another host',
      { start: 'cd $place', write: '', faults: [{ host: 'c1', run: 'Mark' }, POWER_OFF] },
    ],
    ['a closed log', { start: 'cd $place', write: 'echo a >>messages' }],
    [
      'a pid file and a lock',
      { start: 'cd $place; cat a.pid', write: 'echo $$ >a.pid; exec 3<>LOCK' },
    ],
  ])('is not doubted for %s', async (_, service) => {
    expect(await isDoubted(service)).toBe(false);
  });
});
