/** `ports` and `expose`. */

import { unique } from '../../../core/base/util/lists.ts';
import type { Port } from '../../../core/plugin/declarations/containers.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { ComposeField } from '../fields/field.ts';
import { reportBadValue } from './known.ts';

/** The end of `[[ADDRESS:]PUBLISHED:]FIRST[-LAST][/PROTOCOL]`. */
const CONTAINER_PORTS = /(?:^|:)(\d{1,5})(?:-(\d{1,5}))?(?:\/([a-z]+))?$/i;
/** A longer range is a pool, from which the service opens ports as it needs them. */
const MAX_RANGE_LENGTH = 16;

/** The ports inside the container. */
export function readPorts(service: ComposeField, input: ImportInput): Port[] {
  const items = [...service.get('ports').items, ...service.get('expose').items];
  const ports = items.flatMap((item) => {
    const text = item.isMap
      ? `${item.get('target').text}/${item.get('protocol').text || 'tcp'}`
      : item.text;
    return parsePorts(text ?? '') ?? reportBadValue(input, 'a port', item.at()) ?? [];
  });
  return unique(ports);
}

export function parsePorts(text: string): Port[] | undefined {
  const [, first, last = first, protocol = 'tcp'] = CONTAINER_PORTS.exec(text) ?? [];
  if (first === undefined) return undefined;

  const length = Number(last) - Number(first) + 1;
  if (length > MAX_RANGE_LENGTH) return [];
  return Array.from({ length }, (_, at): Port => `${Number(first) + at}/${protocol.toLowerCase()}`);
}
