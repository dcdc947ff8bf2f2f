/**
 * Finds the additions that break programs. That depends on who supplies a value: a program may handle every value that
 * it receives, and passes only the arguments and members that were required when it was written. It may also handle
 * every value of an exported type, whoever supplies it, as when it indexes a table by one of its own options.
 */

import { getOrCreate } from '../../../core/base/util/maps.ts';
import { type Part, pathTo } from './part.ts';

/** Who supplies a value. The caller of a function supplies its arguments. */
type Supplier = 'quorate' | 'user';

interface Pair {
  readonly path: string;
  readonly before: Part;
  readonly now: Part;
  readonly supplier: Supplier;
}

interface Found extends Addition {
  /** The part that has gained the member. */
  readonly owner: Part;
  readonly label: string;
}

export interface Addition {
  readonly path: string;
  /** `value`: users may read a new value. `requirement`: they must supply a new argument or property. */
  readonly kind: 'value' | 'requirement';
}

/** Users export these from their files, so no function's parameters lead to them. */
const EXPORTED_BY_USERS = ['type ReporterFactory', 'type Model'];
/** The result of `definePlugin` and its like is the user's own argument. */
const RETURNS_ITS_ARGUMENT = / value define\w+ \(\)$/;
// These match labels, whose syntax types.ts explains: `(1)` or `new(1)` for a parameter, `"x"` or `-1` for a literal.
const PARAMETER = /^(new)?\(\d+\)$/;
const LITERAL = /^["\d-]/;
const PRIMITIVES = ['string', 'number', 'boolean', 'bigint'];

/** An addition that many paths lead to is listed once, by the shortest. */
export function findAdditions(released: Part, current: Part): Addition[] {
  const areas = sharedMembers({ path: '', before: released, now: current, supplier: 'quorate' });
  const inCalls = search(areas.flatMap(suppliedRoots), RETURNS_ITS_ARGUMENT);
  // A type alone does not say who supplies it, so it shows what can be read, but not what is required.
  const inTypes = search(areas.flatMap(exportsOf)).filter(({ kind }) => kind === 'value');

  const additions: Addition[] = [];
  const listed = new Map<Part, Set<string>>();
  for (const { path, kind, owner, label } of [...inCalls, ...inTypes]) {
    const labels = getOrCreate(listed, owner, () => new Set<string>());
    if (labels.has(label) || isCode(label, current)) continue;
    labels.add(label);
    additions.push({ path, kind });
  }
  return additions;
}

/** Searches breadth first, so that shorter paths come first. */
function search(roots: readonly Pair[], skippedPaths?: RegExp): Found[] {
  const found: Found[] = [];
  const compared = new Map<Part, Record<Supplier, Set<Part>>>();
  const queue = [...roots];
  for (const pair of queue) {
    const { path, before, now, supplier } = pair;
    const partners = getOrCreate(compared, before, () => ({ quorate: new Set(), user: new Set() }));
    if (partners[supplier].has(now) || skippedPaths?.test(path)) continue;
    partners[supplier].add(now);
    // Users only pass such an object back, so it has whatever members it needs.
    if (supplier === 'user' && now.isHandle?.()) continue;

    for (const label of now.members().keys()) {
      const kind = kindOfAddition(pair, label);
      if (kind) found.push({ path: pathTo(path, label), kind, owner: now, label });
    }
    queue.push(...sharedMembers(pair));
  }
  return found;
}

/** The codes of errors, warnings and notes are documented as an open set. A strict rule may add `:variant` to one. */
function isCode(label: string, surface: Part): boolean {
  const [, code = ''] = /^"([^":]+)/.exec(label) ?? [];
  return surface.members().get('code')?.members().has(code) ?? false;
}

/** What has a known supplier: the JSON outputs and exported values, which Quorate supplies, and `EXPORTED_BY_USERS`. */
function suppliedRoots(area: Pair): Pair[] {
  if (area.path.startsWith('JSON of ')) return [area];
  return exportsOf(area).flatMap((pair): Pair[] => {
    const label = pair.path.slice(area.path.length + 1);
    if (EXPORTED_BY_USERS.includes(label)) return [{ ...pair, supplier: 'user' }];
    return label.startsWith('value ') ? [pair] : [];
  });
}

function exportsOf(area: Pair): Pair[] {
  return area.path.startsWith('quorate/') ? sharedMembers(area) : [];
}

/** The members that both releases have. The supplier flips at each parameter, and so flips back in a callback. */
function sharedMembers({ path, before, now, supplier }: Pair): Pair[] {
  const caller = supplier === 'user' ? 'quorate' : 'user';
  return [...before.members()].flatMap(([label, member]) => {
    const kept = now.members().get(label);
    const ofMember = PARAMETER.test(label) ? caller : supplier;
    return kept ? { path: pathTo(path, label), before: member, now: kept, supplier: ofMember } : [];
  });
}

function kindOfAddition(pair: Pair, label: string): Addition['kind'] | undefined {
  if (pair.supplier === 'quorate' && widens(pair.before, label)) return 'value';
  return isNewlyRequired(pair, label) ? 'requirement' : undefined;
}

/**
 * Whether `label` shows a new choice: `"c"`, `string` or an array widens `"a" | "b"`, but `"c"` adds nothing to `string`,
 * and a new property adds no choice to an object.
 */
function widens(before: Part, label: string): boolean {
  const labels = [...before.members().keys()];
  // A type without members, such as `unknown`, may have allowed anything.
  if (labels.length === 0 || labels.includes(label)) return false;

  if (LITERAL.test(label)) return !labels.includes(label.startsWith('"') ? 'string' : 'number');
  if (label.startsWith('.') || label === '[key]') return labels.every(isPrimitiveOrArray);
  return isPrimitiveOrArray(label) || label === '()';
}

function isPrimitiveOrArray(label: string): boolean {
  return LITERAL.test(label) || PRIMITIVES.includes(label) || label === '[]';
}

/**
 * Whether users must now supply something that was optional or absent: a parameter of one of Quorate's functions, or a
 * property of one of their own objects.
 */
function isNewlyRequired({ before, now, supplier }: Pair, label: string): boolean {
  const labels = [...before.members().keys()];
  if (now.isOptional?.(label) || (labels.includes(label) && !before.isOptional?.(label)))
    return false;
  // The released part must already have been callable (it has `()` or `new()`), or have had properties. Otherwise the
  // function or object is a new alternative, which no existing program uses.
  if (PARAMETER.test(label))
    return supplier === 'quorate' && labels.includes(label.replace(/\d+/, ''));
  return supplier === 'user' && label.startsWith('.') && labels.some((one) => one.startsWith('.'));
}
