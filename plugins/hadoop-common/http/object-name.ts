/** `javax.management.ObjectName`: the names of beans, and patterns for them. */

interface ObjectName {
  readonly domain: string;
  readonly properties: ReadonlyMap<string, string>;
  /** The pattern ends with `,*`: the name may have further properties. */
  readonly isOpen: boolean;
}

const PROPERTY = /^([^*?:="]+)=([^:=]*)$/;

/** Parses a bean name or pattern. Returns undefined if it is malformed. An empty string matches every bean. */
export function parseObjectName(text: string): ObjectName | undefined {
  const [, domain, list] = /^([^:\n]*):([^\n]+)$/.exec(text === '' ? '*:*' : text) ?? [];
  if (domain === undefined || list === undefined) return undefined;
  const properties = new Map<string, string>();
  let isOpen = false;
  for (const part of list.split(',')) {
    const [, key, value] = PROPERTY.exec(part) ?? [];
    const isStar = part === '*' && !isOpen;
    if (isStar) isOpen = true;
    else if (key === undefined || value === undefined || properties.has(key)) return undefined;
    else properties.set(key, value);
  }
  return { domain, properties, isOpen };
}

/** @param name `Hadoop:service=NameNode,name=NameNodeStatus` */
export function matchesObjectName(pattern: ObjectName, name: string): boolean {
  const bean = parseObjectName(name);
  if (!bean || !matches(pattern.domain, bean.domain)) return false;
  if (!pattern.isOpen && pattern.properties.size !== bean.properties.size) return false;
  return [...pattern.properties].every(([key, value]) => {
    const own = bean.properties.get(key);
    return own !== undefined && matches(value, own);
  });
}

/** Matches a glob with `*` and `?`. The running time does not grow with the number of stars. */
function matches(pattern: string, text: string): boolean {
  let [at, star, retry] = [0, -1, 0];
  for (let read = 0; read < text.length;) {
    if (pattern[at] === '*') {
      star = at++;
      retry = read;
    } else if (pattern[at] === '?' || pattern[at] === text[read]) {
      at++;
      read++;
    } else if (star >= 0) {
      at = star + 1;
      read = ++retry;
    } else return false;
  }

  return /^\**$/.test(pattern.slice(at));
}
