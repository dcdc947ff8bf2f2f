/** Formats events with their causes: host, time, sentence, configuration key and location. */

import { concat, joinTexts, messageAt, msg, type Text } from '../../core/base/errors/message.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import { type Style, styled } from '../text/style.ts';
import { formatTimestamp } from '../text/units.ts';
import { displayWidth, padEnd, padStart } from '../text/width.ts';
import { describeRepeats } from './repeats.ts';

/** `chain` draws an arrow from each event to its cause; `side by side` lists independent events without arrows. */
export type CauseLayout = 'chain' | 'side by side';

export function formatCauses(
  links: readonly CauseLink[],
  layout: CauseLayout,
  style: Style,
): Text[] {
  const origin = ({ host, process }: CauseLink) => [host, process].filter(Boolean).join(' ');
  const originWidth = Math.max(...links.map((link) => displayWidth(origin(link))));
  const timeWidth = Math.max(...links.map(({ timeMs }) => displayWidth(formatTimestamp(timeMs))));

  return links.map((link, at) => {
    const isLinked = layout === 'chain' && at > 0;
    const arrow = isLinked ? '<- ' : '   ';
    const inferred =
      isLinked && link.isInferred ? styled(style.dim, msg`[link-inferred]  (inferred)`) : '';
    const time = `${padStart(formatTimestamp(link.timeMs), timeWidth)} s`;
    const originColumn = style.dim(arrow + padEnd(origin(link), originWidth));
    return concat`${originColumn}  ${style.dim(time)}  ${messageAt(link, 'sentence')}${inferred}${remarks(link, style)}`;
  });
}

function remarks(link: CauseLink, style: Style): Text {
  const { key, between = 0, place } = link;
  const repeats = describeRepeats(link);
  const parts = [
    key === undefined ? '' : style.yellow(key),
    repeats && styled(style.dim, repeats),
    between > 0 ? styled(style.dim, msg`[after-more] (${between} not shown)`) : '',
    place ? style.dim(`${place.file}:${place.line}`) : '',
  ];
  return joinTexts(parts.map((part) => (part === '' ? '' : concat`   ${part}`)));
}
