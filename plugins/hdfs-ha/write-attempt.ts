/** The client that decides `cluster: serving`: it writes a file to each nameservice, as the superuser. */

import type { CheckWorld, System, TraceValue, Truth, Verdict } from '../../core/plugin/index.ts';
import {
  Configuration,
  exceptionOf,
  JavaException,
  resultOrException,
} from '../hadoop-common/api.ts';
import { CAN_WRITE, cannotWrite, mayNotWrite, readProfile } from '../zookeeper/api.ts';
import { HDFS_SITE } from './keys/index.ts';
import { nameNodeAddress, nameNodeIds, orUnsuffixed } from './nameservices.ts';
import { plannedNameservices, superuserOf } from './placement.ts';
import { connectHdfs } from './public/index.ts';
import { neededLogin } from './workloads/workload-login.ts';

/** The endings of exceptions that concern this user or this path, and not the service. */
const REFUSALS = ['AccessControlException', 'AuthorizationException', 'QuotaExceededException'];

type Target = { readonly user: string; readonly nameservices: readonly string[] };

export function target({ cluster }: CheckWorld): Target {
  const nameservices = plannedNameservices(cluster).flatMap(
    ({ id, nameNodes }) => (nameNodes.length > 0 && id) || [],
  );
  return { user: superuserOf(cluster), nameservices };
}

export function attempt(sys: System, given: TraceValue): Promise<Verdict<Truth>> {
  const { user, nameservices } = given as Target;
  return asHadoopClient(sys, async () => {
    sys.env.set('HADOOP_USER_NAME', user);
    for (const uri of fileSystems(Configuration.load(sys, HDFS_SITE), nameservices))
      await connectHdfs(sys, { 'fs.defaultFS': uri }).write(`/serving-${sys.host.name}`, 'x', {
        overwrite: true,
      });
  });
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
