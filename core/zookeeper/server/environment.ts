/** The output of `envi` and of the admin server's `environment`, for a simulated OpenJDK 8. */

import type { System } from '../../simulator/host/system.ts';
import { JAVA_VERSION } from '../../stdlib/java/index.ts';
import { FULL_VERSION } from '../version.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';

const JAVA_HOME = '/usr/lib/jvm/java-8-openjdk-amd64/jre';
/** The heap size that zkServer.sh sets (`ZK_SERVER_HEAP`), in MiB. */
const HEAP_MB = 1000;
const TOTAL_MB = 64;
const FREE_MB = 48;

/** Keys and values, in the order of the real server. */
export function environment(sys: System): readonly (readonly [string, string])[] {
  return [
    ['zookeeper.version', FULL_VERSION],
    ['host.name', sys.host.name],
    ['java.version', JAVA_VERSION],
    ['java.vendor', 'Private Build'],
    ['java.home', JAVA_HOME],
    ['java.class.path', sys.env.get('CLASSPATH') ?? '.'],
    ['java.library.path', '/usr/java/packages/lib/amd64:/usr/lib64:/lib64:/lib:/usr/lib'],
    ['java.io.tmpdir', '/tmp'],
    ['java.compiler', '<NA>'],
    ['os.name', 'Linux'],
    ['os.arch', 'amd64'],
    ['os.version', '5.15.0'],
    ['user.name', sys.env.get('USER') ?? 'root'],
    ['user.home', sys.env.get('HOME') ?? '/root'],
    ['user.dir', sys.cwd],
    ['os.memory.free', `${FREE_MB}MB`],
    ['os.memory.max', `${HEAP_MB}MB`],
    ['os.memory.total', `${TOTAL_MB}MB`],
  ];
}

/** The commonly read JVM properties, and those that the server was started with. */
export function systemProperties(
  sys: System,
  config: QuorumConfig,
): readonly (readonly [string, string])[] {
  const builtIn = environment(sys).filter(([key]) =>
    /^(?:java|os\.(?:name|arch|version)|user)/.test(key),
  );
  const properties = new Map([...builtIn, ['file.encoding', 'UTF-8'], ...config.jvmProperties]);
  return [...properties].sort(([a], [b]) => (a < b ? -1 : 1));
}
