/** What the ZooKeeper launchers in `bin/` accept. */

import type { LauncherSupport } from '../../../core/plugin/real.ts';

const JAAS_OPTION = /^[^#\n]*java\.security\.auth\.login\.config=([^\s"']+)/m;
const KERBEROS_SERVER = /Server\s*\{[^}]*Krb5LoginModule/;

export const ZK_SERVER: LauncherSupport = {
  options: ['--config'],
  subcommands: ['start', 'start-foreground', 'stop', 'status', 'restart', 'version'],
  lacks(call) {
    // Any further argument names another configuration.
    if (!['start', 'start-foreground', 'restart'].includes(call.args.join(' '))) return undefined;
    const keys = call.conf('zoo.cfg')?.keys ?? {};
    const usesPrometheus = keys['metricsProvider.className']?.endsWith(
      '.PrometheusMetricsProvider',
    );
    if (usesPrometheus) return '`PrometheusMetricsProvider`';

    const jaasFile = JAAS_OPTION.exec(call.conf('java.env')?.text ?? '')?.[1];
    const usesKerberos = jaasFile && KERBEROS_SERVER.test(call.read(jaasFile) ?? '');
    return usesKerberos ? 'a login with Kerberos' : undefined;
  },
};

export const ZK_CLI: LauncherSupport = { passesOptionsOn: true };
