/** Compares the corrections of two projects. Each side is simulated with its own, but no plan turns one into the other. */

import type { SourceNode } from '../plugin/values/source.ts';
import { isImportedFile } from '../scenario/source.ts';
import type { UserCluster } from '../trials/target.ts';
import { unique } from '../util/lists.ts';
import { changeOf, type Difference } from './account.ts';

/** Keys, daemons and releases are compared on the hosts. The other fields change no run. */
const COMPARED_ELSEWHERE =
  /^(conf|software|source|extends|name|note|settled|without|unknown|stand-ins)\b|^hosts \S+ (conf|roles|add-roles|daemons)\b/;

export function listCorrectionChanges(old: UserCluster, next: UserCluster = old): Difference[] {
  if (!old.project || !next.project) return [];
  const [was, is] = [correctionsOf(old), correctionsOf(next)];
  const stays = (host: string) =>
    [old, next].every(({ hosts }) => hosts.some(({ name }) => name === host));
  return unique([...was.keys(), ...is.keys()]).flatMap((path): Difference[] => {
    const [section, host = ''] = path.split(' ');
    if (was.get(path) === is.get(path) || (section === 'hosts' && !stays(host))) return [];
    const change = changeOf(was.get(path), is.get(path));
    const account = {
      is: 'unknown',
      why: 'each side is simulated with its own value, but the move from one to the other is not',
      // A first correction says what was true before. The rows of `assess` show all others, except for addresses.
      isRisk: change === 'changed' && section === 'hosts' && path.endsWith(' ip'),
    } as const;
    const name = path.replaceAll(' ', '.');
    return [{ kind: 'field', name, places: [next.project!], change, account }];
  });
}

/** The fields that lead to each value, joined by blanks -> the value. */
function correctionsOf({ cluster }: UserCluster): Map<string, string> {
  const values = new Map<string, string>();
  const visit = (node: SourceNode, path: string) => {
    if (COMPARED_ELSEWHERE.test(path)) return;
    if (node.kind === 'list') for (const item of node.items) visit(item, path);
    else if (node.kind === 'map')
      for (const { key, value } of node.entries) visit(value, `${path} ${key}`.trim());
    else if (!isImportedFile(node.at.file))
      values.set(path, `${values.get(path) ?? ''} ${node.text}`);
  };
  visit(cluster.root, '');
  return values;
}
