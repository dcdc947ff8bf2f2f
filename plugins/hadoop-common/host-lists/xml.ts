/** YARN's list of excluded hosts in XML: each `<host>` has a `<name>` with one or more hosts, and may have a `<timeout>`. */

import { elementsNamed, readXmlRoot } from '../../../core/plugin/internal.ts';
import { JavaException } from '../../../core/stdlib/java/index.ts';
import { readList } from '../conf/values.ts';
import type { HostEntry, HostList } from './entry.ts';

export function parseXmlHosts(text: string): HostList {
  const root = readXmlRoot(text);
  if (!root) return { entries: [], error: notXml(text) };

  const entries: HostEntry[] = [];
  for (const host of elementsNamed(root, 'host')) {
    const [names = '', timeout] = ['name', 'timeout'].map(
      (tag) => elementsNamed(host, tag)[0]?.text,
    );
    if (timeout !== undefined && !isInt(timeout)) {
      const why = `For input string: "${timeout}"`;
      return { entries: [], error: new JavaException('java.lang.NumberFormatException', why) };
    }
    const timeoutSeconds = timeout === undefined ? undefined : Number(timeout);
    for (const name of readList(names)) entries.push({ name, timeoutSeconds });
  }

  return { entries };
}

/** Adds a `<host>` at the end, and keeps the rest of a well-formed text. */
export function appendXmlHost(text: string, { name, timeoutSeconds }: HostEntry): string {
  const timeout = timeoutSeconds === undefined ? '' : `<timeout>${timeoutSeconds}</timeout>`;
  const host = `  <host><name>${name}</name>${timeout}</host>\n`;
  const root = readXmlRoot(text);
  if (!root) return `<hosts>\n${host}</hosts>\n`;
  const element = text.slice(root.start, root.end);
  const open = element.endsWith('/>')
    ? `${element.slice(0, -2)}>`
    : element.slice(0, element.lastIndexOf('</'));
  return `${text.slice(0, root.start)}${open.trimEnd()}\n${host}</${root.name}>${text.slice(root.end)}`;
}

/** `Integer.parseInt` allows no blanks around the number. */
function isInt(text: string): boolean {
  return /^[+-]?\d+$/.test(text) && Math.abs(Number(text)) < 2 ** 31;
}

function notXml(text: string): JavaException {
  const why = text.replace(/<!--.*?-->|<\?[^>]*>/gs, '').trim()
    ? 'XML document structures must start and end within the same entity.'
    : 'Premature end of file.';
  return new JavaException('java.lang.RuntimeException', `org.xml.sax.SAXParseException; ${why}`);
}
