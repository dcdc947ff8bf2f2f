/** The network above the hosts: an arc for each link, and the messages that travel on them. */

import type { Point } from '../chart/chain.ts';
import { t, translateField } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { labelsWithRoom } from './labels.ts';
import type { BrokenLink, MessageInTransit } from './scene.ts';

interface NetworkLinksProps {
  /** The host names from left to right. Each host's card gets an equal share of `width`. */
  readonly hosts: readonly string[];
  readonly width: number;
  readonly height: number;
  readonly links: readonly BrokenLink[];
  readonly flights: readonly MessageInTransit[];
}

/** Room for a label above the highest arc. */
const TOP = 28;
const LOOP_WIDTH = 36;
/** The label of a message is above its dot on the way to the right, and below it on the way back. */
const LABEL_OFFSET = 14;

export function NetworkLinks({ hosts, width, height, links, flights }: NetworkLinksProps) {
  const names = useHostNames();

  const arcOf = (from: string, to: string) => {
    const [first, second] = [hosts.indexOf(from), hosts.indexOf(to)];
    const apart = Math.abs(first - second);
    // Longer arcs start closer to the middle of a card, so that arcs do not cross at their ends.
    const aside = apart === 0 ? -LOOP_WIDTH / 2 : (Math.sign(second - first) * 24) / apart;
    const x0 = ((first + 0.5) * width) / hosts.length + aside;
    const x1 = ((second + 0.5) * width) / hosts.length - aside;
    const rise = (height - TOP) * Math.max(0.3, apart / Math.max(2, hosts.length - 1));
    // The arc is a cubic Bézier curve, which peaks at 3/4 of the height of its control points. `at` evaluates the same
    // curve for `s` from 0 to 1, so it must change together with `path`.
    const y = height - (rise * 4) / 3;

    return {
      path: `M${x0} ${height}C${x0} ${y} ${x1} ${y} ${x1} ${height}`,
      at: (s: number) => ({
        x: x0 + (x1 - x0) * s * s * (3 - 2 * s),
        y: height - 4 * rise * s * (1 - s),
      }),
    };
  };

  const pairs = hosts.flatMap((host, at) =>
    hosts.slice(at + 1).map((second) => ({ first: host, second })),
  );
  const isHealthy = (pair: { first: string; second: string }) =>
    !links.some(({ first, second }) => first === pair.first && second === pair.second);
  const messages = flights.map((flight) => {
    const { from, to, share, isLost } = flight;
    const text = names.inText(translateField(flight, 'text'));
    const isBack = hosts.indexOf(from) > hosts.indexOf(to);
    const isGone = isLost && share >= 0.5;
    const dot = arcOf(from, to).at(reach(share, isLost));

    return {
      dot,
      look: isGone ? 'lost' : '',
      text: isGone ? `✕ ${text}` : isBack ? `‹ ${text}` : `${text} ›`,
      x: dot.x,
      y: dot.y + (isBack ? LABEL_OFFSET : -LABEL_OFFSET),
    };
  });

  const faults = links.map((link) => ({
    look: 'broken',
    text: names.inText(labelOf(link)),
    ...arcOf(link.first, link.second).at(0.5),
  }));

  return (
    <div class="wires">
      <svg width={width} height={height} aria-hidden="true">
        {pairs.filter(isHealthy).map(({ first, second }) => (
          <path key={`${first} ${second}`} d={arcOf(first, second).path} />
        ))}
        {links.map(({ first, second }) => (
          <path key={`${first} ${second}`} class="broken" d={arcOf(first, second).path} />
        ))}
        {flights.map(({ from, to, share, isLost }, at) => (
          <path
            key={at}
            class="travelled"
            d={arcOf(from, to).path}
            pathLength={1}
            stroke-dasharray={`${reach(share, isLost)} 1`}
          />
        ))}
      </svg>
      {links.map((link, at) => (
        <span
          key={`${link.first} ${link.second}`}
          class="on-arc"
          role="img"
          aria-label={names.inText(`${link.first} – ${link.second}: ${labelOf(link)}`)}
          style={positionOf(faults[at]!)}
        />
      ))}
      {messages.map(({ dot, look }, at) => (
        <span key={at} class={`on-arc message ${look}`} style={positionOf(dot)} />
      ))}
      {labelsWithRoom([...messages.toReversed(), ...faults]).map((label, at) => (
        <span key={at} class={`label ${label.look}`} style={positionOf(label)}>
          {label.text}
        </span>
      ))}
    </div>
  );
}

function positionOf({ x, y }: Point) {
  return { left: `${x}px`, top: `${y}px` };
}

/** How far along its link a message is drawn, from 0 to 1. A lost message stops halfway. */
function reach(share: number, isLost: boolean): number {
  return isLost ? Math.min(0.5, share) : share;
}

function labelOf({ first, second, isCut, onlyFrom, ports }: BrokenLink): string {
  const way = onlyFrom && (onlyFrom === first ? `${first} → ${second}` : `${first} ← ${second}`);
  const only = ports.map((port) => `:${port}`);
  return [t(isCut ? 'cut' : 'slow or lossy'), way ?? [], only].flat().join(' ');
}
