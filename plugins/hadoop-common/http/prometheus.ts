/** `PrometheusServlet`: `/prom`, the metrics of a daemon in the text format of Prometheus. */

import type { System } from '../../../core/plugin/index.ts';
import { jsonMembers } from '../../../core/stdlib/java/index.ts';
import type { HttpResponse } from './http-server.ts';
import type { Bean, MetricsRecord } from './metrics.ts';
import { webPage } from './web-page.ts';

const TAG = 'tag.';
/** The only tag that the page leaves out. */
const PER_USER = 'numopenconnectionsperuser';

/** A metric family: one value per set of tags. A later value with the same tags replaces the earlier value. */
interface Family {
  readonly type: 'gauge' | 'counter';
  /** The `# HELP` text: always the bean attribute's name, although Hadoop prints a description for some metrics. */
  readonly help: string;
  readonly values: Map<string, unknown>;
}

export function prometheusPage(
  sys: System,
  beans: readonly Bean[],
  headers: Readonly<Record<string, string>>,
): HttpResponse {
  const families = new Map<string, Family>();
  for (const { record, attributes } of beans) if (record) collect(families, record, attributes());
  const body = [...families].map(([name, { help, type, values }]) => {
    const series = [...values].map(([tags, value]) => `${name}{${tags}} ${value}\n`);
    return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${series.join('')}`;
  });
  return webPage(sys, body.join(''), { headers });
}

function collect(families: Map<string, Family>, record: MetricsRecord, attributes: object): void {
  const tags: string[] = [];
  for (const [attribute, value] of jsonMembers(attributes)) {
    const tag = attribute.startsWith(TAG) && attribute.slice(TAG.length).toLowerCase();
    if (tag && tag !== PER_USER) tags.push(`${tag}="${value}"`);
    if (tag) continue;
    const name = prometheusName(record.name, attribute);
    const type = record.counters?.includes(attribute) ? 'counter' : 'gauge';
    const family = families.get(name) ?? { type, help: attribute, values: new Map() };
    families.set(name, family);
    family.values.set(tags.join(','), value);
  }
}

/** `FSNamesystem` and `MissingBlocks` give `fs_namesystem_missing_blocks`. */
function prometheusName(...parts: readonly string[]): string {
  const text = parts.map((part) => part.charAt(0).toUpperCase() + part.slice(1)).join('');
  return text
    .replace(/[A-Z]+(?![a-z])|[A-Z]/g, '_$&')
    .replace(/^_/, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_');
}
