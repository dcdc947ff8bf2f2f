/** The API of `yarn-ha` for other plugins: its clients, records and keys. */

export type { InternalLaunch } from './client/launch-context.ts';
export { MasterClient } from './client/master-client.ts';
export { addressOfRM, resourceManagerIds } from './client/rm-addresses.ts';
export { hasEnded, type InternalApplication, YarnClient } from './client/yarn-client.ts';
export { logResourceTypesLookup, printRow } from './commands/cli/tool.ts';
export { MASTER_JAR } from './job-needs.ts';
export { YARN_SITE, yarnKeys } from './keys/index.ts';
export { mapOutputFiles, SHUFFLE_PORT } from './nodemanager/shuffle-handler.ts';
export { parseMaxHeapMb } from './nodemanager/virtual-memory.ts';
export { YARN_EXCEPTIONS } from './protocols/exceptions.ts';
export type { ApplicationReport, FinalStatus, LocalResource } from './records/application.ts';
export { type Container, EXIT } from './records/container.ts';
export {
  applicationIdText,
  attemptIdText,
  parseApplicationId,
  parseContainerId,
} from './records/ids.ts';
export { type Resource, resourceText } from './records/resource.ts';
export { FRAME_OPTIONS_HEADER, notFound, restResponse } from './web/responses.ts';
export { tablesPage, toStartPage } from './web/tables-page.ts';
