/** The token of a login, which no file declares, in the views of a call. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { connectRpc, RpcError, serveRpc } from '../../../../core/plugin/rpc.ts';
import { play } from '../../../support/play.ts';

const TOKEN = ['Made', 'Up', 4711].join('');

interface Login {
  authenticate(token: string): boolean;
}

const gate = definePlugin({
  name: 'gate',
  summary: 'Rejects a login',
  roles: {
    Gate: {
      summary: 'Rejects everyone',
      states: ['up'],
      main(sys) {
        serveRpc<Login>(sys, 7300, {
          authenticate(token) {
            throw new RpcError(`unknown ${token}`, 'refused');
          },
        });
        sys.state('up');
        return sys.forever();
      },
    },
    Guest: {
      summary: 'Keeps trying',
      states: ['trying', 'in'],
      async main(sys) {
        sys.state('trying');
        const server = connectRpc<Login>(sys, 's1:7300');
        while (!(await server.authenticate(TOKEN).catch(() => false))) await sys.sleep(1_000);
        sys.state('in');
      },
    },
  },
});

const run = await play(
  {
    cluster: { hosts: { s1: { roles: 'Gate' }, c1: { roles: 'Guest' } } },
    timeline: [
      { fault: 'fail-call', host: 'c1', method: 'rpc/authenticate', path: 'Made*' },
      { expect: { role: 'Guest', host: 'c1', is: 'in' }, within: '5s' },
    ],
  },
  { plugins: [gate] },
);

test('neither a failing call nor the call that a fault hit shows the first argument of a login', () => {
  expect(run.report()).toContain('authenticate …: unknown …');
  expect(run.report()).toContain('rpc/authenticate …');
  expect(JSON.stringify(run.result)).not.toContain(TOKEN);
});

test('assertions on the call log see the real values', () => {
  expect(run.calls({ path: TOKEN }).at(-1)).toMatchObject({ error: `unknown ${TOKEN}` });
});
