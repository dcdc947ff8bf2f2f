/** Trace events of the programs of `recipes`, which its invariants read. */

import { t } from '../../core/plugin/index.ts';

const zxid = t.long({ about: 'the transaction that wrote it' });
const session = t.long({ about: 'the session of the member' });
const member = t.text({ about: 'the member, as `host-pid`' });
const number = t.int({ about: 'the number of the piece of work; each is done once' });
const token = t.long({ about: 'the fencing token, higher for each later holder' });

const minor = { importance: 'low' } as const;

export const events = {
  'config-read': t.event(
    { text: t.text({ about: 'the configuration' }), zxid },
    ({ text }) => `uses the configuration \`${text}\``,
  ),
  named: t.event(
    { name: t.text({ about: 'the new name' }) },
    ({ name }) => `gets the name ${name}`,
  ),
  heard: t.event(
    { message: t.int({ about: 'the number of the message' }), text: t.text({ about: 'its text' }) },
    ({ message, text }) => `receives message ${message}: ${text}`,
  ),
  'member-joined': t.event({ member, session }, ({ member }) => `joins as ${member}`, minor),
  'member-seen': t.event({ member, session }, ({ member }) => `sees ${member}`),
  'member-missed': t.event({ member, session }, ({ member }) => `no longer sees ${member}`),
  'progress-seen': t.event(
    { member, session, percent: t.int({ about: 'how much is done' }) },
    ({ member, percent }) => `sees ${member} at ${percent} %`,
    minor,
  ),
  'master-worked': t.event(
    { number, token },
    ({ number, token }) => `does job ${number} as master ${token}`,
    minor,
  ),
  'lock-used': t.event(
    { number, token },
    ({ number, token }) => `works under the lock: piece ${number}, token ${token}`,
    minor,
  ),
  'lock-released': t.event({}, () => 'releases the lock', minor),
  'shared-read': t.event(
    {
      first: t.int({ about: 'the value at the start of the shared lock' }),
      last: t.int({ about: 'the value at its end' }),
    },
    ({ first, last }) => `reads ${first}, then ${last}, under a shared lock`,
    minor,
  ),
  'shared-written': t.event({ number, token }, ({ number }) => `writes ${number}`, minor),
};
