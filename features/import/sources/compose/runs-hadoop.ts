/** Tells the Compose projects that an import simulates from those that run as real processes. */

import { ComposeProject } from '../../../compose/project.ts';
import { findNamedProject } from '../../../compose/project-files.ts';
import { ImportInput } from '../../../source-files/input.ts';
import { PluginCatalog } from '../../systems.ts';
import { startedServices } from './services.ts';

const HADOOP_IMAGE = /(?<![a-z])(hadoop|hdfs|hbase)/;
const HADOOP_FILE = /-site\.xml$/;
const ZOOKEEPER_ROLE = 'QuorumPeerMain';

/** Whether the project runs HDFS, YARN or HBase, which are simulated. ZooKeeper alone often serves another system. */
export async function runsHadoop(path: string): Promise<boolean> {
  const input = new ImportInput(path);
  const project = new ComposeProject(input, findNamedProject(input));
  const { started } = startedServices(project, await PluginCatalog.load());

  return started.some(
    ({ daemons, container: { spec } }) =>
      daemons.roles.some((role) => role !== ZOOKEEPER_ROLE) ||
      HADOOP_IMAGE.test(spec.image) ||
      (Boolean(daemons.likely?.length) && spec.mounted.some(({ name }) => HADOOP_FILE.test(name))),
  );
}
