/** A strict run watches real processes in the run itself, which no replay can repeat. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { TWO } from './support.ts';

const up = (host: string) => ({ expect: { role: 'Member', host, is: 'up' }, within: '1m' });

async function verdict(command: string, timeline: readonly object[], strict = true) {
  const cluster = {
    plugins: [],
    programs: { Member: { command, states: { up: 'is up', broken: 'is broken' } } },
    hosts: TWO,
    without: [{ warning: 'check/machine-too-slow', because: 'no limit is close' }],
  };
  const { result } = await play({ cluster, timeline }, { allowCommands: true, strict });
  return result.failure?.by ?? result.failure?.message ?? 'passed';
}

test.concurrent('a member that breaks after the last step fails only a strict run', async () => {
  const command =
    'echo is up; mkdir ${{ dir }}/ran || { sleep 2; echo is broken; }; exec sleep 600';
  const timeline = [{ fault: 'restart', process: 'Member', host: 's1' }, up('s1')];
  expect(await verdict(command, timeline, false)).toBe('passed');
  expect(await verdict(command, timeline)).toBe('check/did-not-last');
});

test.concurrent('a member that survives the loss of another passes once it has been watched', async () => {
  const timeline = [{ fault: 'kill', process: 'Member', host: 's1' }, up('s2')];
  expect(await verdict('echo is up; sleep 600', timeline)).toBe('passed');
});
