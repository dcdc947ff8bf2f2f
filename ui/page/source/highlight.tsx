/** Colours the comments, strings and keywords of one line of source. */

const KEYWORDS =
  'async await break case catch class const continue default else export extends finally for from function if import interface let new of return switch throw try type while';
const COMMENT = /\/\/.*|\/\*.*?\*\/|^\s*\/?\*.*/.source;
const STRING = /'[^']*'|"[^"]*"|`[^`]*`/.source;
const KEYWORD = `(?<!\\.)\\b(?:${KEYWORDS.replaceAll(' ', '|')})\\b(?!:)`;
/** Each group is one of `CLASSES`. */
const SCRIPT_TOKEN = new RegExp(`(${COMMENT})|(${STRING})|(${KEYWORD})`);
const CLASSES = [undefined, 'comment', 'string', 'keyword'];

export function HighlightedLine({ text, isScript }: { text: string; isScript: boolean }) {
  if (!isScript) return /^\s*#/.test(text) ? <i class="comment">{text}</i> : text;
  const parts = text.split(SCRIPT_TOKEN).map((part, at) => {
    const name = CLASSES[at % CLASSES.length];
    return name && part ? (
      <i key={at} class={name}>
        {part}
      </i>
    ) : (
      part
    );
  });
  return <>{parts}</>;
}
