/** Drawing primitives for the canvas: boxes, lines, and text that is truncated to fit. */

import type { Point } from './chain.ts';
import type { Theme } from './theme.ts';

const FONT_PX = 11;
const PADDING = 4;
/** How far a line stays from a text. If it came closer, it would still seem to cross it. */
const CLEARANCE = 2.5;

/** The room that a text takes. */
interface TextArea {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export class CanvasPen {
  private readonly widths = new Map<string, number>();
  /** The texts drawn so far, measured from the corner of the canvas. */
  private readonly texts: TextArea[] = [];

  constructor(
    readonly context: CanvasRenderingContext2D,
    readonly theme: Theme,
  ) {
    this.font(false);
    context.textBaseline = 'middle';
  }

  font(isBold: boolean): void {
    this.context.font = `${isBold ? '600 ' : ''}${FONT_PX}px ${this.theme.font}`;
  }

  box(x0: number, y: number, x1: number, height: number, colour: string): void {
    this.context.fillStyle = colour;
    this.context.fillRect(x0, y, Math.max(1, x1 - x0), height);
  }

  outline(x0: number, y: number, x1: number, height: number, colour: string): void {
    this.context.strokeStyle = colour;
    this.context.lineWidth = 1;
    this.context.strokeRect(x0 + 0.5, y + 0.5, Math.max(0, x1 - x0 - 1), height - 1);
  }

  vertical(x: number, y0: number, y1: number, colour: string, width = 1): void {
    this.box(Math.round(x - width / 2), y0, Math.round(x - width / 2) + width, y1 - y0, colour);
  }

  /** Like `vertical`, but leaves a gap at each text that is already drawn. */
  verticalAroundTexts(x: number, y0: number, y1: number, colour: string, width = 1): void {
    const origin = this.origin();
    const crossed = this.texts
      .filter(({ left, right }) => left < origin.x + x && origin.x + x < right)
      .sort((a, b) => a.top - b.top);

    let from = Math.min(y0, y1);
    const end = Math.max(y0, y1);
    for (const { top, bottom } of crossed) {
      const to = Math.min(end, top - origin.y);
      if (from < to) this.vertical(x, from, to, colour, width);
      from = Math.max(from, bottom - origin.y);
    }
    if (from < end) this.vertical(x, from, end, colour, width);
  }

  /** Where (0, 0) is on the canvas after the current translation, in CSS pixels. */
  private origin(): Point {
    const { a: ratio, e, f } = this.context.getTransform();
    return { x: e / ratio, y: f / ratio };
  }

  /** Calls `draw` with its output clipped to a rectangle. */
  clipped(x: number, y: number, width: number, height: number, draw: () => void): void {
    this.context.save();
    this.context.beginPath();
    this.context.rect(x, y, width, height);
    this.context.clip();
    draw();
    this.context.restore();
  }

  dot(x: number, y: number, radius: number, colour: string): void {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.context.fillStyle = colour;
    this.context.fill();
  }

  text(text: string, x: number, y: number, colour: string): void {
    this.context.fillStyle = colour;
    this.context.fillText(text, x, y);

    const origin = this.origin();
    const [left, middle] = [origin.x + x, origin.y + y];
    this.texts.push({
      left: left - CLEARANCE,
      right: left + this.widthOf(text) + CLEARANCE,
      top: Math.floor(middle - FONT_PX / 2 - CLEARANCE),
      bottom: Math.ceil(middle + FONT_PX / 2 + CLEARANCE),
    });
  }

  /** Draws a text between `x0` and `x1`, truncated if needed, or nothing if three characters do not fit. */
  textIn(text: string, x0: number, x1: number, y: number, colour: string): void {
    const start = Math.max(0, x0) + PADDING;
    const fitting = this.fit(text, x1 - start - PADDING / 2);
    if (fitting !== '') this.text(fitting, start, y, colour);
  }

  fit(text: string, room: number): string {
    const width = this.widthOf(text);
    if (width <= room) return text;
    for (let letters = Math.floor((room / width) * text.length) - 1; letters >= 3; letters--) {
      const start = `${text.slice(0, letters).trimEnd()}…`;
      if (this.widthOf(start) <= room) return start;
    }
    return '';
  }

  /** Like `fit`, but leaves out the middle, since names of hosts differ at their ends. */
  fitEnds(text: string, room: number): string {
    let fitting = text;
    for (let half = text.length >> 1; half > 0 && this.widthOf(fitting) > room; half--)
      fitting = `${text.slice(0, half)}…${text.slice(-half)}`;
    return fitting;
  }

  widthOf(text: string): number {
    const known = this.widths.get(text);
    if (known !== undefined) return known;
    const { width } = this.context.measureText(text);
    this.widths.set(text, width);
    return width;
  }
}
