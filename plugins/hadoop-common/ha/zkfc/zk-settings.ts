/** Converts the `ha.zookeeper.*` keys of a failover controller to elector settings. */

import type { Acl } from '../../../../core/plugin/zookeeper.ts';
import { illegalArgument, JavaException } from '../../../../core/stdlib/java/index.ts';
import type { HadoopKey } from '../../conf/hadoop-key.ts';
import { commonKeys } from '../../keys.ts';
import type { ElectorSettings, ZkAuth } from '../elector/session.ts';
import type { HAContext } from '../ha-context.ts';

const PERMISSIONS: Readonly<Record<string, number>> = { r: 1, w: 2, c: 4, d: 8, a: 16 };
const ALL_PERMISSIONS = 31;
/** `ZooDefs.Ids.CREATOR_ALL_ACL` */
const CREATOR_ALL: readonly Acl[] = [{ perms: ALL_PERMISSIONS, scheme: 'auth', id: '' }];

/**
 * @param scope the nameservice, below the parent znode. @param suffixes id suffixes of the keys.
 * @throws JavaException IllegalArgumentException
 */
export function electorSettings(
  { conf, sys }: HAContext,
  scope: string,
  suffixes: readonly string[],
): ElectorSettings {
  const text = (key: HadoopKey<string | undefined>) => {
    const value = conf.read(key, ...suffixes) ?? '';
    return value.startsWith('@') ? sys.disk.readText(value.slice(1)).trim() : value;
  };

  const quorum = text(commonKeys['ha.zookeeper.quorum']);
  if (quorum === '') {
    throw illegalArgument(
      "Missing required configuration 'ha.zookeeper.quorum' for ZooKeeper quorum",
    );
  }

  const sessionTimeoutMs = conf.read(commonKeys['ha.zookeeper.session-timeout.ms'], ...suffixes);
  if (sessionTimeoutMs <= 0)
    throw illegalArgument(`Invalid ZK session timeout ${sessionTimeoutMs}`);

  const parent = conf.read(commonKeys['ha.zookeeper.parent-znode'], ...suffixes);
  const acl = parseAcls(text(commonKeys['ha.zookeeper.acl']));

  return {
    quorum,
    sessionTimeoutMs,
    sessionTimeoutKey: 'ha.zookeeper.session-timeout.ms',
    parentZnode: `${parent.endsWith('/') ? parent : `${parent}/`}${scope}`,
    acl: acl.length > 0 ? acl : CREATOR_ALL,
    auth: parseAuths(text(commonKeys['ha.zookeeper.auth'])),
    maxRetries: conf.read(
      commonKeys['ha.failover-controller.active-standby-elector.zk.op.retries'],
    ),
  };
}

/** `ZKUtil.parseACLs`: `world:anyone:rwcda`, separated by commas. @throws JavaException */
export function parseAcls(text: string): Acl[] {
  return words(text).map(aclOf);
}

/** `ZKUtil.parseAuth`: `digest:user:password`, separated by commas. @throws JavaException */
export function parseAuths(text: string): ZkAuth[] {
  return words(text).map(authOf);
}

function words(text: string): string[] {
  return text
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
}

/** Parses `scheme:id:permissions`, where the id may itself contain colons. */
function aclOf(text: string): Acl {
  const first = text.indexOf(':');
  const last = text.lastIndexOf(':');
  if (first < 0 || first === last)
    throw badFormat(`ACL '${text}' not of expected form scheme:id:perm`);

  let perms = 0;
  const letters = text.slice(last + 1);
  for (const letter of letters) {
    const permission = PERMISSIONS[letter];
    if (permission === undefined) {
      throw badFormat(`Invalid permission '${letter}' in permission string '${letters}'`);
    }
    perms |= permission;
  }
  return { perms, scheme: text.slice(0, first), id: text.slice(first + 1, last) };
}

function authOf(text: string): ZkAuth {
  const colon = text.indexOf(':');
  if (colon < 0) throw badFormat(`Auth '${text}' not of expected form scheme:auth`);
  return { scheme: text.slice(0, colon), auth: text.slice(colon + 1) };
}

function badFormat(message: string): JavaException {
  return new JavaException('org.apache.hadoop.util.ZKUtil$BadAclFormatException', message);
}
