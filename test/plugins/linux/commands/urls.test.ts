/** How curl and wget read a URL. The expectations come from curl 7.88.1 and wget 1.21.3. */

import { expect, test } from 'vitest';
import type { System } from '../../../../core/simulator/host/system.ts';
import { encodeMessage } from '../../../../core/stdlib/http/message.ts';
import { LINUX, onLinux } from '../stage.ts';

/** Echoes the path and the login. `/private` needs the login `ann:right`. */
const web = {
  name: 'web',
  jvm: false,
  kind: 'role' as const,
  startup: { minMs: 1, maxMs: 1 },
  main(sys: System) {
    sys.net.listen(80, (connection) => {
      connection.onData = (bytes) => {
        const request = new TextDecoder().decode(bytes);
        const path = request.split(' ')[1];
        const login = atob(/Authorization: Basic (\S+)/.exec(request)?.[1] ?? '');
        const status = path === '/private' && login !== 'ann:right' ? '401 Unauthorized' : '200 OK';
        const headers = { 'WWW-Authenticate': 'Basic realm="x"' };
        const body = Buffer.from(`${path} <${login}>`);
        connection.write(encodeMessage(`HTTP/1.1 ${status}`, headers, body));
      };
    });
    return sys.forever();
  },
};

test.each([
  ['curl http://ann:p%40w@m2/x#top', 0, '/x <ann:p@w>'],
  ['curl "ann@m2?q=a@b"', 0, '/?q=a@b <ann:>'],
  ['curl -u bob:b http://ann:a@m2:80', 0, '/ <bob:b>'],
  ['curl http://m2:80x/', 3, 'bad/illegal format'],
  ['wget -O- http://ann:a@m2/x', 0, '/x <>'],
  ['wget -O- http://ann:a@m2/x#top', 0, '  http://ann:*password*@m2/x\n'],
  ['wget -O- "m2?q=1"', 0, '/?q=1 <>'],
  ['wget -O- http://ann:right@m2/private', 0, '/private <ann:right>'],
  ['wget -O- http://ann:wrong@m2/private', 6, 'Username/Password Authentication Failed.'],
  ['wget http://m2:99999/', 1, 'http://m2:99999/: Bad port number.'],
])('`%s` exits with status %d', async (line, code, text) => {
  let typed = { stdout: '', stderr: '' };
  await onLinux({
    hosts: ['m1', 'm2'],
    programs: [...LINUX, web],
    script: async (stage) => {
      stage.start('m2', 'web');
      await stage.sleep(100);
      typed = await stage.type('m1', line);
    },
  });
  expect(typed.stdout + typed.stderr).toContain(text);
  expect(typed).toMatchObject({ code });
});
