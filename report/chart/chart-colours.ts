/**
 * Chart colours for light and dark mode. Light colours are set as SVG attributes, since some pages forbid styles.
 * Dark colours come from the style sheet. All text has a contrast ratio of at least 4.5.
 */

export interface Colour {
  readonly light: string;
  readonly dark: string;
  readonly opacity?: number;
  /** The colour of text on this background. Default: `ink`. */
  readonly text?: ColourName;
}

export type ColourName = keyof typeof PALETTE;

const PALETTE = {
  paper: { light: '#ffffff', dark: '#12171f' },
  ink: { light: '#22303c', dark: '#dbe4ec' },
  host: { light: '#111a22', dark: '#f2f6f9' },
  dim: { light: '#566673', dark: '#9fb0bd' },
  part: { light: '#cfd8df', dark: '#3c4a59' },
  step: { light: '#e6ebef', dark: '#2a3542' },
  failed: { light: '#b3261e', dark: '#f2938c', text: 'onFault' },
  leads: { light: '#0067a3', dark: '#6cb8ec', text: 'onLeads' },
  follows: { light: '#b5d9f0', dark: '#27506e' },
  seeks: { light: '#f2b632', dark: '#d9a02a', text: 'onSeeks' },
  paused: { light: '#c9c2d9', dark: '#4d4566' },
  defect: { light: '#f7c6c0', dark: '#6b2c26' },
  fault: { light: '#8f4a12', dark: '#eab080', text: 'onFault' },
  shade: { light: '#8f4a12', dark: '#eab080', opacity: 0.13 },
  fold: { light: '#566673', dark: '#9fb0bd', opacity: 0.09 },
  dark: { light: '#3b2a28', dark: '#000000', opacity: 0.85 },
  onLeads: { light: '#ffffff', dark: '#0b1620' },
  onSeeks: { light: '#2e2100', dark: '#1d1500' },
  onFault: { light: '#ffffff', dark: '#2b0906' },
  onDark: { light: '#ffffff', dark: '#dbe4ec' },
} as const;

export const COLOURS: Readonly<Record<ColourName, Colour>> = PALETTE;

/** The selectors are scoped to the chart, since it may be embedded in a page. */
export const DARK_MODE_CSS = `@media (prefers-color-scheme: dark) { ${Object.entries(COLOURS)
  .map(([look, { dark }]) => `.run-chart .${look} { fill: ${dark} }`)
  .join(' ')} }`;
