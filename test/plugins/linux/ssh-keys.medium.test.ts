/** Logins over ssh need a key that the other host accepts. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const DENIED = 'root@far: Permission denied (publickey,password).';
const LOGIN = 'ssh -o BatchMode=yes far hostname';
const CONFIG = (line: string) => `sed -i '1i ${line}' /etc/ssh/sshd_config; systemctl restart ssh`;

/** Runs a command on the far host, then one here. */
async function played(there: string, here: string, more: object = {}) {
  const timeline = [
    { wait: '1s' },
    { host: 'far', run: there },
    { host: 'here', run: here, exit: 'any', ...more },
  ];
  const cluster = { plugins: ['linux'], hosts: ['here', 'far'] };
  const { result } = (
    await play({ name: 'a login', cluster, timeline }, { executor: 'inline' })
  ).expectPassed();
  return result;
}

const NEW_KEY = "ssh-keygen -q -t ed25519 -N '' -f /tmp/k";

test.each([
  ['true', `sudo -u hdfs ${LOGIN}`, 'far'],
  ['rm ~/.ssh/authorized_keys', LOGIN, DENIED],
  ['rm ~/.ssh/authorized_keys', 'scp -B /etc/hosts far:/tmp', DENIED],
  ["sed -i 's/^/# /' ~/.ssh/authorized_keys", LOGIN, DENIED],
  ['chmod g+w ~', LOGIN, DENIED],
  ['chown hdfs ~/.ssh/authorized_keys', LOGIN, DENIED],
  [`chmod g+w ~; ${CONFIG('StrictModes no')}`, LOGIN, 'far'],
  [CONFIG('PermitRootLogin no'), LOGIN, DENIED],
  [CONFIG('AllowUsers hd*'), `${LOGIN}; ssh hdfs@far id -un`, `${DENIED}\nhdfs`],
  ["sed -i '1i PermitRootLogin no' /etc/ssh/sshd_config", LOGIN, 'far'],
  [
    `rm ~/.ssh/auth*; ${CONFIG('PasswordAuthentication no')}`,
    'ssh far true',
    'Permission denied (publickey).',
  ],
  ['true', `rm ~/.ssh/id_rsa; ${LOGIN}`, DENIED],
  [
    'true',
    `chmod 644 ~/.ssh/id_rsa; ${LOGIN}`,
    `Load key "/root/.ssh/id_rsa": bad permissions\n${DENIED}`,
  ],
  ['true', `echo nonsense > ~/.ssh/id_rsa; ${LOGIN}`, `error in libcrypto\n${DENIED}`],
  ['true', `ssh-keygen -p -N secret -f ~/.ssh/id_rsa; ${LOGIN}`, DENIED],
  ['true', `${NEW_KEY}; ssh -o BatchMode=yes -i /tmp/k far hostname`, DENIED],
  [
    'rm -r ~/.ssh',
    `${NEW_KEY}; ssh-copy-id -i /tmp/k far; ssh -i /tmp/k far 'ls -ld .ssh'`,
    'drwx------',
  ],
  [
    'true',
    `${NEW_KEY}; ssh-keygen -y -f /tmp/k | ssh far 'cat > .ssh/authorized_keys'; ssh -i /tmp/k far echo in`,
    'in',
  ],
  ['true', `${NEW_KEY}; ssh-keygen -p -m PEM -N '' -f /tmp/k; head -1 /tmp/k`, 'BEGIN OPENSSH'],
  ['true', "ssh-keygen -q -m PEM -N '' -f k; head -1 k", 'BEGIN RSA PRIVATE KEY'],
  ['true', 'scp /etc/hostname hdfs@far:; ssh far cat /home/hdfs/hostname', 'here'],
])('after `%s` there, `%s` prints %j', async (there, here, contains) => {
  const isName = contains === 'far' || contains === 'in';
  await played(there, here, { expect: { output: isName ? contains : { contains } } });
});

test('a person at a terminal can log in with a password', async () => {
  const timeline = [
    { host: 'far', run: 'rm ~/.ssh/authorized_keys' },
    {
      host: 'here',
      terminal: 't',
      type: 'ssh far touch /tmp/was-here',
    },
    { wait: '1s' },
    { host: 'far', run: 'test ! -e /tmp/was-here' },
    { terminal: 't', type: 'anything' },
    { expect: { file: '/tmp/was-here', host: 'far', is: '' }, within: '2s' },
  ];
  const cluster = { plugins: ['linux'], hosts: ['here', 'far'] };
  (await play({ name: 'a login', cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test('the result says which settings were not read', async () => {
  const { caveats } = await played(
    CONFIG('AllowGroups wheel'),
    `echo 'Port 2222' > ~/.ssh/config; ${LOGIN}`,
  );
  expect(caveats?.map(({ name }) => name)).toEqual(['AllowGroups in sshd_config', '~/.ssh/config']);
});
