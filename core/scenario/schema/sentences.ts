/** Renders an event's description as a template, with field names for values: `elected server <leader>`. */

import { mapValues } from '../../base/util/records.ts';
import type { EventDefinition } from '../../plugin/declarations/define.ts';

/** Large enough not to occur in a description by chance. */
const FIRST_MARKER_NUMBER = 7_654_321_000;

/** Returns the event's description as a template, or undefined if it cannot be rendered without actual values. */
export function eventTemplate(event: EventDefinition): string | undefined {
  const placeholders = mapValues(event.fields, ({ kind }, name) =>
    kind === 'list' ? ['', placeholderFor(name)] : placeholderFor(name),
  );
  return render(event.sentence, placeholders) ?? renderWithNumbers(event);
}

const placeholderFor = (name: string) => `<${name}>`;

/** Renders a description that needs numeric fields: passes unique numbers, then replaces those with the field names. */
function renderWithNumbers({ fields, sentence }: EventDefinition): string | undefined {
  const names = Object.keys(fields);
  const numberFor = (name: string) => FIRST_MARKER_NUMBER + names.indexOf(name);
  const data = mapValues(fields, ({ kind }, name) => {
    if (kind === 'long') return BigInt(numberFor(name));
    if (kind === 'int') return numberFor(name);
    return kind === 'bool' ? true : placeholderFor(name);
  });

  let text = render(sentence, data);
  for (const name of names) {
    text = text?.replaceAll(`0x${numberFor(name).toString(16)}`, placeholderFor(name));
    text = text?.replaceAll(String(numberFor(name)), placeholderFor(name));
  }
  return text;
}

function render(sentence: EventDefinition['sentence'], data: object): string | undefined {
  try {
    const rendered: unknown = sentence(data as never);
    return typeof rendered === 'string' && !/undefined|NaN/.test(rendered) ? rendered : undefined;
  } catch {
    return undefined;
  }
}
