/** The part of the failure screen that lists the daemons that do not work. */

import { compact, groupBy, uniqueBy } from '../../base/util/lists.ts';
import { isDown } from '../../diagnosis/broken-daemons.ts';
import type { BrokenDaemon, Failure } from '../../scenario/result.ts';
import { formatHosts } from '../summary/roles.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { pluralize } from '../text/units.ts';
import { describeCondition, describeEndingBySteps, hasUnplannedReason } from './daemon-reason.ts';
import { markedPlace } from './interrupted-steps.ts';
import { clip, heightOf, type Part } from './screen.ts';

const MAX_HOSTS = 4;

/** Like daemons share a line. Those that are healthy, or that nobody has started, are a count. */
export function brokenPart(failure: Failure, style: Style): Part {
  const { daemons, causes } = failure;
  const { file } = markedPlace(failure).at;
  const { broken = [], healthy = 0, unstarted = 0 } = daemons ?? {};
  const isInChain = ({ host, role }: BrokenDaemon) =>
    causes.some((link) => link.host === host && link.process === role);
  const weight = (group: readonly BrokenDaemon[]) =>
    4 * Number(group.some(hasUnplannedReason)) +
    2 * Number(group.some(isDown)) +
    Number(group.some(isInChain));
  const groups = groupBy(broken, ({ role, state }) => (isOff(state) ? state : `${role} ${state}`));
  groups.sort((a, b) => weight(b) - weight(a));
  const lines = (height: number) => {
    if (height > 0 && healthy > 0 && broken.length + unstarted === 0)
      return [style.dim(healthy > 1 ? `all ${healthy} running` : '1 running')];
    const shown: string[] = [];
    let more = broken.length;
    for (const group of groups) {
      const room = height - heightOf(shown) - (more > group.length && shown.length > 0 ? 1 : 0);
      if (room <= 0) break;
      shown.push(
        clip(describeBroken(group, isInChain, file), Math.min(room, shown.length === 0 ? 4 : 2)),
      );
      more -= group.length;
    }
    const counts =
      heightOf(shown) < height && countDaemons(more, healthy, unstarted, shown.length > 0);
    return [...shown, ...compact([counts]).map(style.dim)];
  };
  const hasReason = broken.some(hasUnplannedReason);
  return {
    label: broken.length > 0 ? 'broken' : 'daemons',
    lines,
    minHeight: hasReason ? 2 : 0,
    usualHeight: hasReason ? 4 : 2,
    maxHeight: 7,
  };
}

function isOff(state: string): boolean {
  return state === 'powered off';
}

function describeBroken(
  group: readonly BrokenDaemon[],
  isInChain: (daemon: BrokenDaemon) => boolean,
  file: string,
): string {
  const { role, state } = group[0]!;
  const hosts = uniqueBy(group, ({ host }) => host).map(({ host }) => host);
  const where = formatHosts(hosts, MAX_HOSTS);
  if (isOff(state)) return `${where} ${hosts.length > 1 ? 'are' : 'is'} powered off`;
  const example = group.find(hasUnplannedReason) ?? group.find(isInChain) ?? group[0]!;
  const condition = describeCondition(example, file);
  const isShared = group.every((daemon) => describeCondition(daemon, file) === condition);
  const subject = `${role}${hosts.length > 1 ? 's' : ''} on ${where}`;
  if (isShared) return sanitizeLine(`${subject} ${describeCondition(example, file, hosts.length)}`);
  const bySteps = describeEndingBySteps(group, file);
  if (bySteps) return sanitizeLine(`${subject} ${bySteps}`);
  const { host, ending, error } = example;
  const detail = ending ? `the one on ${host} ${condition}` : error && `on ${host}: ${error}`;
  return sanitizeLine(compact([`${subject} are ${state}`, detail]).join('; '));
}

/** Such as `2 more daemons are broken, 9 others are running`. */
function countDaemons(
  moreBroken: number,
  healthy: number,
  unstarted: number,
  followsList: boolean,
): string {
  const counts = [
    [moreBroken, 'more daemon', 'is broken', 'are broken'],
    [healthy, followsList ? 'other daemon' : 'daemon', 'is running', 'are running'],
    [unstarted, 'daemon', 'has not been started', 'have not been started'],
  ] as const;
  return counts
    .filter(([count]) => count > 0)
    .map(([count, noun, singular, plural], at) => {
      const subject = at === 0 ? pluralize(count, noun) : pluralize(count, 'other');
      return `${subject} ${count === 1 ? singular : plural}`;
    })
    .join(', ');
}
