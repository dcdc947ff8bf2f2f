/** `NMStateStoreService`: stores the containers of a NodeManager, for its recovery after a restart. */

import { type HadoopProcess, ioException } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';
import type { LaunchContext } from '../records/application.ts';
import type { Container } from '../records/container.ts';

const LOGGER = 'recovery.NMLeveldbStateStoreService';

export interface StoredContainer {
  readonly container: Container;
  readonly launch: LaunchContext;
  readonly user: string;
  readonly createdAt: number;
  /** The pid of its {@link containerExecutor}. */
  readonly pid: number;
}

export class NMStateStore {
  /** The error of a failed write. Once set, the node stays unhealthy until the NodeManager restarts. */
  failure: string | undefined;

  private constructor(
    private readonly process: HadoopProcess,
    readonly folder: string,
  ) {}

  /** Undefined if `yarn.nodemanager.recovery.enabled` is off. */
  static of(process: HadoopProcess): NMStateStore | undefined {
    const { conf, log, sys } = process;
    if (!conf.read(yarnKeys['yarn.nodemanager.recovery.enabled'])) return undefined;
    const folder = `${conf.read(yarnKeys['yarn.nodemanager.recovery.dir'])}/yarn-nm-state`;
    log.info(LOGGER, `Using state database at ${folder} for recovery`);
    if (!sys.disk.exists(folder)) {
      log.info(LOGGER, `Creating state database at ${folder}`);
      sys.disk.mkdir(folder, { parents: true });
    }
    return new NMStateStore(process, folder);
  }

  load(): readonly StoredContainer[] {
    const { disk } = this.process.sys;
    const files = disk.list(this.folder).filter((file) => file.endsWith('.json'));
    const texts = files.map((file) => disk.readText(`${this.folder}/${file}`));
    // Skips empty files, which failed writes leave behind.
    return texts.filter((text) => text !== '').map((text) => JSON.parse(text));
  }

  async store(stored: StoredContainer): Promise<void> {
    const { disk } = this.process.sys;
    const file = this.fileOf(stored.container.containerId);
    try {
      disk.write(file, JSON.stringify(stored));
      await disk.fsync(file);
    } catch (error) {
      const why = ioException(error);
      this.process.log.error(LOGGER, 'Statestore exception: ', why);
      this.failure ??= why.message;
    }
  }

  remove(containerId: string): void {
    const { disk } = this.process.sys;
    for (const file of [this.fileOf(containerId), this.exitCodeFile(containerId)]) {
      if (disk.exists(file)) disk.remove(file);
    }
  }

  /** The path of the file that gets a container's exit code, even if no NodeManager is running at its exit. */
  exitCodeFile(containerId: string): string {
    return `${this.folder}/${containerId}.pid.exitcode`;
  }

  private fileOf(containerId: string): string {
    return `${this.folder}/${containerId}.json`;
  }
}
