/** What the ZooKeeper launchers in `bin/` accept. */

import type { LauncherSupport } from '../../../core/plugin/real.ts';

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
    return usesPrometheus ? '`PrometheusMetricsProvider`' : undefined;
  },
};

export const ZK_CLI: LauncherSupport = { passesOptionsOn: true };
