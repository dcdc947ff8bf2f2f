/** Finds texts of a page that cover each other, in its elements and on its canvas, and texts that a line crosses. */

import type { BrowserContext, Page } from 'playwright-core';

export interface TextBox {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A canvas does not keep its texts, so this notes those of the last frame. */
const RECORDER = `{
  const canvas = CanvasRenderingContext2D.prototype;
  const { clearRect, fillText } = canvas;
  canvas.clearRect = function (...area) {
    this.canvas.texts = [];
    clearRect.apply(this, area);
  };
  canvas.fillText = function (text, x, y) {
    const { x: left, y: middle } = this.getTransform().transformPoint({ x, y });
    const right = left + this.measureText(text).width;
    this.canvas.texts?.push({ text, left, right, top: middle - 5, bottom: middle + 5 });
    fillText.call(this, text, x, y);
  };
}`;

/** Each line of each text, cut to what the elements around it let through. */
const SHOWN_TEXTS = `(() => {
  const boxes = [];
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (node.data.trim() === '' || !node.parentElement.checkVisibility()) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    // A line that ends in an ellipsis has two boxes with the same corner.
    const lines = new Map([...range.getClientRects()].map((box) => [box.left + ' ' + box.top, box]));
    for (let { left, top, right, bottom } of lines.values()) {
      for (let around = node.parentElement; around; around = around.parentElement) {
        if (getComputedStyle(around).overflow === 'visible') continue;
        const edge = around.getBoundingClientRect();
        [left, top] = [Math.max(left, edge.left), Math.max(top, edge.top)];
        [right, bottom] = [Math.min(right, edge.right), Math.min(bottom, edge.bottom)];
      }
      boxes.push({ text: node.data, left, top, right, bottom });
    }
  }
  return boxes;
})()`;

/** A column of dark pixels that is taller than any letter is a line. It needs the light theme. */
const CROSSED_TEXTS = `(() => {
  const canvas = document.querySelector('canvas');
  const context = canvas.getContext('2d');
  const isDark = (pixels) => pixels.every((value, at) => (at % 4 === 3 ? value > 200 : value < 130));
  const isCrossed = ({ left, right, top, bottom }) => {
    for (let x = Math.ceil(left); x < right; x++)
      if (isDark(context.getImageData(x, top - 2, 1, bottom - top + 4).data)) return true;
    return false;
  };
  return canvas.texts.filter(isCrossed).map(({ text }) => text);
})()`;

const TWO_FRAMES =
  'new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))';
/** The boxes of neighbouring lines touch. */
const TOLERANCE_PX = 2;

/** Call it before a page is opened. */
export async function recordCanvasTexts(context: BrowserContext): Promise<void> {
  await context.addInitScript(RECORDER);
}

export async function paintedTexts(page: Page): Promise<TextBox[]> {
  await page.evaluate(TWO_FRAMES);
  return page.evaluate("document.querySelector('canvas')?.texts ?? []");
}

/** Returns the texts of the canvas that a vertical line runs through. */
export async function crossedLabels(page: Page): Promise<string[]> {
  await page.evaluate(TWO_FRAMES);
  return page.evaluate(CROSSED_TEXTS);
}

/** Returns each pair as `one | other`. */
export async function overlappingLabels(page: Page): Promise<string[]> {
  const painted = await paintedTexts(page);
  const shown = await page.evaluate<TextBox[]>(SHOWN_TEXTS);
  return [painted, shown].flatMap((boxes) =>
    boxes.flatMap((box, at) =>
      boxes
        .slice(at + 1)
        .filter((other) => overlap(box, other))
        .map((other) => `${box.text} | ${other.text}`),
    ),
  );
}

function overlap(a: TextBox, b: TextBox): boolean {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return width > TOLERANCE_PX && height > TOLERANCE_PX;
}
