/** Proxies of the active ResourceManager, by protocol. */

import type { HAContext, Remote } from '../../hadoop-common/api.ts';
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
import { rmProxy } from './rm-proxy.ts';

export function clientProxy(process: HAContext): Remote<ApplicationClientProtocol> {
  return rmProxy(process, APPLICATION_CLIENT_PROTOCOL, 'yarn.resourcemanager.address');
}

export function masterProxy(process: HAContext): Remote<ApplicationMasterProtocol> {
  return rmProxy(process, APPLICATION_MASTER_PROTOCOL, 'yarn.resourcemanager.scheduler.address');
}

export function trackerProxy(process: HAContext, failingOver: () => void): Remote<ResourceTracker> {
  const key = 'yarn.resourcemanager.resource-tracker.address';
  return rmProxy(process, RESOURCE_TRACKER, key, failingOver);
}

export function adminProxy(process: HAContext): Remote<ResourceManagerAdministrationProtocol> {
  return rmProxy(process, ADMINISTRATION_PROTOCOL, 'yarn.resourcemanager.admin.address');
}
