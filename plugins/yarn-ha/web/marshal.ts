/** Writes records as XML, as JAXB does: a list becomes repeated elements with the same name. */

import { jsonMembers, RawJson } from '../../../core/stdlib/java/index.ts';

export function marshalXml(value: object): string {
  return `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>${elements(value)}`;
}

function elements(value: object): string {
  return jsonMembers(value)
    .flatMap(([name, member]) =>
      Array.isArray(member) ? member.map((item) => [name, item]) : [[name, member]],
    )
    .map(([name, member]) => `<${name}>${content(member)}</${name}>`)
    .join('');
}

function content(value: unknown): string {
  const isRecord = value !== null && typeof value === 'object' && !(value instanceof RawJson);
  if (isRecord) return elements(value);
  return String(value).replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
