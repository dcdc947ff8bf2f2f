/** `NMStateStoreService`: stores the containers of a NodeManager, for its recovery after a restart. */

import { ERRNO_TEXT, type System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import {
  type HadoopProcess,
  ioException,
  JavaException,
  tryMakeFolder,
} from '../../hadoop-common/api.ts';
import { hasPermission } from '../../linux/api.ts';
import { yarnKeys } from '../keys/index.ts';
import { yarnRuntimeException } from '../protocols/exceptions.ts';
import type { LaunchContext } from '../records/application.ts';
import type { Container } from '../records/container.ts';

const LOGGER = 'recovery.NMLeveldbStateStoreService';
const DB_EXCEPTION = 'org.fusesource.leveldbjni.internal.NativeDB$DBException';
/** LevelDB's `CURRENT` names the manifest. Ours has only the length of the real one. */
const MANIFEST = 'MANIFEST-000002';
const MANIFEST_BYTES = 50;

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

  /** Undefined if `yarn.nodemanager.recovery.enabled` is off. @throws JavaException if the store is damaged or inaccessible */
  static async of(process: HadoopProcess): Promise<NMStateStore | undefined> {
    const { conf, log, sys } = process;
    if (!conf.read(yarnKeys['yarn.nodemanager.recovery.enabled'])) return undefined;

    const root = conf.read(yarnKeys['yarn.nodemanager.recovery.dir']);
    const folder = `${root}/yarn-nm-state`;
    for (const path of [root, folder]) makePrivateFolder(sys, path, root);
    log.info(LOGGER, `Using state database at ${folder} for recovery`);

    const refusal = whyNotLocked(sys, root, folder);
    if (refusal) throw new JavaException(DB_EXCEPTION, `IO error: ${folder}/LOCK: ${refusal}`);

    if (!sys.disk.exists(`${folder}/CURRENT`)) {
      log.info(LOGGER, `Creating state database at ${folder}`);
      await createDatabase(sys, folder);
    }

    const damage = damageOf(sys, folder);
    if (damage) throw new JavaException(DB_EXCEPTION, damage);
    return new NMStateStore(process, folder);
  }

  load(): readonly StoredContainer[] {
    const { disk } = this.process.sys;
    const files = disk.list(this.folder).filter((file) => file.endsWith('.json'));
    const texts = files.map((file) => disk.readText(`${this.folder}/${file}`));
    return texts.flatMap((text) => {
      try {
        return JSON.parse(text);
      } catch {
        // LevelDB, too, drops an incomplete record of its log.
        return [];
      }
    });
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
      this.process.sys.caveat({
        notModelled: msg`[unstored-container] the failure of a container that cannot be stored`,
        what: msg`[unstored-container-starts] it starts here, whereas the real NodeManager refuses it`,
        isLenient: true,
      });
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

/** A folder that cannot be created is no error yet. @throws JavaException if a file is in its place */
function makePrivateFolder(sys: System, path: string, root: string): void {
  if (!sys.disk.exists(path)) {
    if (tryMakeFolder(sys, path)) sys.disk.chmod(path, 0o700);
  } else if (sys.disk.stat(path).kind !== 'directory') {
    const cause = `org.apache.hadoop.fs.FileAlreadyExistsException: Destination exists and is not a directory: ${path}`;
    throw yarnRuntimeException(
      `Unable to initialize recovery directory at ${root}\nCaused by: ${cause}`,
    );
  }
}

/** LevelDB opens its file `LOCK` for writing before all else. Returns why it cannot, if it cannot. */
function whyNotLocked(sys: System, root: string, folder: string): string | undefined {
  if (sys.disk.exists(root) && !hasPermission(sys, root, 'search')) return ERRNO_TEXT.EACCES;
  if (!sys.disk.exists(folder)) return ERRNO_TEXT.ENOENT;
  return hasPermission(sys, folder, 'write') ? undefined : ERRNO_TEXT.EACCES;
}

async function createDatabase({ disk }: System, folder: string): Promise<void> {
  const files = { [MANIFEST]: new Uint8Array(MANIFEST_BYTES), '000002.dbtmp': `${MANIFEST}\n` };
  for (const [name, content] of Object.entries(files)) {
    disk.write(`${folder}/${name}`, content);
    await disk.fsync(`${folder}/${name}`);
  }
  await disk.rename(`${folder}/000002.dbtmp`, `${folder}/CURRENT`);
}

/** Returns the status with which LevelDB refuses to open the folder, if it does. */
function damageOf({ disk }: System, folder: string): string | undefined {
  const current = disk.readText(`${folder}/CURRENT`);
  if (!current.endsWith('\n')) return 'Corruption: CURRENT file does not end with newline';
  const manifest = `${folder}/${current.slice(0, -1)}`;
  if (!disk.exists(manifest)) return `IO error: ${manifest}: No such file or directory`;
  const { size } = disk.stat(manifest);
  if (size === 0) return 'Corruption: no meta-nextfile entry in descriptor';
  return size < MANIFEST_BYTES ? 'Corruption: bad record length' : undefined;
}
