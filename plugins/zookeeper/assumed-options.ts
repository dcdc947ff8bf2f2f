/**
 * JVM options that servers need for TLS but that none of the cluster's files sets. Real servers get them from
 * elsewhere, such as a systemd unit. Simulated servers get them from a script in /etc/profile.d.
 */

import type { HostPlan, System } from '../../core/plugin/index.ts';
import { msg } from '../../core/plugin/internal.ts';
import { NETTY_FACTORY } from '../../core/plugin/zookeeper-engine.ts';
import { javaBoolean } from '../../core/stdlib/java/index.ts';

export const OPTIONS_SCRIPT = '/etc/profile.d/zookeeper-tls.sh';

export interface AssumedOption {
  /** The key of `zoo.cfg` that needs the option. */
  readonly key: string;
  readonly needs: string;
  /** What a real server does without the option. */
  readonly otherwise: string;
  readonly options: readonly string[];
}

const FACTORY: AssumedOption = {
  key: 'secureClientPort',
  needs: `serverCnxnFactory=${NETTY_FACTORY}`,
  otherwise: "exits at startup: SSL isn't supported in NIOServerCnxn",
  options: [`serverCnxnFactory=${NETTY_FACTORY}`],
};
const STORES: AssumedOption = {
  key: 'sslQuorum',
  needs: 'ssl.quorum.keyStore.location',
  otherwise: 'cannot find a leader',
  options: [
    'ssl.quorum.keyStore.location=/etc/zookeeper/quorum.jks',
    'ssl.quorum.keyStore.password=changeit',
    'ssl.quorum.trustStore.location=/etc/zookeeper/trust.jks',
    'ssl.quorum.trustStore.password=changeit',
  ],
};

export function assumedOptions({ conf }: HostPlan): readonly AssumedOption[] {
  const keys = conf['zoo.cfg']?.keys ?? {};
  const lacks = (text: string) => !Object.values(conf).some((file) => file.text.includes(text));
  const hasPort = Number(keys.secureClientPort ?? 0) > 0;
  const hasTls = javaBoolean(keys.sslQuorum?.trim());
  return [
    ...(hasPort && lacks('serverCnxnFactory') ? [FACTORY] : []),
    ...(hasTls && lacks('ssl.quorum.keyStore.location') ? [STORES] : []),
  ];
}

/** The profile script with the assumed options. Undefined if the host needs none. */
export function optionsScript(host: HostPlan): string | undefined {
  const options = assumedOptions(host).flatMap((option) => option.options);
  if (options.length === 0) return undefined;
  const lines = options.map((option) => `\n  -Dzookeeper.${option}`);
  return `# What zoo.cfg needs and no file has.\nexport JVMFLAGS="${lines.join('')}"\n`;
}

/** A real server with only the cluster's files would fail, so a run in which a server gets such an option is in doubt. */
export function noteAssumedOptions(sys: System, javaOptions: string): void {
  const used = [FACTORY, STORES].filter(({ options }) =>
    options.every((option) => javaOptions.includes(`-Dzookeeper.${option}`)),
  );
  if (used.length === 0 || !sys.disk.exists(OPTIONS_SCRIPT)) return;

  for (const { key, needs } of used)
    sys.caveat({
      notModelled: msg`[key-without-option] ${key} without ${needs}`,
      what: msg`[tls-option-assumed] the simulation sets that option in ${OPTIONS_SCRIPT}. A real server fails without it, so add it to zoo.cfg`,
      isLenient: true,
    });
}
