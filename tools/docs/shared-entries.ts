/** Describes an option once per page: a later section refers to the one that has the same entries. */

/** A reference would be about as long as a single entry. */
const MIN_SHARED = 2;

export class SharedEntries {
  private readonly sections: { readonly link: string; readonly items: readonly string[] }[] = [];

  /** Renders the entries (name and list item) of the section that `link` leads to. */
  list(link: string, entries: readonly (readonly [name: string, item: string])[]): string {
    const [closest] = this.sections
      .map((section) => ({
        link: section.link,
        shared: entries.filter(([, item]) => section.items.includes(item)),
      }))
      .filter(({ shared }) => shared.length >= MIN_SHARED)
      .sort((a, b) => b.shared.length - a.shared.length);
    const items = entries
      .filter((entry) => !closest?.shared.includes(entry))
      .map(([, item]) => item);
    this.sections.push({ link, items });
    if (!closest) return items.join('\n');
    const names = closest.shared.map(([name]) => `**\`${name}\`**`).join(', ');
    return [...items, `- ${names}: as for ${closest.link}.`].join('\n');
  }
}
