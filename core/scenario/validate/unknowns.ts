/** Parses a cluster's `unknown:` and `stand-ins:`, in which an import keeps the assumptions that affect verdicts. */

import {
  type AffectedVerdicts,
  type Assumption,
  equivalent,
} from '../../plugin/declarations/assumption.ts';
import { statementOf } from '../../plugin/declarations/statement.ts';
import { readOptions } from '../../plugin/values/options.ts';
import type { MapNode } from '../../plugin/values/source.ts';
import type { ReadContext } from '../../plugin/values/type.ts';
import { STAND_IN_OPTIONS, UNKNOWN_OPTIONS } from './sections.ts';
import { expectMap, itemsAt } from './shape.ts';

const VERDICTS_NEEDING_ROLES = [
  'services',
  'losses',
  'silences',
  'narrow-passes',
  'replacements',
  'kept-data',
];
const OWNER = '`unknown`';

export function readUnknowns(root: MapNode, context: ReadContext): Assumption[] {
  return [...readUnknownEntries(root, context), ...readStandIns(root, context)];
}

function readStandIns(root: MapNode, context: ReadContext): Assumption[] {
  const owner = '`stand-ins`';
  return itemsAt(root, 'stand-ins').flatMap((item) => {
    const map = expectMap(item, owner, context);
    const entry =
      map && readOptions(STAND_IN_OPTIONS, { owner, entries: map.entries, at: map.at }, context);
    if (!entry) return [];
    const { id, because, supply, services, names } = entry;
    const statement = statementOf({ why: because, ...(id && { id }), ...(names && { names }) });
    return { ...equivalent(statement), ...(supply && { supply }), touches: services };
  });
}

function readUnknownEntries(root: MapNode, context: ReadContext): Assumption[] {
  return itemsAt(root, 'unknown').flatMap((item) => {
    const map = expectMap(item, OWNER, context);
    const entry =
      map &&
      readOptions(UNKNOWN_OPTIONS, { owner: OWNER, entries: map.entries, at: map.at }, context);
    if (!entry) return [];

    const { id, because, supply, verdicts, roles, hosts } = entry;
    // If `verdicts` needs `roles` or `hosts` and has none, ignore it, so that the assumption affects every verdict.
    const hasHosts = Boolean(hosts?.length);
    const hasRoles = Boolean(roles?.length);
    const hasNeededRoles =
      verdicts !== undefined && (hasRoles || !VERDICTS_NEEDING_ROLES.includes(verdicts));
    const isNarrowed = verdicts === 'machine' ? hasHosts : hasNeededRoles;

    const affects = { verdicts, roles, ...(hosts && { hosts }) } as AffectedVerdicts;
    const statement = statementOf({ why: because, ...(id && { id }) });
    return {
      ...statement,
      ...(supply && { supply }),
      ...(isNarrowed && { affects }),
    };
  });
}
