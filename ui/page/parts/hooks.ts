/** Shared hooks: stores, asynchronous values, element sizes and media queries. */

import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { Store } from '../store.ts';

export function useStore<T>(store: Store<T>): T {
  const [value, setValue] = useState<T>(() => store.value);
  useLayoutEffect(() => {
    // Wraps the value in a function, because `setValue` would call a value that is itself a function.
    setValue(() => store.value);
    return store.subscribe((next) => setValue(() => next));
  }, [store]);
  return value;
}

/**
 * Returns the result or the error of `load`, which is called again when `inputs` change. Both are undefined
 * until it has finished. `load` may return undefined to load nothing.
 */
export function useLoaded<T>(
  load: () => Promise<T> | undefined,
  inputs: readonly unknown[],
): readonly [value?: T, error?: Error] {
  const [outcome, setOutcome] = useState<readonly [value?: T, error?: Error]>([]);
  useEffect(() => {
    let isCurrent = true;
    setOutcome([]);
    load()?.then(
      (value) => isCurrent && setOutcome([value]),
      (error: Error) => isCurrent && setOutcome([undefined, error]),
    );

    return () => {
      isCurrent = false;
    };
  }, inputs);
  return outcome;
}

/** Adds an event listener, and returns a function that removes it. */
export function listen(target: EventTarget | null, type: string, listener: () => void): () => void {
  target?.addEventListener(type, listener);
  return () => target?.removeEventListener(type, listener);
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The inner size of an element, kept up to date. */
export function useSize(element: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const observed = element.current!;
    const measure = () => setSize({ width: observed.clientWidth, height: observed.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(observed);
    measure();
    return () => observer.disconnect();
  }, [element]);
  return size;
}

/** Whether the user prefers a dark colour scheme. */
export function useDarkMode(): boolean {
  return useMedia('(prefers-color-scheme: dark)');
}

/** Whether the page is narrow. The breakpoint must match the style sheets. */
export function useNarrowLayout(): boolean {
  return useMedia('(max-width: 899px)');
}

function useMedia(text: string): boolean {
  const [query] = useState(() => matchMedia(text));
  const [matches, setMatches] = useState(query.matches);
  useEffect(() => listen(query, 'change', () => setMatches(query.matches)), [query]);
  return matches;
}

/** The height of the browser viewport, excluding a phone's on-screen keyboard. */
export function useVisibleHeight(): number {
  const measure = () =>
    visualViewport ? visualViewport.height * visualViewport.scale : innerHeight;
  const [height, setHeight] = useState(measure);
  useEffect(() => listen(visualViewport, 'resize', () => setHeight(measure())), []);
  return height;
}
