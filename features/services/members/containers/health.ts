/** Combines what an image and its Compose service say about a container's health. */

import { isSameJson } from '../../../../core/base/util/records.ts';
import {
  HEALTHCHECK_DEFAULTS,
  type HealthcheckPlan,
  type Port,
  type ServiceSettings,
} from '../../../../core/plugin/declarations/containers.ts';
import type { ImageConfig } from '../../../machine/images/manifest.ts';
import type { Health } from '../../../machine/keeper/protocol.ts';

/** How long to wait for one of the image's ports, if the container runs the image's server, and if it may not. */
const GIVE_UP_MS = { server: 60_000, other: 10_000 };
const NS_PER_MS = 1_000_000;

export function healthOf(
  config: ImageConfig,
  service: ServiceSettings | undefined,
  argv: readonly string[],
): Health {
  const check = healthcheckOf(config, service);
  if (service?.ports) return { check, ports: service.ports, giveUpMs: undefined };

  const ports = Object.keys(config.ExposedPorts ?? {}).map(
    (port) => (port.includes('/') ? port : `${port}/tcp`) as Port,
  );
  return {
    check,
    ports,
    giveUpMs: runsServer(config, argv) ? GIVE_UP_MS.server : GIVE_UP_MS.other,
  };
}

/** The words after a `CMD-SHELL` line become its `$0`, `$1` and so on. */
export function healthcheckOf(
  config: ImageConfig,
  service: ServiceSettings | undefined,
): Health['check'] {
  const { test: [form, ...words] = [], ...times } = {
    ...HEALTHCHECK_DEFAULTS,
    ...imageHealthcheck(config),
    ...service?.healthcheck,
  };
  if (words.length === 0) return undefined;

  const shell = config.Shell?.length ? config.Shell : ['/bin/sh', '-c'];
  return { ...times, args: form === 'CMD-SHELL' ? [...shell, ...words] : words };
}

function imageHealthcheck({ Healthcheck }: ImageConfig): Partial<HealthcheckPlan> {
  const { Test, Interval, Timeout, StartPeriod, StartInterval, Retries } = Healthcheck ?? {};
  return {
    ...(Test && { test: Test }),
    ...(Interval && { intervalMs: Interval / NS_PER_MS }),
    ...(Timeout && { timeoutMs: Timeout / NS_PER_MS }),
    ...(StartPeriod && { startPeriodMs: StartPeriod / NS_PER_MS }),
    ...(StartInterval && { startIntervalMs: StartInterval / NS_PER_MS }),
    ...(Retries && { retries: Retries }),
  };
}

/** Whether this is the image's own command, or its entrypoint with options. It decides only how long to wait. */
function runsServer({ Entrypoint, Cmd }: ImageConfig, argv: readonly string[]): boolean {
  const beginsWith = (words: readonly string[]) => isSameJson(argv.slice(0, words.length), words);
  const entrypoint = Entrypoint ?? [];
  const hasOptions = argv[entrypoint.length]?.startsWith('-') ?? false;
  return beginsWith([...entrypoint, ...(Cmd ?? [])]) || (beginsWith(entrypoint) && hasOptions);
}
