/** Declares the routes of a real web server that are not modelled, and matches requests against them. */

import { splitList } from '../../../core/plugin/internal.ts';

/** Unmodelled routes. In a path, `*` matches within one segment, and `/**` matches zero or more segments. */
export interface AbsentRoutes {
  /** The prefix of paths that do not begin with a slash. */
  readonly root?: string;
  /** The routes to refuse as not modelled, separated by commas. Example: `GET|PUT apps/*` */
  readonly refused: string;
  /** Maps a path to the query parameters that are accepted but ignored. */
  readonly ignored?: Readonly<Record<string, string>>;
}

/** Routes that every daemon of Hadoop and HBase has. */
export const COMMON_ABSENT_ROUTES = 'GET /logLevel, GET /logs/**, GET /static/**';

/** Returns the unmodelled route that a request matches, such as `PUT /ws/v1/cluster/scheduler-conf/**`. */
export function refusedRoute(
  routes: AbsentRoutes,
  method: string,
  path: string,
): string | undefined {
  for (const route of splitList(routes.refused)) {
    const [methods = '', pattern = ''] = route.split(' ');
    if (methods.split('|').includes(method) && matches(routes, pattern, path)) {
      return `${method} ${fullPath(routes, pattern)}`;
    }
  }
  return undefined;
}

export function ignoredParameters(routes: AbsentRoutes, path: string): readonly string[] {
  return Object.entries(routes.ignored ?? {}).flatMap(([pattern, names]) =>
    matches(routes, pattern, path) ? splitList(names) : [],
  );
}

export function fullPath({ root }: AbsentRoutes, pattern: string): string {
  return pattern.startsWith('/') ? pattern : `${root}/${pattern}`;
}

function matches(routes: AbsentRoutes, pattern: string, path: string): boolean {
  const wildcards: Readonly<Record<string, string>> = { '/**': '(/.*)?', '*': '[^/]+', '.': '\\.' };
  const source = fullPath(routes, pattern).replace(/\/\*\*|[*.]/g, (sign) => wildcards[sign]!);
  return new RegExp(`^${source}/?$`).test(path);
}
