/** The interactive terminal of a host, rendered by xterm.js. */

import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { useEffect, useRef } from 'preact/hooks';
import { t } from '../language/language.ts';
import { useDarkMode } from '../parts/hooks.ts';
import type { TerminalState } from './terminal-state.ts';

interface LiveTerminalProps {
  readonly state: TerminalState;
  readonly host: string;
  readonly isFocused: boolean;
  onFocus(): void;
}

export function LiveTerminal({ state, host, isFocused, onFocus }: LiveTerminalProps) {
  const frame = useRef<HTMLDivElement>(null);
  const terminalRef = useRef<Terminal>(null);
  const isDark = useDarkMode();

  useEffect(() => {
    const element = frame.current!;
    const terminal = new Terminal({
      fontFamily: getComputedStyle(element).fontFamily,
      fontSize: 12,
      scrollback: 5_000,
      screenReaderMode: true,
      theme: themeOf(element),
    });
    terminalRef.current = terminal;

    const fit = new FitAddon();
    terminal.loadAddon(fit);
    terminal.open(element);
    terminal.textarea?.setAttribute('aria-label', t('Terminal of {host}', { host }));
    fit.fit();

    const detach = state.attach({
      get columns() {
        return terminal.cols;
      },
      write: (text) => terminal.write(text),
      // Clear with an escape sequence, because `terminal.reset` would overtake queued writes.
      clear: () => terminal.write('\x1bc'),
    });
    forwardInput(terminal, state);

    const observer = new ResizeObserver(() => {
      fit.fit();
      state.draw();
      // Scrolls after a resize, so that a phone's on-screen keyboard does not hide the prompt.
      terminal.scrollToBottom();
    });
    observer.observe(element);

    return () => {
      observer.disconnect();
      detach();
      terminal.dispose();
    };
  }, [state]);

  useEffect(() => {
    terminalRef.current!.options.theme = themeOf(frame.current!);
  }, [isDark]);
  useEffect(() => {
    if (isFocused) terminalRef.current!.focus();
  }, [isFocused]);

  return <div class="live-terminal" ref={frame} onFocusCapture={onFocus} />;
}

function forwardInput(terminal: Terminal, state: TerminalState): void {
  terminal.onData((data) => state.receive(data));

  let isKeyDown = false;
  terminal.attachCustomKeyEventHandler(({ type, key, shiftKey }) => {
    isKeyDown = type !== 'keyup';
    // Tab completes the line. On an empty line it moves the focus out, as Shift-Tab always does.
    return key !== 'Tab' || !(shiftKey || state.isEmpty);
  });

  // Reset on blur, because the keyup event can go elsewhere, such as to an editor that the key opened.
  terminal.textarea?.addEventListener('blur', () => {
    isKeyDown = false;
  });
  // Forwards input without a key event, such as dictation, which xterm drops in screen reader mode.
  terminal.textarea?.addEventListener('input', (event) => {
    const { inputType, data } = event as InputEvent;
    if (inputType === 'insertText' && data && !isKeyDown) state.receive(data);
  });
}

function themeOf(element: Element) {
  const style = getComputedStyle(element);
  const colour = (name: string) => style.getPropertyValue(name).trim();
  return {
    background: colour('--surface'),
    foreground: colour('--text'),
    cursor: colour('--accent'),
    cursorAccent: colour('--surface'),
    yellow: colour('--lock'),
    selectionBackground: colour('--follows'),
  };
}
