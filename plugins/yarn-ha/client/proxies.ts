/** Proxies of the active ResourceManager, by protocol. */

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
  checkTokenService(process, key);
  return rmProxy(process, APPLICATION_MASTER_PROTOCOL, key);
}

/** A master's token lists the IP address of every ResourceManager, including standbys, even without Kerberos. */
function checkTokenService({ sys, conf }: HAContext, key: AddressKey): void {
  const hosts = resourceManagerIds(conf).map((id) => addressOfRM(conf, key, id).host);
  const unknown = hosts.find((host) => addressOf(sys, host) === undefined);
  if (unknown === undefined) return;
  const usesNames =
    conf.get('hadoop.security.token.service.use_ip')?.trim().toLowerCase() === 'false';
  if (!usesNames) throw illegalArgument(`${JAVA.unknownHost}: ${unknown}`);
}

export function trackerProxy(process: HAContext, failingOver: () => void): Remote<ResourceTracker> {
  const key = 'yarn.resourcemanager.resource-tracker.address';
  return rmProxy(process, RESOURCE_TRACKER, key, failingOver);
}

export function adminProxy(process: HAContext): Remote<ResourceManagerAdministrationProtocol> {
  return rmProxy(process, ADMINISTRATION_PROTOCOL, 'yarn.resourcemanager.admin.address');
}
