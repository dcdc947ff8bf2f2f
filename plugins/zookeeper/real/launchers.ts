/** What the ZooKeeper launchers in `bin/` accept. */

import type { LauncherCall, LauncherSupport } from '../../../core/plugin/real.ts';
import { javaBoolean } from '../../../core/stdlib/java/index.ts';
import { isKeyStore } from '../platform.ts';

export const ZK_SERVER: LauncherSupport = {
  options: ['--config'],
  subcommands: ['start', 'start-foreground', 'stop', 'status', 'restart', 'version'],
  lacks(call) {
    // Any further argument names another configuration.
    if (!['start', 'start-foreground', 'restart'].includes(call.args.join(' '))) return undefined;
    const keys = call.conf('zoo.cfg')?.keys ?? {};
    if (keys['metricsProvider.className']?.endsWith('.PrometheusMetricsProvider'))
      return '`PrometheusMetricsProvider`';
    if (!javaBoolean(keys.sslQuorum?.trim())) return undefined;
    const stores = ['key', 'trust'].flatMap(
      (kind) => keys[`ssl.quorum.${kind}Store.location`] ?? [],
    );
    return generatedStore(stores, call);
  },
};

export const ZK_CLI: LauncherSupport = {
  passesOptionsOn: true,
  lacks(call) {
    if (call.args[0] === '--config') return undefined;
    const flags = (call.conf('java.env')?.text ?? '').replace(/#.*/g, '');
    if (!flags.includes('client.secure=true')) return undefined;
    return generatedStore(flags.match(/(?<=Store\.location=)[^\s"']+/g) ?? [], call);
  },
};

/** A real JVM cannot read the keystores that Quorate puts on a simulated host. */
function generatedStore(paths: readonly string[], { read }: LauncherCall): string | undefined {
  const path = paths.find((one) => isKeyStore(read(one) ?? ''));
  return path && `TLS with the generated keystore ${path}`;
}
