/** What the main thread of `serve` needs for a cluster with real members. */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { OUTSIDE_HOST } from '../../../core/scenario/real-members.ts';
import { isDistinctive } from '../../../report/redaction/find-secrets.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { MembersChannel } from '../../live/control/live-members.ts';
import type { PortRequest } from '../../machine/network/published-port.ts';
import type { CustomRunner } from '../../run/custom-runner.ts';
import { findInputs } from '../inputs/inputs.ts';
import { commandsRunner } from '../runner.ts';
import { outsideSecrets, withoutSecrets } from '../secrets/output-secrets.ts';
import { planPublishedPorts } from './port-requests.ts';

export interface ServedMembers {
  readonly runner: CustomRunner;
  readonly channel: MembersChannel;
  /** Masks what the members have printed. */
  withoutSecrets<T>(data: T): T;
  /** For saved steps. There, a plain word such as `orders` is more likely a name than the private value that it equals. */
  readonly maskOfSteps: SecretMask;
}

interface MemberOptions {
  /** The secrets in the user's files. */
  readonly mask: SecretMask;
  readonly forwarded: readonly PortRequest[];
  readonly keepLogs: string | undefined;
}

/** @throws QuorateError serve/too-many-ports, serve/cannot-publish */
export function planServedMembers(
  scenario: ScenarioModel,
  { mask, forwarded, keepLogs }: MemberOptions,
): ServedMembers {
  const { cluster } = scenario;
  const hasOutside = cluster.hosts.some(({ name }) => name === OUTSIDE_HOST);
  const ports = hasOutside ? planPublishedPorts(cluster, forwarded) : [];

  const inputs = findInputs(scenario);
  const secrets = new SecretMask(mask, outsideSecrets(scenario, inputs));
  const channel = new MembersChannel();
  return {
    runner: commandsRunner(mask, { keepLogs, live: { channel: channel.name, ports } }),
    channel,
    withoutSecrets: (data) => withoutSecrets(data, secrets),
    maskOfSteps: outsideSecrets(scenario, inputs, isDistinctive),
  };
}
