/** Follows links to pages, in the repository or in the installed package. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { slugs } from '../../tools/site/slugs.ts';

export function brokenLinksIn(page: string): string[] {
  return linksIn(page).filter((link) => !leadsSomewhere(page, link));
}

/**
 * For a file that is no page, such as a module or a scenario. Its messages and comments name pages
 * from the root of the package, since their readers do not know where the file is.
 */
export function brokenMentionsIn(file: string, root: string): string[] {
  const text = readFileSync(join(root, file), 'utf8');
  if (!text.includes('.md')) return [];
  const mentions = text.match(/(?:(?<![\w/-])docs\/|(?<=\]\())[\w./-]+\.md(?:#[\w-]+)?/g) ?? [];
  return mentions.filter((link) => !leadsSomewhere(join(root, 'README.md'), link));
}

function linksIn(page: string): string[] {
  const text = readFileSync(page, 'utf8').replace(/```[\s\S]*?```/g, '');
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = '']) => link);
}

export function leadsSomewhere(page: string, link: string): boolean {
  if (/^[a-z]+:/.test(link)) return true;
  const [path = '', anchor] = link.split('#');
  const file = path === '' ? page : normalize(join(dirname(page), path));
  if (!existsSync(file)) return false;
  if (anchor === undefined || (/^L\d+$/.test(anchor) && !file.endsWith('.md'))) return true;
  return anchorsOf(file).includes(anchor);
}

/** As GitHub makes them. */
function anchorsOf(file: string): string[] {
  const text = readFileSync(file, 'utf8').replace(/```[\s\S]*?```/g, '');
  const slugOf = slugs();
  return [...text.matchAll(/^#+ (.+)$/gm)].map(([, title = '']) => slugOf(title));
}
