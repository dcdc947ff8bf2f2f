/** Formats events with their causes: host, time, sentence, configuration key and location. */

import type { CauseLink } from '../scenario/result.ts';
import type { Style } from './style.ts';
import { moment } from './units.ts';
import { padEnd, padStart, widthOf } from './width.ts';

/** `chain` draws an arrow from each event to its cause; `side by side` draws unrelated events. */
export type Drawn = 'chain' | 'side by side';

export function drawCauses(links: readonly CauseLink[], drawn: Drawn, style: Style): string[] {
  const who = ({ host, process }: CauseLink) => [host, process].filter(Boolean).join(' ');
  const width = Math.max(...links.map((link) => widthOf(who(link))));
  const digits = Math.max(...links.map(({ timeMs }) => widthOf(moment(timeMs))));
  return links.map((link, at) => {
    const arrow = drawn === 'chain' && at > 0 ? (link.isInferred ? '<~ ' : '<- ') : '   ';
    const time = `${padStart(moment(link.timeMs), digits)} s`;
    const left = style.dim(arrow + padEnd(who(link), width));
    return `${left}  ${style.dim(time)}  ${link.sentence}${remarks(link, style)}`;
  });
}

function remarks({ key, times = 1, between = 0, place }: CauseLink, style: Style): string {
  const parts = [
    key === undefined ? '' : style.yellow(key),
    times > 1 ? style.dim(`(${times} times)`) : '',
    between > 0 ? style.dim(`(after ${between} more)`) : '',
    place ? style.dim(`${place.file}:${place.line}`) : '',
  ];
  return parts.map((part) => (part === '' ? '' : `   ${part}`)).join('');
}
