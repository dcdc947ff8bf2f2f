/** `zkCli.sh` omits the prompts for piped commands, and says so if a script reads its output. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function caveatsOf(...commands: string[]): Promise<string[]> {
  const cluster = { hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const timeline = commands.map((run) => ({
    host: 'm1',
    run,
    expect: { contains: '[zookeeper]' },
  }));
  const run = await play({ cluster, timeline }, { executor: 'inline', strict: true });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test.each([
  'echo ls / | zkCli.sh | tail -1',
  'echo "$(echo ls / | zkCli.sh)"',
  'echo ls / | zkCli.sh >out; tail -1 out',
])('`%s` gets a caveat that only informs', async (command) => {
  expect(await caveatsOf(command)).toEqual(['The prompt of `zkCli.sh` for piped commands']);
});

test('there is no caveat if the output is only shown, or the command is an argument', async () => {
  const caveats = await caveatsOf(
    'echo ls / | zkCli.sh',
    'ssh m1 "echo ls / | $(which zkCli.sh)"',
    'echo ls / | zkCli.sh >/dev/null; zkCli.sh ls / | cat',
  );

  expect(caveats).toEqual([]);
});
