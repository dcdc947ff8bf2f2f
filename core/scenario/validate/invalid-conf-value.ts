/** Locates the invalid configuration value when a plugin function throws. */

import { mapValues } from '../../base/util/records.ts';
import type { AdvicePlace } from '../../plugin/declarations/advice.ts';
import type { ConfPlan, HostPlan } from '../../plugin/declarations/define.ts';

type Host = Omit<HostPlan, 'roles'>;

export class InvalidConfValue extends Error {
  constructor(
    readonly at: AdvicePlace,
    { message }: Error,
  ) {
    super(message);
  }
}

/** Runs `call(hosts)`. @throws {@link InvalidConfValue} if `call` throws, blaming the last configuration key it read */
export function locateConfErrors<H extends Host, T>(
  hosts: readonly H[],
  call: (hosts: readonly H[]) => T,
): T {
  try {
    return call(hosts);
  } catch (error) {
    const at = lastRead(hosts, call);
    throw at && error instanceof Error ? new InvalidConfValue(at, error) : error;
  }
}

/** Repeats the call, and returns the location of the last configuration value that it read before throwing. */
function lastRead<H extends Host>(
  hosts: readonly H[],
  call: (hosts: readonly H[]) => unknown,
): AdvicePlace | undefined {
  let last: AdvicePlace | undefined;
  const monitor = (host: string, file: ConfPlan): ConfPlan => {
    const get = (keys: ConfPlan['keys'], key: string) => {
      if (Object.hasOwn(keys, key)) last = { host, file: file.name, key };
      return keys[key];
    };
    return { ...file, keys: new Proxy(file.keys, { get }) };
  };

  const monitored = hosts.map((host) => {
    return { ...host, conf: mapValues(host.conf, (file) => monitor(host.name, file)) };
  });

  try {
    call(monitored);
  } catch {
    return last;
  }
  return undefined;
}
