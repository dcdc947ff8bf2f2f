/** The distributed cache (`-files`): a job's files are copied to HDFS, and from there to each container. */

import { SystemError } from '../../../core/plugin/index.ts';
import { type Configuration, JAVA, JavaException } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { resolvePath } from '../../linux/api.ts';
import type { LocalResource } from '../../yarn-ha/api.ts';
import { hdfsUriPath } from '../io/split.ts';
import type { JobTool } from '../jobs/job-type.ts';
import { mapredKeys } from '../keys.ts';

const FILES_KEY = 'tmpfiles';
const UPLOADED_KEY = 'mapreduce.job.cache.files';

/** The folder in HDFS that has a subfolder for each running job of the user. */
export function stagingFolder(conf: Configuration, user: string): string {
  return `${conf.read(mapredKeys['yarn.app.mapreduce.am.staging-dir'])}/${user}/.staging`;
}

/** Copies the job's local files to its staging directory. @throws JavaException FileNotFoundException */
export async function uploadFiles({ sys, conf, fs }: JobTool, folder: string): Promise<void> {
  const uploaded: string[] = [];
  for (const file of namesIn(conf, FILES_KEY)) {
    const [path = '', name = path.slice(path.lastIndexOf('/') + 1)] = file.split('#');
    if (path.startsWith('hdfs:')) {
      uploaded.push(`${path}#${name}`);
      continue;
    }
    const target = `${folder}/files/${name}`;
    const copy = await fs.create(target, { overwrite: true });
    await copy.write(contentOf(sys, path));
    await copy.close();
    uploaded.push(`${fs.qualify(target)}#${name}`);
  }
  if (uploaded.length > 0) conf.set(UPLOADED_KEY, uploaded.join(','));
}

function contentOf(sys: JobTool['sys'], path: string): Uint8Array {
  try {
    return sys.disk.read(resolvePath(sys.cwd, path.replace(/^file:(\/\/)?/, '')));
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    throw new JavaException(JAVA.fileNotFound, `File ${path} does not exist.`);
  }
}

/** The files that {@link uploadFiles} has uploaded, as resources of a container. */
export function cachedFiles(
  fs: DistributedFileSystem,
  conf: Configuration,
): Promise<LocalResource[]> {
  return Promise.all(
    namesIn(conf, UPLOADED_KEY).map(async (uri) => {
      const [url = '', name = ''] = uri.split('#');
      const { length: size = 0, modificationTime: timestamp = 0 } =
        (await fs.status(hdfsUriPath(url))) ?? {};
      return { name, url, size, timestamp };
    }),
  );
}

function namesIn(conf: Configuration, key: string): readonly string[] {
  return (conf.get(key) ?? '').split(',').filter((name) => name !== '');
}
