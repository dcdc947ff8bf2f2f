/** Encodes the current screen in the URL fragment, so that links, the back button and reloads work. */

import type { ScenarioLocation } from '../../report/web/embedded.ts';

const SCREEN_PATH_AND_QUERY = /^#\/(?:(run|lab|carried)\/([^?]+)(?:\?(.*))?)?$/;

export type Address =
  | { readonly screen: 'overview' }
  /** The list of all scenarios, even if the start page is a course. */
  | { readonly screen: 'all' }
  | { readonly screen: 'lesson'; readonly chapter: number; readonly number: number }
  | ({ readonly screen: 'run'; readonly seed?: number } & ScenarioLocation)
  | ({
      readonly screen: 'lab';
      readonly seed?: number;
      /** The path of the step before which the user takes over. */
      readonly before?: string;
      /** The index of the graded answer to replay first. */
      readonly answer?: number;
    } & ScenarioLocation)
  /** A scenario whose files are packed into the link. */
  | { readonly screen: 'carried'; readonly packed: string };

export function toFragment(address: Address): string {
  if (address.screen === 'overview') return '#/';
  if (address.screen === 'all') return '#/all';
  if (address.screen === 'lesson') return `#/lesson/${address.chapter}.${address.number}`;
  if (address.screen === 'carried') return `#/carried/${address.packed}`;
  const { screen, file, index, seed } = address;
  const query = new URLSearchParams();
  if (index > 0) query.set('index', String(index));
  if (seed !== undefined) query.set('seed', String(seed));
  if (screen === 'lab' && address.before !== undefined) query.set('before', address.before);
  if (screen === 'lab' && address.answer !== undefined) query.set('answer', String(address.answer));
  const path = file.split('/').map(encodeURIComponent).join('/');
  return `#/${screen}/${path}${query.size > 0 ? `?${query}` : ''}`;
}

/** Returns undefined for a fragment that names no screen. */
export function fromFragment(fragment: string): Address | undefined {
  if (fragment === '#/all') return { screen: 'all' };

  const [, chapter, number] = /^#\/lesson\/(\d+)\.(\d+)$/.exec(fragment) ?? [];
  if (chapter) return { screen: 'lesson', chapter: Number(chapter), number: Number(number) };

  const match = SCREEN_PATH_AND_QUERY.exec(fragment);
  if (!match) return undefined;

  const [, screen, path = '', search] = match;
  if (screen === undefined) return { screen: 'overview' };
  if (screen === 'carried') return { screen, packed: path };

  const query = new URLSearchParams(search);
  const seed = integerParam(query, 'seed');
  const before = query.get('before');
  const place = {
    file: safeDecode(path),
    index: integerParam(query, 'index') ?? 0,
    ...(seed !== undefined && { seed }),
  };
  if (screen === 'run') return { screen, ...place };

  const answer = integerParam(query, 'answer');
  return {
    screen: 'lab',
    ...place,
    ...(before !== null && { before }),
    ...(answer !== undefined && { answer }),
  };
}

function integerParam(query: URLSearchParams, name: string): number | undefined {
  const text = query.get(name);
  return text !== null && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

function safeDecode(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}
