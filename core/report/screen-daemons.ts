/** The part of the failure screen that lists the daemons that do not work. */

import { compact, groupBy, uniqueBy } from '../base/util/lists.ts';
import { isDown } from '../diagnosis/broken-daemons.ts';
import type { BrokenDaemon, Failure } from '../scenario/result.ts';
import { sanitizeLine } from './clean.ts';
import { formatHosts } from './roles.ts';
import { clip, heightOf, type Part } from './screen.ts';
import type { Style } from './style.ts';
import { pluralize } from './units.ts';

const MAX_HOSTS = 4;

/** Like daemons share a line. Those that are healthy, or that nobody has started, are a count. */
export function brokenPart({ daemons, causes }: Failure, style: Style): Part {
  const { broken = [], healthy = 0, unstarted = 0 } = daemons ?? {};
  const isInChain = ({ host, role }: BrokenDaemon) =>
    causes.some((link) => link.host === host && link.process === role);
  const weight = (group: readonly BrokenDaemon[]) =>
    4 * Number(group.some(({ error }) => error)) +
    2 * Number(group.some(isDown)) +
    Number(group.some(isInChain));
  const groups = groupBy(broken, ({ role, state }) => (isOff(state) ? state : `${role} ${state}`));
  groups.sort((a, b) => weight(b) - weight(a));
  const lines = (height: number) => {
    const shown: string[] = [];
    let more = broken.length;
    for (const group of groups) {
      const room = height - heightOf(shown) - (more > group.length && shown.length > 0 ? 1 : 0);
      if (room <= 0) break;
      shown.push(clip(describeBroken(group), Math.min(room, shown.length === 0 ? 4 : 2)));
      more -= group.length;
    }
    const counts = heightOf(shown) < height && countDaemons(more, healthy, unstarted);
    return [...shown, ...compact([counts]).map(style.dim)];
  };
  const hasError = broken.some(({ error }) => error);
  return {
    label: broken.length > 0 ? 'broken' : 'daemons',
    lines,
    minHeight: hasError ? 2 : 0,
    usualHeight: hasError ? 4 : 2,
    maxHeight: 7,
  };
}

function isOff(state: string): boolean {
  return state === 'powered off';
}

function describeBroken(group: readonly BrokenDaemon[]): string {
  const { role, state } = group[0]!;
  const hosts = uniqueBy(group, ({ host }) => host).map(({ host }) => host);
  const where = formatHosts(hosts, MAX_HOSTS);
  if (isOff(state)) return `${where} ${hosts.length > 1 ? 'are' : 'is'} powered off`;
  const failed = group.find(({ error }) => error);
  const isShared = group.every(({ error }) => error === failed?.error);
  const error = failed ? `${isShared ? '' : `; on ${failed.host}`}: ${failed.error}` : '';
  const subject = hosts.length > 1 ? `${role}s on ${where} are` : `${role} on ${where} is`;
  return sanitizeLine(`${subject} ${state}${error}`);
}

/** Such as `2 more daemons are broken, 9 are running`. */
function countDaemons(moreBroken: number, healthy: number, unstarted: number): string {
  const counts = [
    [moreBroken, 'more daemon', 'broken'],
    [healthy, 'daemon', 'running'],
    [unstarted, 'daemon', 'not started'],
  ] as const;
  return counts
    .filter(([count]) => count > 0)
    .map(([count, noun, state], at) => {
      const subject = at === 0 ? pluralize(count, noun) : count;
      return `${subject} ${count === 1 ? 'is' : 'are'} ${state}`;
    })
    .join(', ');
}
