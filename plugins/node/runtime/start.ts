/** Starts a script as a Node process: a new context, its modules, and its event loop. */

import { createContext, runInContext } from 'node:vm';
import { GuestSystem, reportIgnoredDirectory } from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';
import { MODULES } from '../modules/index.ts';
import { AWAIT_MAIN, type NodeProcess } from '../modules/process.ts';
import { addGlobals } from './globals.ts';
import { Loader } from './loader.ts';
import { Loop } from './loop.ts';
import { Project } from './project.ts';
import { prepareRealm } from './realm.ts';
import { refusal } from './refusal.ts';
import type { Launch, Runtime } from './runtime.ts';

export function startNode(sys: System, launch: Launch): void {
  const guest = new GuestSystem(sys);
  const project = new Project(launch.name, launch.script);
  const loop = new Loop(guest, (file) => project.hasShown(file));
  const context = createContext();

  const modules = new Map<string, unknown>();
  const runtime: Runtime = {
    sys,
    guest,
    launch,
    loop,
    project,
    global: runInContext('globalThis', context),
    builtin<T>(name: string): T {
      if (!Object.hasOwn(MODULES, name)) throw refusal(runtime, `node:${name}`);
      if (!modules.has(name)) modules.set(name, MODULES[name]!(runtime));
      return modules.get(name) as T;
    },
    requireFrom: (file) => loader.requireFrom(file),
  };
  const loader = new Loader(runtime, context);

  guest.placeDirectory(project.home);
  if (sys.cwd !== project.home) reportIgnoredDirectory(sys);
  sys.cwd = project.home;
  prepareRealm(runtime);
  addGlobals(context, runtime);
  loop.run(() => runtime.builtin<NodeProcess>('process')[AWAIT_MAIN](loader.runMain()));
  loop.run(launch.onLoaded);
}
