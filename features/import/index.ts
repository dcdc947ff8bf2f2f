/**
 * Import turns the files of a real cluster into a cluster file. `quorate init --conf` writes the
 * result, and `quorate assess` runs it from memory. See docs/import.md for the sources.
 */

export type { ImportProblems } from '../source-files/input.ts';
export { isUrl, withoutCredentials } from '../source-files/url.ts';
export {
  BROKEN_WITHOUT_FAULT,
  combinations,
  describeAssumption,
  describeAssumptions,
  describeOpenAssumption,
  GUESS_FACTOR,
  identifyAssumptions,
  openAssumption,
  openAssumptions,
  type ServiceEvidence,
} from './assumptions.ts';
export { formatProjectFile } from './cluster-file.ts';
export { NO_CORRECTIONS } from './corrections.ts';
export {
  describeFolderDoubts,
  describeFolderRisk,
  type FolderRisk,
  listFolderRisks,
  volumeAssumptions,
} from './folder-risks.ts';
export { formatHostTable } from './host-table.ts';
export { type ImportOptions, importCluster } from './import-cluster.ts';
export type * from './imported.ts';
export { CLUSTER_FILE } from './imported.ts';
export {
  type Pod,
  podDataLossSteps,
  podReplacementFault,
  type Readiness,
  type Workload,
} from './pods.ts';
export {
  findTopology,
  OWN_RACKS,
  unrackedDaemons,
} from './racks.ts';
export { racksOfScript, type ScriptRacks } from './script-racks.ts';
export { sourceForLoader } from './source-for-loader.ts';
export { assumedNames, isStandIn, servicesOf, standInsNamedIn, standInsOf } from './stand-ins.ts';
export { isReleasedText } from './upgrade-sentences.ts';
