/** Finds the hosts that a text names, in the forms in which commands print them. */

import { msg } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import { findNamed } from '../../plugin/cluster-plan.ts';
import type { CheckWorld } from '../../plugin/declarations/define.ts';
import { SelectionError } from './selection.ts';

type Hosts = Pick<CheckWorld, 'cluster' | 'addressOf'>;

/** The port of `w1:9866`, or the port and start code of `w1,16020,1735689600000`. */
const NUMBERS_AFTER_HOST = /[:,]\d+(?![\w.-])/g;

/** `source` names the text in errors. @throws SelectionError unless each word is a host */
export function hostsInText(text: string, source: string, world: Hosts): string[] {
  const words = text.replace(NUMBERS_AFTER_HOST, '').match(/[^\s,]+/g) ?? [];
  if (words.length === 0)
    throw new SelectionError(msg`[text-names-no-host] \`${source}\` is empty, so it names no host`);
  return unique(
    words.map((word) => {
      const host = hostNamed(word, world);
      if (host !== undefined) return host;
      throw new SelectionError(
        msg`[text-has-no-host] \`${source}\` has \`${word}\`, which is no host of the cluster`,
      );
    }),
  );
}

function hostNamed(word: string, world: Hosts): string | undefined {
  const { hosts } = world.cluster;
  return (hosts.find(({ name }) => world.addressOf(name) === word) ?? findNamed(hosts, word))?.name;
}
