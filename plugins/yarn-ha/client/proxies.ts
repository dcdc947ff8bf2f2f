/** Proxies of the active ResourceManager, by protocol. */

import { msg } from '../../../core/plugin/internal.ts';
import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { addressOf, type HAContext, JAVA, type Remote } from '../../hadoop-common/api.ts';
import {
  APPLICATION_CLIENT_PROTOCOL,
  type ApplicationClientProtocol,
} from '../protocols/application-client-protocol.ts';
import {
  APPLICATION_MASTER_PROTOCOL,
  type ApplicationMasterProtocol,
} from '../protocols/application-master-protocol.ts';
import {
  ADMINISTRATION_PROTOCOL,
  type ResourceManagerAdministrationProtocol,
} from '../protocols/resource-manager-administration-protocol.ts';
import { RESOURCE_TRACKER, type ResourceTracker } from '../protocols/resource-tracker.ts';
import { type AddressKey, addressOfRM, resourceManagerIds } from './rm-addresses.ts';
import { rmProxy } from './rm-proxy.ts';

export function clientProxy(process: HAContext): Remote<ApplicationClientProtocol> {
  return rmProxy(process, APPLICATION_CLIENT_PROTOCOL, 'yarn.resourcemanager.address');
}

/** @throws JavaException if the name of any ResourceManager does not resolve */
export function masterProxy(process: HAContext): Remote<ApplicationMasterProtocol> {
  const key = 'yarn.resourcemanager.scheduler.address';
  const unknown = unknownTokenHost(process, key);
  if (unknown !== undefined) throw illegalArgument(`${JAVA.unknownHost}: ${unknown}`);

  // The real master repeats the lookups when it first tries each of the other ResourceManagers.
  let untriedCount = resourceManagerIds(process.conf).length - 1;
  return rmProxy(process, APPLICATION_MASTER_PROTOCOL, key, () => {
    if (untriedCount-- <= 0 || unknownTokenHost(process, key) === undefined) return;
    process.sys.caveat({
      notModelled: msg`[master-failover-lookups] the lookups at an ApplicationMaster's failover`,
      what: msg`[master-needs-all-names] the real one cannot fail over while the name of a ResourceManager does not resolve`,
      isLenient: true,
    });
  });
}

/** A master's token lists the IP address of every ResourceManager, including standbys, even without Kerberos. */
function unknownTokenHost({ sys, conf }: HAContext, key: AddressKey): string | undefined {
  const hosts = resourceManagerIds(conf).map((id) => addressOfRM(conf, key, id).host);
  const unknown = hosts.find((host) => addressOf(sys, host) === undefined);
  if (unknown === undefined) return undefined;
  const usesNames =
    conf.get('hadoop.security.token.service.use_ip')?.trim().toLowerCase() === 'false';
  return usesNames ? undefined : unknown;
}

export function trackerProxy(process: HAContext, failingOver: () => void): Remote<ResourceTracker> {
  const key = 'yarn.resourcemanager.resource-tracker.address';
  return rmProxy(process, RESOURCE_TRACKER, key, failingOver);
}

export function adminProxy(process: HAContext): Remote<ResourceManagerAdministrationProtocol> {
  return rmProxy(process, ADMINISTRATION_PROTOCOL, 'yarn.resourcemanager.admin.address');
}
