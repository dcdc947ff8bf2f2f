/** `FileSystem.get`: the file system of a path, one instance per scheme and authority. */

import type { System } from '../../../../core/plugin/index.ts';
import { recordRefusal } from '../../../../core/plugin/internal.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import { checkHasHost } from '../../client/hdfs-uri.ts';
import { refuseViewFs } from '../../client/view-fs.ts';
import type { FileSystem } from './file-system.ts';
import type { Path } from './path.ts';

/** The other schemes for which Hadoop names a file system. */
const NOT_MODELLED = 'abfs abfss adl ftp har http https s3a swebhdfs wasb wasbs'.split(' ');

export class FileSystems {
  private readonly opened = new Map<string, FileSystem>();

  constructor(
    private readonly sys: System,
    readonly local: FileSystem,
    private readonly defaultFs: Path,
    private readonly openHdfs: (authority: string, isView: boolean) => FileSystem,
    private readonly openWebHdfs: (authority: string | undefined, path: string) => FileSystem,
    /** Whether `defaultFs` substitutes for ViewFS. */
    private readonly hasView: boolean,
  ) {}

  /** @throws UnsupportedFileSystemException */
  of(path: Path): FileSystem {
    const scheme = path.scheme ?? this.defaultFs.scheme;
    const isDefault = scheme === this.defaultFs.scheme;
    const authority = path.authority ?? (isDefault ? this.defaultFs.authority : undefined);
    if (scheme === undefined || scheme === 'file') return this.local;

    refuseViewFs(this.sys, scheme);
    if (scheme === 'webhdfs') {
      return this.cached(`webhdfs://${authority}`, () => this.openWebHdfs(authority, path.path));
    }
    if (scheme !== 'hdfs') {
      throw new JavaException(
        'org.apache.hadoop.fs.UnsupportedFileSystemException',
        NOT_MODELLED.includes(scheme)
          ? recordRefusal(this.sys, 'FileSystem', `${scheme}:`)
          : `No FileSystem for scheme "${scheme}"`,
      );
    }

    const isOfDefault = authority !== undefined && path.authority === undefined;
    checkHasHost(authority, isOfDefault ? '' : path.path);

    const isView = this.hasView && path.authority === undefined;
    const name = isView ? 'viewfs:' : authority;
    return this.cached(name, () => this.openHdfs(authority, isView));
  }

  private cached(name: string, open: () => FileSystem): FileSystem {
    const known = this.opened.get(name) ?? open();
    this.opened.set(name, known);
    return known;
  }
}
