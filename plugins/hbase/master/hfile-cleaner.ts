/**
 * `HFileCleaner`: deletes store files in `/hbase/archive` that are old enough, unless a snapshot or
 * an `HFileLink` of a cloned table still refers to them.
 */

import { SnapshotFiles } from '../fs/snapshots.ts';
import { linkName, linkTarget } from '../fs/store-file-link.ts';
import { tableNameOf } from '../protocols/names.ts';
import type { MasterContext } from './context.ts';

/** The depth of family directories below `archive/data`: `NAMESPACE/TABLE/REGION/FAMILY`. */
const LEVELS = 4;
const LINKS = '.links-';

export class HFileCleaner {
  private needed: ReadonlySet<string> = new Set();

  constructor(private readonly master: MasterContext) {}

  /** @returns whether the archive is empty now */
  async clean(): Promise<boolean> {
    const { fs } = this.master.server;
    const data = `${fs.layout.archive}/data`;
    if (!(await fs.exists(data))) return true;
    this.needed = await this.filesOfSnapshots();
    return this.cleanFolder(data, 0);
  }

  private async filesOfSnapshots(): Promise<ReadonlySet<string>> {
    const snapshots = new SnapshotFiles(this.master.server.fs);
    const manifests = (await snapshots.names()).map((name) => snapshots.manifest(name));
    const regions = (await Promise.all(manifests)).flatMap((manifest) => manifest.regions);
    const names = regions
      .flatMap(({ families }) => families.flatMap(({ files }) => files))
      .map(({ name }) => name);
    return new Set(names.flatMap((name) => [name, linkTarget(name)?.file ?? name]));
  }

  /** @returns whether the folder is empty now */
  private async cleanFolder(path: string, level: number): Promise<boolean> {
    const { fs } = this.master.server;
    if (level === LEVELS) return this.cleanFamily(path);
    let isEmpty = true;
    for (const name of await fs.names(path)) {
      const child = `${path}/${name}`;
      if (await this.cleanFolder(child, level + 1)) await fs.delete(child);
      else isEmpty = false;
    }
    return isEmpty;
  }

  private async cleanFamily(path: string): Promise<boolean> {
    const { server } = this.master;
    const { fs, sys } = server;

    const linked = new Set<string>();
    for (const name of await fs.names(path)) {
      if (!name.startsWith(LINKS)) continue;
      const file = name.slice(LINKS.length);
      if (await this.isLinked(path, file)) linked.add(file).add(name);
      else await fs.delete(`${path}/${name}`);
    }

    const limitMs = sys.clock.wall() - server.read('hbase.master.hfilecleaner.ttl');
    const { old } = await fs.olderThan(path, limitMs);
    for (const name of old) {
      if (!linked.has(name) && !this.needed.has(name)) await fs.delete(`${path}/${name}`);
    }
    return (await fs.names(path)).length === 0;
  }

  /** `HFileLinkCleaner`: whether any cloned region still has a link to this archived file. */
  private async isLinked(path: string, file: string): Promise<boolean> {
    const { fs } = this.master.server;
    const [namespace = '', qualifier = '', region = '', family = ''] = path.split('/').slice(-4);
    const owner = { tableName: tableNameOf(namespace, qualifier), encodedName: region };
    const link = linkName(owner, file);
    for (const user of await fs.names(`${path}/${LINKS}${file}`)) {
      const dot = user.indexOf('.');
      const table = user.slice(dot + 1).replace('=', ':');
      const folder = fs.layout.familyOf(table, user.slice(0, dot), family);
      if (await fs.exists(`${folder}/${link}`)) return true;
    }
    return false;
  }
}
