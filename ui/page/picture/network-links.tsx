/** The network above the hosts: an arc for each link, and the messages that travel on them. */

import type { ShortHostNames } from '../../../core/base/util/host-names.ts';
import type { Point } from '../chart/chain.ts';
import { t, translateField } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import type { Label } from './labels.ts';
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

type Layout = Pick<NetworkLinksProps, 'hosts' | 'width' | 'height'>;
type HostPair = Pick<BrokenLink, 'first' | 'second'>;

interface Arc {
  readonly path: string;
  /** `share` runs from 0 at the start to 1 at the end. */
  at(share: number): Point;
}

interface MessageLabel extends Label {
  readonly dot: Point;
  readonly look: string;
}

/** Room for a label above the highest arc. */
const TOP_MARGIN = 28;
const LOOP_WIDTH = 36;
/** The label of a message is above its dot on the way to the right, and below it on the way back. */
const LABEL_OFFSET = 14;

export function NetworkLinks(props: NetworkLinksProps) {
  const { links, flights } = props;
  const names = useHostNames();

  const messages = flights.map((flight) => placeMessage(flight, props, names));
  const faults = links.map((link) => ({
    look: 'broken',
    text: names.inText(labelOf(link)),
    ...arcBetween(link.first, link.second, props).at(0.5),
  }));

  return (
    <div class="wires">
      <Arcs {...props} />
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

function Arcs({ links, flights, ...layout }: NetworkLinksProps) {
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {healthyPairs(layout.hosts, links).map(({ first, second }) => (
        <path key={`${first} ${second}`} d={arcBetween(first, second, layout).path} />
      ))}
      {links.map(({ first, second }) => (
        <path
          key={`${first} ${second}`}
          class="broken"
          d={arcBetween(first, second, layout).path}
        />
      ))}
      {flights.map(({ from, to, share, isLost }, at) => (
        <path
          key={at}
          class="travelled"
          d={arcBetween(from, to, layout).path}
          pathLength={1}
          stroke-dasharray={`${drawnShare(share, isLost)} 1`}
        />
      ))}
    </svg>
  );
}

function healthyPairs(hosts: readonly string[], brokenLinks: readonly BrokenLink[]): HostPair[] {
  const isHealthy = ({ first, second }: HostPair) =>
    !brokenLinks.some((link) => link.first === first && link.second === second);
  const pairs = hosts.flatMap((first, at) =>
    hosts.slice(at + 1).map((second) => ({ first, second })),
  );
  return pairs.filter(isHealthy);
}

function arcBetween(from: string, to: string, { hosts, width, height }: Layout): Arc {
  const fromColumn = hosts.indexOf(from);
  const toColumn = hosts.indexOf(to);
  const distance = Math.abs(fromColumn - toColumn);

  // Longer arcs start closer to the middle of a card, so that arcs do not cross at their ends.
  const offset =
    distance === 0 ? -LOOP_WIDTH / 2 : (Math.sign(toColumn - fromColumn) * 24) / distance;
  const x0 = ((fromColumn + 0.5) * width) / hosts.length + offset;
  const x1 = ((toColumn + 0.5) * width) / hosts.length - offset;

  // The arc is a cubic Bézier curve, which peaks at 3/4 of the height of its control points. `at` evaluates the same
  // curve, so it must change together with `path`.
  const rise = (height - TOP_MARGIN) * Math.max(0.3, distance / Math.max(2, hosts.length - 1));
  const controlY = height - (rise * 4) / 3;

  return {
    path: `M${x0} ${height}C${x0} ${controlY} ${x1} ${controlY} ${x1} ${height}`,
    at: (share) => ({
      x: x0 + (x1 - x0) * share * share * (3 - 2 * share),
      y: height - 4 * rise * share * (1 - share),
    }),
  };
}

function placeMessage(
  flight: MessageInTransit,
  layout: Layout,
  names: ShortHostNames,
): MessageLabel {
  const { from, to, share, isLost } = flight;
  const goesLeft = layout.hosts.indexOf(from) > layout.hosts.indexOf(to);
  const dot = arcBetween(from, to, layout).at(drawnShare(share, isLost));
  const position = { dot, x: dot.x, y: dot.y + (goesLeft ? LABEL_OFFSET : -LABEL_OFFSET) };

  const text = names.inText(translateField(flight, 'text'));
  const isGone = isLost && share >= 0.5;
  if (isGone) return { ...position, look: 'lost', text: `✕ ${text}` };
  return { ...position, look: '', text: goesLeft ? `‹ ${text}` : `${text} ›` };
}

function positionOf({ x, y }: Point) {
  return { left: `${x}px`, top: `${y}px` };
}

/** How far along its link a message is drawn, from 0 to 1. A lost message stops halfway. */
function drawnShare(share: number, isLost: boolean): number {
  return isLost ? Math.min(0.5, share) : share;
}

function labelOf({ first, second, isCut, onlyFrom, ports }: BrokenLink): string {
  const direction =
    onlyFrom && (onlyFrom === first ? `${first} → ${second}` : `${first} ← ${second}`);
  const portLabels = ports.map((port) => `:${port}`);
  return [t(isCut ? 'cut' : 'slow or lossy'), direction ?? [], portLabels].flat().join(' ');
}
