/** The entry of the page. Renders the app from the JSON that is embedded in the HTML. */

import { render } from 'preact';
import type { LiveUpdate } from '../../report/web/embedded.ts';
import { PAGE_ELEMENT_IDS, type PageData } from '../../report/web/embedded.ts';
import { App } from './app.tsx';
import { initLanguage } from './language/language-switch.tsx';
import { Workspace } from './workspace.ts';

const data = document.getElementById(PAGE_ELEMENT_IDS.data)?.textContent ?? '{}';
const embedded = JSON.parse(data) as PageData;
if (!embedded.hasFrontPage) document.getElementById(PAGE_ELEMENT_IDS.still)?.remove();
initLanguage();
const workspace = new Workspace(embedded);
// `quorate ui` sends the files again whenever they change on disk.
if (embedded.live) {
  new EventSource(embedded.live.changes).onmessage = (event: MessageEvent<string>) => {
    const { files, settings, problems, course } = JSON.parse(event.data) as LiveUpdate;
    workspace.course.set(course);
    workspace.replace(files, problems, settings);
  };
}
render(<App workspace={workspace} />, document.getElementById(PAGE_ELEMENT_IDS.app)!);
