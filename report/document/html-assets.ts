/** The style sheet and script of an HTML report. They work before the replay app has loaded. */

const style = `
body { margin: 0; background: light-dark(#fff, #14181d) }
.report {
  --ink: light-dark(#1b2128, #e3e7ec); --soft: light-dark(#56626f, #9ca7b4);
  --paper: light-dark(#fff, #14181d); --shade: light-dark(#f4f6f8, #1d2228); --rule: light-dark(#dde2e7, #323a43);
  --red: light-dark(#b3261e, #ff9183); --green: light-dark(#17693b, #7fd3a0); --amber: light-dark(#7d5200, #f3d68a);
  box-sizing: border-box; max-width: 1120px; margin: auto; padding: 40px 32px; color: var(--ink);
  font: 15px/1.5 system-ui, "Segoe UI", Roboto, "Noto Sans", sans-serif; overflow-wrap: break-word;
  print-color-adjust: exact; -webkit-print-color-adjust: exact;

  :is(h1, h2, h3, p, ul, dl, dd, pre) { margin: 0 }
  h1 { font-size: 20px; font-weight: 600 }
  h2 { margin: 40px 0 12px; font-size: 19px; font-weight: 600 }
  h3 { font-size: 15px; font-weight: 600 }
  ul { padding-left: 20px; list-style: disc }
  a { color: inherit; text-decoration: none }
  a:hover { text-decoration: underline }
  :is(code, pre, .edit, .stack) { font: 13px/1.5 ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace }
  code { font-size: .88em }
  pre { padding: 8px 12px; border-radius: 6px; background: var(--shade); color: var(--soft); white-space: pre-wrap }
  small { display: block; color: inherit; font-size: 12px; font-weight: 400; line-height: 1.3 }
  dl { display: grid; grid-template-columns: fit-content(35%) minmax(0, 1fr); gap: 4px 16px; font-size: 14px }
  :is(dt, .scope, footer, table + p) { color: var(--soft); font-size: 14px }
  footer { margin-top: 32px }
  .blocks { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px }
  .top { display: flex; justify-content: space-between; align-items: baseline; gap: 16px }

  .is-quiet { --tone: var(--soft); --wash: var(--shade) }
  :is(.is-good, .is-fixed, .is-pass) { --tone: var(--green); --wash: light-dark(#e0f2e6, #1b3626) }
  .is-near { --tone: var(--amber); --wash: light-dark(#fbeec6, #463812) }
  :is(.is-bad, .is-severe, .is-fail) { --tone: var(--red); --wash: light-dark(#fbdcd8, #55261f) }
  .is-unknown { --tone: var(--amber); --wash: repeating-linear-gradient(135deg, var(--shade) 0 6px, var(--rule) 6px 8px) }

  header { display: flex; justify-content: space-between; align-items: center; gap: 20px 48px }
  header > div { min-width: 0 }
  .status { margin-right: 6px; padding: 3px 10px; border-radius: 6px; background: var(--tone); color: var(--paper); font-size: 14px; vertical-align: 2px }
  .verdict { margin: 12px 0 8px; font-size: 28px; font-weight: 600; line-height: 1.25; text-wrap: balance }
  .scores { display: flex; flex: none; gap: 24px; color: var(--soft); font-size: 13px; line-height: 1.3; text-align: center }
  .scores > div { width: 104px }
  .gauge { display: grid; place-content: center; height: 104px; margin-bottom: 8px; border-radius: 50%;
    background: radial-gradient(closest-side, var(--paper) 83%, transparent 85%), conic-gradient(var(--green) var(--share), var(--red) 0) }
  .gauge b { color: var(--ink); font-size: 30px; line-height: 1 }

  .card { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: 10px; padding: 16px 20px; border: 1px solid var(--rule); border-radius: 10px }
  .figure { color: var(--tone); font-size: 18px; font-weight: 700; white-space: nowrap }
  .highlights-blocks { grid-template-columns: repeat(auto-fit, minmax(min(100%, 210px), 1fr)); gap: 16px; font-size: 14px }
  .highlights-blocks .top { flex-direction: column-reverse; gap: 0 }
  .highlights-blocks .figure { font-size: 28px }
  .highlights-blocks p + p { padding-top: 10px; border-top: 1px solid var(--rule); color: var(--soft) }

  table { width: 100%; border-spacing: 3px; font-size: 14px; font-variant-numeric: tabular-nums }
  thead th { color: var(--soft); font-size: 13px; font-weight: 500 }
  th:first-child { width: 34%; padding-right: 12px; font-weight: 400; text-align: left }
  th:is(.is-bad, .is-unknown) { font-weight: 600 }
  th small { color: var(--soft) }
  td { width: 10%; padding: 5px 8px; border-radius: 5px; background: var(--wash, var(--shade)); color: var(--tone); text-align: center }
  td a { display: block }
  td:is(.is-bad, .is-severe) { font-weight: 600 }
  td.is-severe:not(.metered) { background: light-dark(#b3261e, #b8362b); color: #fff }
  td.metered { width: 16%; background: none; text-align: left }
  .meter { position: relative; height: 8px; margin: 2px 0; background: linear-gradient(90deg, var(--tone) var(--share), var(--shade) 0) }
  .meter.is-cut { background: linear-gradient(90deg, var(--tone) 85%, transparent) }
  .meter::after { content: ""; position: absolute; inset: -3px auto -3px var(--limit); border-left: 2px solid var(--ink) }

  .stack { display: flex; gap: 2px; overflow: hidden; border-radius: 6px; color: #fff; font-size: 12px; line-height: 30px }
  .stack div { min-width: 3px; height: 30px; background: var(--part); container-type: inline-size }
  .stack span { display: block; overflow: hidden; padding: 0 8px; text-overflow: ellipsis; white-space: nowrap }
  @container (width < 90px) { .stack span { display: none } }
  .legend dt { color: var(--ink); font-weight: 600; white-space: nowrap }
  .legend dt::before { content: ""; display: inline-block; width: 10px; height: 10px; margin-right: 8px; border-radius: 3px; background: var(--part) }
  .part-0 { --part: #2463ad } .part-1 { --part: #0d7a78 } .part-2 { --part: #7a4fb5 }
  .part-3 { --part: #a8580b } .part-4 { --part: #a83a78 } .part-5 { --part: #4f6d1e } .part-other { --part: #78838f }

  .edit { padding: 8px 12px 10px; border-radius: 6px; background: var(--shade) }
  .edit .top { color: var(--soft) }
  .edit span { display: inline-block; margin-left: 8px }
  del { color: var(--red) }
  ins { color: var(--green); font-weight: 700; text-decoration: none }
  button { padding: 3px 12px; border: 1px solid var(--rule); border-radius: 5px; background: var(--paper); color: var(--ink); font: 13px/1.5 system-ui, sans-serif; cursor: pointer }

  details { border-bottom: 1px solid var(--rule) }
  section + details { margin-top: 40px; border-top: 1px solid var(--rule) }
  summary { padding: 10px 0; font-weight: 600; cursor: pointer }
  details > .blocks { padding-bottom: 16px }

  @media screen and (width < 700px) {
    padding: 24px 14px;
    header { flex-direction: column; align-items: stretch }
    .verdict { font-size: 22px }
    .scores { justify-content: center }
    .card { padding: 14px }
    /* On narrow screens, the row header goes above its cells. */
    :is(table, tbody) { display: block; font-size: 12px }
    thead { display: block; position: sticky; top: 0; z-index: 1; padding: 4px 0; background: var(--paper) }
    thead th { font-size: 10px; white-space: nowrap }
    thead th:first-child { display: none }
    tr { display: flex; flex-wrap: wrap; gap: 2px }
    :is(td, td.metered, thead th) { flex: 1 1 0; min-width: 0; padding-inline: 1px }
    td.metered { flex: 2 1 0 }
    td { align-content: center; font-size: 11px }
    td small { display: none }
    dl { display: block }
    dd { padding-bottom: 6px }
    tbody th:first-child { width: 100%; padding: 10px 0 0; font-size: 14px }
  }
  @media print {
    color-scheme: light; padding: 0; zoom: .75;
    :is(.card, tr, header) { break-inside: avoid }
    :is(h2, summary) { break-after: avoid }
    :is(button, .hint) { display: none }
  }
}`;

/** Copies with `execCommand`, since `navigator.clipboard` requires HTTPS. */
const script = `
for (const button of document.querySelectorAll('button[data-copy]')) {
  button.hidden = false;
  button.onclick = () => {
    const area = document.createElement('textarea');
    area.value = button.dataset.copy;
    button.after(area);
    area.select();
    button.textContent = document.execCommand('copy') ? 'Copied' : 'Not copied';
    area.remove();
    button.focus();
    setTimeout(() => (button.textContent = 'Copy'), 2000);
  };
}
onbeforeprint = () => document.querySelectorAll('.report details').forEach((folded) => (folded.open = true));`;

export const HTML_ASSETS = { style, script };
