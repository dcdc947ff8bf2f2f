/** The client that decides `cluster: serving`: it writes a file to each nameservice, as the superuser. */

import type { CheckWorld, System, TraceValue, Truth, Verdict } from '../../core/plugin/index.ts';
import {
  Configuration,
  exceptionOf,
  JavaException,
  resultOrException,
} from '../hadoop-common/api.ts';
import { CAN_WRITE, cannotWrite, mayNotWrite, readProfile } from '../zookeeper/api.ts';
import { isRootClosed } from './closed-root.ts';
import { HDFS_SITE } from './keys/index.ts';
import { nameNodeAddress, nameNodeIds, orUnsuffixed } from './nameservices.ts';
import { plannedNameservices, superuserOf } from './placement.ts';
import { connectHdfs, type Hdfs } from './public/index.ts';
import { neededLogin } from './workloads/workload-login.ts';

const OVER_QUOTA = 'QuotaExceededException';
/** The endings of exceptions that concern this user or this path, and not the service. */
const REFUSALS = ['AccessControlException', 'AuthorizationException', OVER_QUOTA];

type Target = { readonly user: string; readonly nameservices: readonly string[] };

export function target({ cluster }: CheckWorld): Target {
  const nameservices = plannedNameservices(cluster).flatMap(
    ({ id, nameNodes }) => (nameNodes.length > 0 && id) || [],
  );
  return { user: superuserOf(cluster), nameservices };
}

export function attempt(sys: System, given: TraceValue): Promise<Verdict<Truth>> {
  const { user, nameservices } = given as Target;
  const path = `/serving-${sys.host.name}`;
  return asHadoopClient(sys, async () => {
    const loginUser = sys.env.get('HADOOP_USER_NAME') ?? sys.user;
    for (const uri of fileSystems(Configuration.load(sys, HDFS_SITE), nameservices)) {
      const hdfs = connectAs(sys, user, uri);
      const error = await exceptionOf(() => hdfs.write(path, 'x', { overwrite: true }));
      // The only quota above this file is that of the root, which every file counts against.
      if (error?.javaClass.endsWith(OVER_QUOTA)) return cannotWrite(error.text);
      if (error) throw error;
      if (loginUser === user || !(await isRootClosed(sys, uri, user))) continue;

      // Permissions may be off, or the user may be in the supergroup.
      const refusal = await exceptionOf(() => connectAs(sys, loginUser, uri).status(path));
      if (refusal) return cannotWrite(refusal.text);
    }
    return CAN_WRITE;
  });
}

function connectAs(sys: System, user: string, uri: string): Hdfs {
  sys.env.set('HADOOP_USER_NAME', user);
  return connectHdfs(sys, { 'fs.defaultFS': uri });
}

/** Runs a write with the environment and the Kerberos ticket of a login, and judges its exception. */
export async function asHadoopClient(
  sys: System,
  write: () => Promise<Verdict<Truth> | void>,
): Promise<Verdict<Truth>> {
  await readProfile(sys);
  const logIn = neededLogin(sys);
  const loginError = logIn && (await exceptionOf(logIn));
  if (loginError) return mayNotWrite(loginError.text);

  const result = await resultOrException(write);
  if (!(result instanceof JavaException)) return result ?? CAN_WRITE;
  const isRefusal = REFUSALS.some((ending) => result.javaClass.endsWith(ending));
  return isRefusal ? mayNotWrite(result.text) : cannotWrite(result.text);
}

/** The URIs by which this host's files name the nameservices. */
function fileSystems(conf: Configuration, nameservices: readonly string[]): string[] {
  const usual = conf.get('fs.defaultFS')?.trim() ?? 'file:///';
  const isHdfs = usual.startsWith('hdfs:');
  if (isHdfs && nameservices.length < 2) return [usual];
  const uriOf = (id?: string) => {
    const address = nameNodeIds(conf, id).length === 0 && nameNodeAddress(conf, id, undefined);
    if (address) return `hdfs://${address.host}:${address.port}`;
    return id ? `hdfs://${id}` : usual;
  };
  return [...new Set([...(isHdfs ? [usual] : []), ...orUnsuffixed(nameservices).map(uriOf)])];
}
