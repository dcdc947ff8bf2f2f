/** Fills the table at the top of each page in docs/reference/roles/. */

import type { RoleDefinition } from '../../core/plugin/declarations/define.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { builtInRegistry } from '../schemas/schema-pages.ts';
import { code, filledIn, table } from './markdown.ts';
import { filesOf, ROLE_PAGES, type RolePage, sourceOf } from './role-sources.ts';

/** The page of a role, from docs/reference/roles/. */
export function pageOfRole(role: string): string | undefined {
  return Object.keys(ROLE_PAGES).find((file) => ROLE_PAGES[file]!.role === role);
}

/** The generator of each page, by path. */
export async function rolePages(): Promise<Readonly<Record<string, () => string>>> {
  const registry = await builtInRegistry();
  const pages: Record<string, () => string> = {};
  for (const [name, page] of Object.entries(ROLE_PAGES)) {
    if (page.role === undefined) continue;
    const file = `docs/reference/roles/${name}`;
    const { definition } = registry.roles.get(page.role)!;
    const events = eventsIn(page, registry);
    const rows = [
      ...facts(page.role, definition),
      ...linkRow('Events', events),
      ...linkRow('Invariants', invariantsOn(events, registry)),
    ];
    pages[file] = () => filledIn(file, { role: table(['', ''], rows) });
  }
  return pages;
}

/** A host without configuration, for the default of a port. */
const BARE = { name: 'm1', address: '192.168.0.2', index: 1, conf: {} };

function facts(name: string, role: RoleDefinition): string[][] {
  const { states, startedWith, startup } = role;
  const webPort = role.webPort?.(BARE);
  const seconds = (ms: number) => `${ms / 1_000} s`;
  const starts = startup && `${seconds(startup.minMs)} to ${seconds(startup.maxMs)}`;
  return [
    ['Started with', code(startedWith ?? name)],
    ['States', states.map(code).join(', ')],
    ...(webPort === undefined ? [] : [['Web pages', `port ${webPort}`]]),
    ['Startup time', starts ?? '0'],
  ];
}

/** Links each name, such as `hbase/aborted`, to that section of its plugin's page. */
function linkRow(section: string, names: readonly string[]): string[][] {
  const links = names.map(
    (name) => `[${code(name)}](../plugins/${name.split('/')[0]}.md#${section.toLowerCase()})`,
  );
  return links.length === 0 ? [] : [[section, links.join(', ')]];
}

/** The events that the role's sources emit. They may be named with or without the plugin prefix. */
function eventsIn(page: RolePage, registry: Registry): string[] {
  const kinds = new Set<string>();
  for (const file of filesOf(page)) {
    const text = sourceOf(file);
    if (!/\bobserve\(/.test(text)) continue;
    const own = /^plugins\/([\w-]+)\//.exec(file)?.[1] ?? '';
    for (const [, name = ''] of text.matchAll(/'([\w/-]+)'/g)) {
      kinds.add(name.includes('/') ? name : `${own}/${name}`);
    }
  }
  return [...registry.events.keys()].filter((kind) => kinds.has(kind));
}

/** The invariants that look at one of these events. */
function invariantsOn(events: readonly string[], registry: Registry): string[] {
  return [...registry.invariants]
    .filter(([, { definition, plugin }]) =>
      Object.keys(definition.on).some((on) =>
        events.includes(on.includes('/') ? on : `${plugin}/${on}`),
      ),
    )
    .map(([name]) => name);
}
