/** Plays a scenario strictly, on a small cluster with a daemon that does almost nothing. */

import { definePlugin } from '../../core/plugin/index.ts';
import { play } from './play.ts';

const HOOK = '/root/hook.sh';

const agent = definePlugin({
  name: 'agent',
  summary: 'A daemon with a hook',
  roles: {
    Agent: {
      summary: `Runs ${HOOK} every minute, if it exists`,
      states: ['up'],
      async main(sys) {
        sys.state('up');
        for (;;) {
          await sys.sleep(60_000);
          if (sys.disk.exists(HOOK)) await sys.spawn(['bash', HOOK]).exited;
        }
      },
    },
  },
});

const hosts = { m1: { roles: ['Agent'] }, m2: { roles: ['Agent'] }, c1: {} };

export async function strictResult(text: string, cluster: object = {}) {
  const options = { cluster: { hosts, ...cluster }, plugins: [() => ({ ...agent })], strict: true };
  return (await play(`${text}\n`, options)).result;
}

/** Returns what the scenario fails by, or `passed`. */
export async function strictVerdict(text: string, cluster?: object): Promise<string> {
  return (await strictResult(text, cluster)).failure?.by ?? 'passed';
}
