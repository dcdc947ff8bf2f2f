/** Renders a text, with the parts in `backticks` as code. */

export function InlineMarkup({ text }: { text: string }) {
  const parts = text.split(/`([^`]+)`/);
  return <>{parts.map((part, at) => (at % 2 === 1 ? <code key={at}>{part}</code> : part))}</>;
}

/** Renders nothing if there is no text. */
export function Paragraph({ text, class: name }: { text: string | undefined; class?: string }) {
  if (!text) return null;
  return (
    <p class={name}>
      <InlineMarkup text={text} />
    </p>
  );
}
