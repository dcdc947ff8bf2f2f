/** An edit of a configuration file, as patches and reports describe it. */

/** A new value for a key, on all hosts. */
export interface ConfEdit {
  /** The configuration file's name, such as `hdfs-site.xml`. */
  readonly file: string;
  readonly key: string;
  readonly value: string;
}
