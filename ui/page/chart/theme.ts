/** Reads the colours and the font of the style sheet, for drawing on a canvas. */

const NAMES = {
  text: '--text',
  dim: '--dim',
  line: '--line',
  surface: '--surface',
  sunken: '--sunken',
  accent: '--accent',
  onAccent: '--on-accent',
  follows: '--follows',
  seeks: '--seeks',
  signal: '--signal',
  signalWash: '--signal-wash',
} as const;

export type Theme = Readonly<Record<keyof typeof NAMES, string>> & { readonly font: string };

export function readTheme(element: Element): Theme {
  const style = getComputedStyle(element);
  const colours = Object.entries(NAMES).map(([name, property]) => [
    name,
    style.getPropertyValue(property).trim(),
  ]);
  return { ...Object.fromEntries(colours), font: style.fontFamily } as Theme;
}
