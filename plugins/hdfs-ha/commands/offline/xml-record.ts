/** Elements of XML as the offline viewers print them. */

import { escapeMarkup } from '../../../hadoop-common/api.ts';

type Content = string | number | boolean | Elements;

/** Contents by element name. An array repeats the element, and undefined leaves it out. */
export interface Elements {
  readonly [name: string]: Content | readonly Content[] | undefined;
}

function flatten(elements: Elements): [name: string, content: Content][] {
  return Object.entries(elements).flatMap(([name, contents = []]) =>
    [contents].flat().map((content): [string, Content] => [name, content]),
  );
}

/** Formats XML with one element per line, indented by two spaces per level. */
export function indented(elements: Elements, indent: string): string {
  const lines = flatten(elements).map(([name, content]) => {
    if (content === '') return `<${name}/>`;
    if (typeof content !== 'object') return inline({ [name]: content });
    return `<${name}>\n${indented(content, `${indent}  `)}${indent}</${name}>`;
  });
  return lines.map((line) => `${indent}${line}\n`).join('');
}

/** `<id>1</id><name></name>` */
export function inline(elements: Elements): string {
  return flatten(elements)
    .map(([name, content]) => {
      const text = typeof content === 'object' ? inline(content) : escapeMarkup(String(content));
      return `<${name}>${text}</${name}>`;
    })
    .join('');
}
