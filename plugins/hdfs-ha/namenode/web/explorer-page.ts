/** `explorer.html`: the directories of HDFS, which the browser reads through WebHDFS. */

import type { System } from '../../../../core/plugin/index.ts';
import { FRAMES, type HttpResponse, htmlDocument, webPage } from '../../../hadoop-common/api.ts';

export const EXPLORER = '/explorer.html';

/** The page's script. It reads the directory from the URL fragment: `explorer.html#/user/root`. */
const SCRIPT = `
const add = (parent, tag, text, more = {}) =>
  parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }, more));
const encoded = (path) => path.split('/').map(encodeURIComponent).join('/');
const url = (path, op) => '/webhdfs/v1' + encoded(path) + '?op=' + op;
const link = (cell, text, path) => add(cell, 'a', text, { href: '#' + encoded(path) });
// People also type paths there: a \`%\` can stand for itself.
const typed = () => {
  const text = location.hash.slice(1).replace(/%(?![\\da-f]{2})/gi, '%25');
  return '/' + decodeURIComponent(text).replace(/^\\/+|\\/+$/g, '');
};
async function show() {
  const path = typed();
  const place = document.querySelector('h1');
  const table = document.querySelector('table');
  const response = await fetch(url(path, 'LISTSTATUS'));
  const isJson = /json/.test(response.headers.get('Content-Type'));
  const refused = { message: response.status + ' ' + response.statusText };
  const answer = isJson ? await response.json() : { RemoteException: refused };
  const above = path === '/' ? '' : path;
  place.textContent = '';
  link(place, '/', '/');
  above.split('/').slice(1).forEach((name, at, names) => {
    add(place, 'span', at === 0 ? ' ' : ' / ');
    link(place, name, '/' + names.slice(0, at + 1).join('/'));
  });
  table.textContent = '';
  if (answer.RemoteException) return add(add(table, 'tr', ''), 'td', answer.RemoteException.message);
  const heads = add(table, 'tr', '');
  for (const head of ['Name', 'Permission', 'Owner', 'Group', 'Size', 'Last modified', 'Replication']) {
    add(heads, 'th', head);
  }
  for (const entry of answer.FileStatuses.FileStatus) {
    const row = add(table, 'tr', '');
    const isFile = entry.type === 'FILE';
    // The list of a file has the file itself, without a name.
    const child = entry.pathSuffix ? above + '/' + entry.pathSuffix : path;
    const name = child.slice(child.lastIndexOf('/') + 1);
    if (isFile) add(add(row, 'td', ''), 'a', name, { href: url(child, 'OPEN') });
    else link(add(row, 'td', ''), name + '/', child);
    const time = new Date(entry.modificationTime).toISOString().slice(0, 19).replace('T', ' ');
    const facts = [entry.permission, entry.owner, entry.group, isFile ? entry.length : '', time];
    for (const fact of [...facts, isFile ? entry.replication : '']) add(row, 'td', fact);
  }
}
addEventListener('hashchange', show);
show();
`;

export function explorerPage(sys: System): HttpResponse {
  const body = `<h1>/</h1>\n<div><table></table></div>\n<script>${SCRIPT}</script>\n`;
  const links = [{ text: 'Namenode information', path: '/dfshealth.html' }];
  const html = htmlDocument('Browsing HDFS', links, body);
  return webPage(sys, html, { type: 'text/html;charset=utf-8', headers: FRAMES });
}
