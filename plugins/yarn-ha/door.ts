/** The API of `yarn-ha` for other plugins: its clients, records and keys. */

export { findApplication, killApplication, submitApplication } from './client/applications.ts';
export { nodeProxy } from './client/node-proxy.ts';
export { addressOfRM, resourceManagerIds } from './client/rm-addresses.ts';
export { clientProxy, masterProxy } from './client/yarn-client.ts';
export { FAILED, lookForResourceTypes, printRow } from './commands/cli/tool.ts';
export { YARN_SITE, yarnKeys } from './keys/index.ts';
export { mapOutputFiles, SHUFFLE_PORT } from './nodemanager/shuffle-handler.ts';
export { heapMbIn } from './nodemanager/virtual-memory.ts';
export type { ApplicationClientProtocol } from './protocols/application-client-protocol.ts';
export type {
  ApplicationMasterProtocol,
  ResourceRequest,
} from './protocols/application-master-protocol.ts';
export type { ContainerManagementProtocol } from './protocols/container-management-protocol.ts';
export { YARN } from './protocols/exceptions.ts';
export type {
  ApplicationReport,
  FinalStatus,
  LaunchContext,
  LocalResource,
  Submission,
} from './records/application.ts';
export { type Container, type ContainerStatus, EXIT } from './records/container.ts';
export {
  applicationIdText,
  attemptIdText,
  parseApplicationId,
  parseContainerId,
} from './records/ids.ts';
export { difference, NOTHING, type Resource, resourceText } from './records/resource.ts';
export { answer, FRAMES, notFound, plainText } from './web/responses.ts';
export { tablesPage, toStartPage } from './web/tables-page.ts';
