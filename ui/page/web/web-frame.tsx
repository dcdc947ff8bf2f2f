/**
 * Shows a web page of a simulated daemon. Its content is untrusted: the sandbox blocks scripts, and the
 * Content Security Policy blocks requests. Its links are followed in the simulation.
 */

import { useMemo } from 'preact/hooks';
import type { WebResponse } from '../../engine/protocol.ts';

export function WebFrame({ page, onLink }: { page: WebResponse; onLink(url: string): void }) {
  const markup = useMemo(() => (page.isHtml ? sanitize(page.body) : ''), [page]);
  if (!page.isHtml) {
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard
      <pre tabIndex={0}>{page.body}</pre>
    );
  }

  const follow = (event: MouseEvent) => {
    const href = (event.target as Element).closest('a')?.getAttribute('href');
    if (href === null || href === undefined) return;
    event.preventDefault();
    onLink(URL.canParse(href, page.url) ? new URL(href, page.url).href : href);
  };

  return (
    <iframe
      title={page.url}
      sandbox="allow-same-origin"
      srcdoc={markup}
      onLoad={({ currentTarget }) =>
        currentTarget.contentDocument?.addEventListener('click', follow)
      }
    />
  );
}

/** Removes elements that can contact the real network before the Content Security Policy applies. */
function sanitize(html: string): string {
  const parsed = new DOMParser().parseFromString(html, 'text/html');
  for (const element of parsed.querySelectorAll('script, link, meta, base, iframe'))
    element.remove();
  return `<!doctype html>${parsed.documentElement.outerHTML}`;
}
