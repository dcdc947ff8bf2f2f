/** The build of YARN, as the web pages show it. Its checksum differs from that of Hadoop's other parts. */

import { CHECKSUM, COMPILED_AT, COMPILED_BY, REVISION, VERSION } from '../../hadoop-common/api.ts';

const text = (checksum: string): string =>
  `${VERSION} from ${REVISION} by ${COMPILED_BY} source checksum ${checksum}`;

/** @param daemon `resourceManager` or `nodeManager` */
export function buildInfo(daemon: string): object {
  return {
    [`${daemon}Version`]: VERSION,
    [`${daemon}BuildVersion`]: text('d42eb795a5eadb0febf5e44a7f87a9'),
    [`${daemon}VersionBuiltOn`]: '2023-06-18T08:31Z',
    hadoopVersion: VERSION,
    hadoopBuildVersion: text(CHECKSUM),
    hadoopVersionBuiltOn: COMPILED_AT,
  };
}
