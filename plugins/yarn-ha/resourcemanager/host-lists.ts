/** `NodesListManager`: the include and exclude files, which decide the hosts that may register. */

import type { HadoopProcess, HostEntry } from '../../hadoop-common/api.ts';
import {
  addressOf,
  Configuration,
  hostListFile,
  JavaException,
  readHostList,
} from '../../hadoop-common/api.ts';
import { RESOURCEMANAGER_FILES, yarnKeys } from '../keys/index.ts';

const LOGGER = 'resourcemanager.NodesListManager';
const INCLUDE = yarnKeys['yarn.resourcemanager.nodes.include-path'];
const EXCLUDE = yarnKeys['yarn.resourcemanager.nodes.exclude-path'];

export class HostLists {
  private included: ReadonlySet<string> = new Set();
  excluded: ReadonlySet<string> = new Set();
  private exclusions: readonly HostEntry[] = [];

  /** Loads both lists. If a file is unreadable at startup, both lists are disabled. @throws JavaException for broken XML */
  constructor(private readonly process: HadoopProcess) {
    try {
      this.refresh();
    } catch (error) {
      if (!(error instanceof JavaException) || error.javaClass.startsWith('java.lang.'))
        throw error;
      process.log.warn(LOGGER, 'Failed to init hostsReader, disabling', error);
    }
  }

  /** Reads `yarn-site.xml` again for the names of the files, and then the files. @throws JavaException */
  refresh(): void {
    const { log, sys } = this.process;
    const conf = Configuration.load(sys, ...RESOURCEMANAGER_FILES);

    const read = (key: typeof INCLUDE) =>
      readHostList(
        sys,
        hostListFile(key.name, () => conf.read(key)),
      ).entries;

    log.info(LOGGER, `refreshNodes excludesFile ${conf.read(EXCLUDE)}`);
    const [included, excluded] = [read(INCLUDE), read(EXCLUDE)];
    this.included = new Set(included.map(({ name }) => name));
    this.excluded = new Set(excluded.map(({ name }) => name));
    this.exclusions = excluded;
    log.info(LOGGER, `hostsReader include:{${[...this.included]}} exclude:{${[...this.excluded]}}`);
  }

  isValid(host: string): boolean {
    const names = [host, addressOf(this.process.sys, host) ?? host];
    const isIn = (hosts: ReadonlySet<string>) => names.some((name) => hosts.has(name));
    return (this.included.size === 0 || isIn(this.included)) && !isIn(this.excluded);
  }

  /** A host's own time limit in the XML list. It counts only under the name that the node has registered with. */
  timeoutSecondsOf(host: string): number | undefined {
    return this.exclusions.findLast(({ name }) => name === host)?.timeoutSeconds;
  }
}
