/** Starts the engine in a worker: from the page itself, or from the file beside it. */

import { proxy, wrap } from 'comlink';
import { ELEMENTS } from '../../core/report/web/embedded.ts';
import type { Engine } from '../engine/protocol.ts';

export function startEngine(onCrash: (message: string) => void): Engine {
  const worker = new Worker(addressOfEngine());
  worker.onerror = (event) => onCrash(event.message || 'the engine did not start');
  const remote = wrap<Engine>(worker) as unknown as Engine;
  // Functions stay here; the engine gets a message port that calls them.
  return {
    open: (...opening) => remote.open(...opening),
    play: (request, progress) => remote.play(request, progress && proxy(progress)),
    stop: () => remote.stop(),
    events: (run, query) => remote.events(run, query),
    causes: (run, event) => remote.causes(run, event),
    forget: (run) => remote.forget(run),
    sit: (request, tell) => remote.sit(request, proxy(tell)),
  };
}

function addressOfEngine(): string {
  const text = document.getElementById(ELEMENTS.engine)?.textContent;
  if (!text) return 'engine.js';
  return URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
}
