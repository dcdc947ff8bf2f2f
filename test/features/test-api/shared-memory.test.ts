/** Hosts share the memory of a plugin that a test passes as an object, and the run says so. */

import { expect, test } from 'vitest';
import { play } from '../../../features/test-api/index.ts';

const NOTE = 'share the variables of a plugin';
const commands = { note: { summary: 'Notes', usage: 'note', main() {} } };

async function playWith(programs: object, more: object = {}) {
  const cluster = { plugins: [], hosts: ['m1'], ...more };
  const scenario = { cluster, start: 'bare', timeline: [{ host: 'm1', run: 'uname' }] };
  const plugins = [{ name: 'notes', summary: 'Notes', ...programs }];
  return (await play(scenario, { plugins, strict: true })).expectPassed();
}

test('a plugin object with a program gets a note, which is neither a warning nor a strict failure', async () => {
  const run = await playWith({ commands });
  expect(run.report()).toContain(NOTE);
  expect(run.warnings).toEqual([]);
});

test('there is no note if nothing of the plugin runs on a host, or if the cluster turns it off', async () => {
  const without = [{ warning: 'check/shared-memory', because: 'it is a spy' }];
  expect((await playWith({})).report()).not.toContain(NOTE);
  expect((await playWith({ commands }, { without })).report()).not.toContain(NOTE);
});
