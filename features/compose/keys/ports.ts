/** `ports` and `expose`. */

import { unique } from '../../../core/base/util/lists.ts';
import type { Port, PortMapping, PortRange } from '../../../core/plugin/declarations/containers.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { ComposeField } from '../fields/field.ts';
import { reportBadValue } from './known.ts';

/** The end of `[[ADDRESS:]PUBLISHED:]FIRST[-LAST][/PROTOCOL]`. */
const CONTAINER_PORTS = /(?:^|:)(\d{1,5})(?:-(\d{1,5}))?(?:\/([a-z]+))?$/i;
const RANGE = /^(\d{1,5})(?:-(\d{1,5}))?$/;
const MAX_PORT = 65_535;
/** A longer range is a pool, from which the service opens ports as it needs them. */
const MAX_RANGE_LENGTH = 16;

/** The ports inside the container. */
export function readPorts(service: ComposeField, input: ImportInput): Port[] {
  const items = [...service.get('ports').items, ...service.get('expose').items];
  const ports = items.flatMap((item) => {
    return parsePorts(shortSyntaxOf(item)) ?? reportBadValue(input, 'a port', item.at()) ?? [];
  });
  return unique(ports);
}

/** Leaves out the address, since Quorate publishes on 127.0.0.1 only. `readPorts` reports an entry without a port. */
export function readPortMappings(service: ComposeField, input: ImportInput): PortMapping[] {
  return service.get('ports').items.flatMap((item) => {
    const text = shortSyntaxOf(item);
    if (!CONTAINER_PORTS.test(text)) return [];

    const [numbers = '', protocol = 'tcp'] = text.toLowerCase().split('/');
    const [inside = '', published = ''] = numbers.split(':').reverse();
    const isAny = published === '' || published === '0';
    const [ports, localPorts] = [parseRange(inside), isAny ? undefined : parseRange(published)];
    if (!ports || (!isAny && !localPorts)) return reportBadValue(input, 'a port', item.at()) ?? [];

    const isMatching = !localPorts || [1, lengthOf(localPorts)].includes(lengthOf(ports));
    if (isMatching) return { protocol, ports, localPorts };
    return reportBadValue(input, 'two ranges of ports with the same length', item.at()) ?? [];
  });
}

function shortSyntaxOf(item: ComposeField): string {
  if (!item.isMap) return item.text ?? '';
  const [published, target, protocol] = ['published', 'target', 'protocol'].map(
    (key) => item.get(key).text,
  );
  return `${published ?? ''}:${target}/${protocol || 'tcp'}`;
}

function parseRange(text: string): PortRange | undefined {
  const [, first, last = first] = RANGE.exec(text) ?? [];
  const range = [Number(first), Number(last)] as const;
  return range[0] <= range[1] && range[1] <= MAX_PORT ? range : undefined;
}

function lengthOf([first, last]: PortRange): number {
  return last - first + 1;
}

export function parsePorts(text: string): Port[] | undefined {
  const [, first, last = first, protocol = 'tcp'] = CONTAINER_PORTS.exec(text) ?? [];
  if (first === undefined) return undefined;

  const length = Number(last) - Number(first) + 1;
  if (length > MAX_RANGE_LENGTH) return [];
  return Array.from({ length }, (_, at): Port => `${Number(first) + at}/${protocol.toLowerCase()}`);
}
