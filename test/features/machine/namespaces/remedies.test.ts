/** The remedy for a refused namespace fits the error, whatever else the machine restricts. */

import { expect, test } from 'vitest';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { withRemedy } from '../../../../features/machine/namespaces/requirements.ts';

const APPARMOR = 'kernel.apparmor_restrict_unprivileged_userns';
const CLONE = 'kernel.unprivileged_userns_clone';
const LIMIT = 'user.max_user_namespaces';
const CONTAINER = '--privileged';

const CALL_REFUSED = 'unshare: unshare failed: Operation not permitted';
const MAP_REFUSED = 'unshare: write failed /proc/self/uid_map: Operation not permitted';

function hintOnUbuntu(why: string, otherSysctls: Record<string, string> = {}): string {
  const sysctls: Record<string, string> = { [APPARMOR]: '1', ...otherSysctls };
  const error = withRemedy(new QuorateError('real/no-isolation', { why }), (name) => sysctls[name]);
  return String((error as QuorateError).hint);
}

test.each<[string, Record<string, string>, string[]]>([
  [CALL_REFUSED, {}, [CONTAINER]],
  [CALL_REFUSED, { [CLONE]: '0' }, [CLONE, CONTAINER]],
  [MAP_REFUSED, {}, [APPARMOR, CONTAINER]],
  [MAP_REFUSED, { [APPARMOR]: '0', [CLONE]: '0' }, [CONTAINER]],
  ['unshare: unshare failed: No space left on device', { [LIMIT]: '0' }, [LIMIT]],
  ['sh: cannot create /proc/sys/net/ipv4/ip_forward: Read-only file system', {}, [CONTAINER]],
])('`%s` with %j gets advice on %j', (why, sysctls, expected) => {
  const hint = hintOnUbuntu(why, sysctls);
  const advised = [APPARMOR, CLONE, LIMIT, CONTAINER].filter((part) => hint.includes(part));
  expect(advised).toEqual(expected);
});

test('a remedy that removes a protection says so', () => {
  expect(hintOnUbuntu(MAP_REFUSED)).toContain('for all users');
  expect(hintOnUbuntu(CALL_REFUSED)).toContain('full access to its host');
});
