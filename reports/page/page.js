"use strict";
// Everything that is shown is in the data, and becomes text, never markup.
const data = JSON.parse(document.getElementById("data").textContent);
const word = n => data.words[n];
const find = id => document.getElementById(id);
const count = data.at.length;
const wrong = new Set(data.wrong);
const told = [...new Set([...data.story, ...data.wrong])].sort((a, b) => a - b);
const isTold = new Set(told);
const seconds = us => (us / 1e6).toFixed(6) + "s";

const raised = b => 19 * (b.row || 0); // faults have the first lane, and pile up above it
const rowHeight = 38, head = 34 + data.bars.reduce((most, b) => Math.max(most, raised(b)), 0), markSize = 9, letter = 6.1;
const view = { zoom: 1, real: false, messages: false, past: false, event: 0, x: [], paper: matchMedia("print").matches };
const bareHeader = 20; // bytes of an answer that has nothing else
const paperWidth = 550; // what a sheet has beside the names

// ---- the diagram

function make(kind, attributes, parent, text) {
  const e = document.createElementNS("http://www.w3.org/2000/svg", kind);
  for (const [name, value] of Object.entries(attributes)) e.setAttribute(name, value);
  if (text !== undefined) e.textContent = text;
  if (parent) parent.append(e);
  return e;
}

const middle = lane => head + lane * rowHeight + rowHeight / 2;

// The diagram opens on the events from the first step of the timeline to the last, with a margin on both sides.
const anchors = told.length > 1 ? told : [...new Set([0, ...told, count - 1])];
const firstStep = anchors[0], lastStep = anchors[anchors.length - 1];
const margin = () => Math.min(60, find("scroller").clientWidth / 14);
const sum = all => all.reduce((a, b) => a + b, 0);

// spacing returns the distance of each event from the one before it, so that the steps fill a width. Steps stand apart,
// however close they were. The rest of the width goes to the gaps in which time passed, or much happened.
function spacing(room) {
  const gaps = anchors.slice(1).map((to, n) => [anchors[n], to]), least = Math.min(27, room / gaps.length);
  const weights = gaps.map(([from, to]) => Math.log1p(to - from) + 2 * Math.log1p(Math.max(0, data.at[to] - data.at[from]) / 1e5));
  const spare = (room - least * gaps.length) / sum(weights);
  const outside = Math.min(4, (view.paper ? 50 : 2000) / (count - (lastStep - firstStep)));
  const widths = new Array(count).fill(outside);
  gaps.forEach(([from, to], n) => widths.fill((least + spare * weights[n]) / (to - from), from + 1, to + 1));
  return widths;
}

// place gives each event its x, and returns the width of the drawing.
function place() {
  const room = view.paper ? paperWidth - 70 : find("scroller").clientWidth - 2 * margin();
  const zoom = view.paper ? 1 : view.zoom, whole = Math.max(1, data.at[count - 1] - data.at[0]);
  const span = view.paper ? whole : Math.max(whole / 50, data.at[lastStep] - data.at[firstStep]);
  let x = 20;
  view.x = view.real ? data.at.map(at => 20 + (at - data.at[0]) / span * room * zoom) : spacing(room).map(w => x += w * zoom);
  return view.x[count - 1] + 40;
}

// fit brings all steps into view.
function fit() {
  view.zoom = 1;
  draw();
  find("scroller").scrollLeft = view.x[firstStep] - margin();
}

// sparse returns a filter that passes one mark of a key in so many pixels. Zooming in shows the others.
function sparse(pixels) {
  const previous = new Map();
  return (key, x) => {
    if (x - (previous.get(key) ?? -Infinity) < pixels) return false;
    previous.set(key, x);
    return true;
  };
}

// xOf finds a place for an instant between two events.
function xOf(us) {
  let low = 0, high = count - 1;
  while (low < high) {
    const mid = (low + high) >> 1;
    if (data.at[mid] < us) low = mid + 1; else high = mid;
  }
  if (low === 0 || data.at[low] === data.at[low - 1]) return view.x[low];
  const share = (us - data.at[low - 1]) / (data.at[low] - data.at[low - 1]);
  return view.x[low - 1] + Math.min(1, share) * (view.x[low] - view.x[low - 1]);
}

function draw() {
  const width = place(), height = head + data.lanes.length * rowHeight + 6;
  const svg = make("svg", { width, height, viewBox: `0 0 ${width} ${height}` });
  patterns(svg);
  for (const i of wrong) make("rect", { class: "band", x: view.x[i] - 12, y: head, width: 24, height: height - head }, svg);
  data.lanes.forEach((_, lane) => make("line", { class: "row", x1: 0, x2: width, y1: middle(lane), y2: middle(lane) }, svg));
  for (const b of data.bars) if (b.kind === "fault") shade(svg, b);
  if (data.messages) messages(svg);
  ticks(svg);
  const free = sparse(5); // many short holds must not merge into one long one
  for (const b of data.bars) if (b.kind === "fault" || span(b).width > 2 || free(b.lane + b.kind, view.x[b.from])) bar(svg, b);
  stages(svg);
  view.cursor = make("line", { class: "cursor", y1: 16, y2: height }, svg);
  steps(svg);
  view.beyond = make("g", {}, svg);
  find("scroller").replaceChildren(svg);
  mark();
}

function patterns(svg) {
  const defs = make("defs", {}, svg);
  const hatch = make("pattern", { id: "hatch", width: 6, height: 6, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" }, defs);
  make("line", { class: "hatch", x1: 0, x2: 0, y1: 0, y2: 6 }, hatch);
  const cross = make("pattern", { id: "cross", width: 5, height: 5, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" }, defs);
  make("line", { class: "cross", x1: 0, x2: 0, y1: 0, y2: 5 }, cross);
}

const span = b => ({ x: view.x[b.from], width: Math.max(2, view.x[b.to] - view.x[b.from]) });

function shade(svg, b) {
  for (const lane of b.on || []) make("rect", { class: "shade", ...span(b), y: head + lane * rowHeight, height: rowHeight }, svg);
}

// heights are where in its lane a bar stands, and how high it is.
const heights = { fault: [-8, 16], hold: [-8, 16], overdue: [9, 6], session: [11, 2], value: [-9, 18] };
const fills = { overdue: "url(#hatch)", down: "url(#cross)" };

function bar(svg, b) {
  const [from, height] = heights[b.kind] || [-5, 10], where = span(b);
  const r = make("rect", { class: "bar " + b.kind, ...where, y: middle(b.lane) + from - raised(b), height }, svg);
  if (fills[b.kind]) r.setAttribute("fill", fills[b.kind]);
  make("title", {}, r, word(b.text));
  if (height < 16) return;
  const text = word(b.text), [x, room] = gap(b, text.length * letter), letters = Math.floor(room / letter);
  if (b.kind === "fault" && letters < text.length) { // a short fault has its label beside it
    if (isFreeAfter(b, text.length * letter)) return make("text", { x: where.x + where.width + markSize + 3, y: middle(b.lane) + 4 - raised(b) }, svg, text);
  }
  if (letters < 2) return;
  const label = make("text", { x, y: middle(b.lane) + 4 - raised(b) }, svg, text.length > letters ? text.slice(0, letters - 1) + "…" : text);
  if (b.kind !== "value") label.setAttribute("class", "on");
}

// isFreeAfter reports whether so many pixels after a fault have no other fault of its row.
function isFreeAfter(b, pixels) {
  const end = view.x[b.to] + markSize + pixels;
  return !data.bars.some(o => o !== b && o.kind === "fault" && raised(o) === raised(b) && o.from >= b.from && view.x[o.from] < end);
}

// gap is where a bar has room for its label between the steps that stand on it: the first place
// that is wide enough, or the widest.
function gap(b, needed) {
  const where = span(b), marks = told.filter(i => !b.row && data.lane[i] === b.lane && i >= b.from && i <= b.to).map(i => [view.x[i], wrong.has(i) ? 1.42 * markSize : markSize]);
  let best = [0, 0], from = where.x + 4;
  for (const [x, size] of [...marks, [where.x + where.width, 0]]) {
    const room = x - size - 2 - from;
    if (room > best[1] && best[1] < needed) best = [from, room];
    from = x + size + 3;
  }
  return best;
}

// ticks are the events that the story does not tell: one path for each lane, since there are many.
function ticks(svg) {
  const paths = data.lanes.map(() => []), free = sparse(4);
  data.lane.forEach((lane, i) => {
    if (!isTold.has(i) && lane >= 0 && free(lane, view.x[i])) paths[lane].push(`M${view.x[i].toFixed(1)} ${middle(lane) - 4}v8`);
  });
  for (const p of paths) if (p.length) make("path", { class: "tick", d: p.join("") }, svg);
}

// stages mark where a server has logged, committed and applied: a square and a triangle above its bar, a dot below.
function stages(svg) {
  const shapes = ["m-2 -11h4v4h-4z", "m0 -18l3 6h-6z", "m-2 10a2 2 0 1 0 4 0a2 2 0 1 0 -4 0"];
  data.stages.forEach((events, n) => {
    const free = sparse(8), drawn = events.filter(i => free(data.lane[i], view.x[i]));
    make("path", { class: "stage", d: drawn.map(i => `M${view.x[i].toFixed(1)} ${middle(data.lane[i])}${shapes[n]}`).join("") }, svg);
  });
}

// messages are drawn where they arrive; those between servers, and those that say next to nothing,
// such as pings, when somebody asks for them.
function messages(svg) {
  const server = data.lanes.map((_, lane) => data.servers.includes(lane)), last = data.at[count - 1];
  const lines = data.messages.filter(m => m[0] <= last && (view.messages || m[3] > bareHeader && !(server[m[1]] && server[m[2]])));
  const arrow = ([us, from, to]) => {
    const down = Math.sign(to - from) * 5, x = xOf(us).toFixed(1);
    return `M${x} ${middle(from)}V${middle(to)}m-2.5 ${-down}l2.5 ${down}l2.5 ${-down}`;
  };
  const free = sparse(view.messages ? 0 : 14), drawn = lines.filter(([us, from, to]) => free(`${from} ${to}`, xOf(us)));
  make("path", { class: "message", d: drawn.map(arrow).join("") }, svg);
}

// steps are the events of the story, with their numbers, and above them when they were.
function steps(svg) {
  const last = {};
  let time = -100;
  for (const i of told) {
    const x = view.x[i], y = middle(data.lane[i]), bad = wrong.has(i) ? " wrong" : "";
    if (x - time > 54) {
      make("text", { class: "time", x: x - 4, y: 12 }, svg, (data.at[i] / 1e6).toFixed(4) + "s");
      time = x;
    }
    const at = last[data.lane[i]] = Math.max(x, (last[data.lane[i]] ?? -100) + 2.6 * markSize), size = markSize; // no number covers another
    if (at > x) make("line", { class: "row", x1: x, x2: at, y1: y - size - 3, y2: y - size }, svg);
    const shape = bad ? make("rect", { x: at - size, y: y - size, width: 2 * size, height: 2 * size, transform: `rotate(45 ${at} ${y})` }, svg) : make("circle", { cx: at, cy: y, r: size }, svg);
    shape.setAttribute("class", "step" + bad);
    if (data.story.includes(i)) make("text", { class: "number" + bad, x: at, y: y + 4 }, svg, data.story.indexOf(i) + 1);
  }
}

function names() {
  find("names").replaceChildren(...[null, ...data.lanes].map((n, row) => {
    const e = document.createElement("div");
    e.style.height = (n === null ? head : rowHeight) + "px";
    if (n !== null) e.textContent = word(n).replace("resource ", "") + data.versions[row - 1];
    return e;
  }));
}

// nearest is the event under the pointer: that of the lane, if it has one close by.
function nearest(e) {
  const box = find("scroller").firstChild.getBoundingClientRect();
  const x = e.clientX - box.left, lane = Math.floor((e.clientY - box.top - head) / rowHeight);
  let best = 0, least = Infinity;
  for (let i = 0; i < count; i++) {
    const d = Math.abs(view.x[i] - x) + (data.lane[i] === lane ? 0 : 12) + (isTold.has(i) ? 0 : 2);
    if (d < least) [best, least] = [i, d];
  }
  return best;
}

function zoom(by) {
  const s = find("scroller"), offset = Math.min(Math.max(view.x[view.event] - s.scrollLeft, margin()), s.clientWidth - margin());
  view.zoom = Math.min(200, view.zoom * Math.max(by, s.clientWidth / s.scrollWidth)); // out as far as the whole run
  draw();
  s.scrollLeft = view.x[view.event] - offset; // the selected event stays in view
}

// ---- time travel

// state returns what everybody has behind an event, and what was there before it.
function state(event) {
  const now = new Map(), before = new Map();
  for (let i = 0; i <= event; i++) {
    const c = data.changes[i];
    for (let k = 0; k < c.length; k += 3) {
      const of = word(c[k]), what = word(c[k + 1]);
      if (!now.has(of)) now.set(of, new Map());
      if (i === event) before.set(of + "\n" + what, now.get(of).get(what) ?? "");
      if (word(c[k + 2])) now.get(of).set(what, word(c[k + 2])); else now.get(of).delete(what);
    }
  }
  return { now, before };
}

function element(kind, text, name) {
  const e = document.createElement(kind);
  if (text !== undefined) e.textContent = text;
  if (name) e.className = name;
  return e;
}

const rank = what => { const n = data.order.indexOf(what); return n < 0 ? data.order.length : n; };

function card(of, now, before) {
  const box = element("article"), list = element("dl");
  const gone = [...before.keys()].filter(k => k.startsWith(of + "\n")).map(k => k.slice(of.length + 1)).filter(w => !now.has(w));
  for (const what of [...now.keys(), ...gone].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))) {
    const was = before.get(of + "\n" + what), dd = element("dd");
    if (was !== undefined) dd.className = "changed";
    if (was) dd.append(element("del", was), " ");
    dd.append(now.get(what) ?? "gone");
    list.append(element("dt", what), dd);
  }
  box.append(element("h3", of), list);
  return box;
}

// inFlight lists the messages that have been sent, and will arrive.
function inFlight(now) {
  const box = element("article"), all = data.messages.filter(([at, , , , took]) => at - took <= now && now < at);
  const lines = all.map(([at, from, to, bytes]) => `${word(data.lanes[from])} to ${word(data.lanes[to])}: ${bytes} bytes, due at ${seconds(at)}`);
  box.append(element("h3", "messages in flight"), ...(lines.length ? lines : ["none"]).map(line => element("p", line)));
  return box;
}

// tree shows each znode once, and where it is: servers may be behind each other.
function tree({ now, before }) {
  const owners = data.trees.map(word).filter(of => now.has(of));
  const paths = new Set(owners.flatMap(of => [...now.get(of).keys(), ...[...before.keys()].filter(k => k.startsWith(of + "\n")).map(k => k.slice(of.length + 1))]));
  const table = element("table"), titles = element("tr");
  table.append(element("caption", "The znodes created in this history, on each server"), titles);
  titles.append(element("th", "znode"), ...owners.map(of => element("th", of.replace("tree of ", ""))));
  for (const path of [...paths].sort()) {
    const row = element("tr");
    row.append(element("td", path));
    for (const of of owners) row.append(element("td", now.get(of).get(path) ?? "–", before.has(of + "\n" + path) ? "changed" : ""));
    table.append(row);
  }
  find("tree").replaceChildren(...(paths.size ? [table] : []));
}

function mark() {
  const x = view.x[view.event];
  view.cursor.setAttribute("x1", x);
  view.cursor.setAttribute("x2", x);
  fade();
}

// fade hides what cannot have influenced the event that is shown, if that is known of it: in each lane all that is
// behind some event.
function fade() {
  const last = view.past && data.pasts[view.event], end = view.x[count - 1] + 40;
  view.beyond.replaceChildren();
  (last || []).forEach((event, lane) => {
    const x = event < 0 ? 0 : view.x[event] + markSize + 2;
    make("rect", { class: "beyond", x, y: head + lane * rowHeight, width: Math.max(0, end - x), height: rowHeight }, view.beyond);
  });
}

// show goes to an event: everything on the page is as it was then.
function show(event, scroll) {
  view.event = Math.min(count - 1, Math.max(0, event));
  find("moment").value = view.event;
  const line = find("event"), was = state(view.event), nth = data.story.indexOf(view.event);
  line.textContent = `${seconds(data.at[view.event])}  ${word(data.text[view.event])}`;
  line.append(element("span", `(event ${view.event + 1} of ${count}${nth < 0 ? "" : ", step " + (nth + 1) + " of the timeline"})`, "hint"));
  line.className = wrong.has(view.event) ? "wrong" : "";
  const lanes = data.lanes.map(word), own = lanes[data.lane[view.event]];
  const all = [own, ...lanes.filter(of => of !== own)].filter(of => was.now.has(of)); // the event's host comes first
  find("state").replaceChildren(...all.filter(of => was.now.get(of).size || [...was.before.keys()].some(k => k.startsWith(of + "\n"))).map(of => card(of, was.now.get(of), was.before)));
  if (data.messages) find("state").append(inFlight(data.at[view.event]));
  tree(was);
  mark();
  const s = find("scroller"), x = view.x[view.event];
  if (scroll && (x < s.scrollLeft + 20 || x > s.scrollLeft + s.clientWidth - 20)) s.scrollLeft = x - s.clientWidth / 2;
}

// step goes to the next of some events, or back. Without those it goes to the next event of the host that the reader has chosen.
function step(by, among) {
  const lane = among ? -1 : Number(find("whose").value);
  let i = view.event + by;
  while (i >= 0 && i < count && (among && !among.has(i) || lane >= 0 && data.lane[i] !== lane)) i += by;
  if (i >= 0 && i < count) show(i, true);
}

// ---- addresses: #step-3 is a step of the timeline, and #event-57 any event

const opening = data.wrong.length ? data.wrong[data.wrong.length - 1] : firstStep;

// eventAt returns the event that an address names, if any.
function eventAt(hash) {
  const [, kind, n] = /^#(step|event)-([1-9]\d*)$/.exec(hash) ?? [];
  return kind === "step" ? data.story[n - 1] : n <= count ? n - 1 : undefined;
}

// remember puts the event that is shown into the address. Moving within the diagram adds nothing to the browser's history.
function remember() {
  if (view.event === (eventAt(location.hash) ?? opening)) return;
  const nth = data.story.indexOf(view.event);
  history.replaceState(null, "", nth < 0 ? `#event-${view.event + 1}` : `#step-${nth + 1}`);
}

let departure; // the link that was followed last, and the address at that time

function leave(link, click) {
  if (click.ctrlKey || click.metaKey || click.shiftKey) return; // it opens elsewhere
  if (link.hash === location.hash) arrive(); else departure = { link, hash: location.hash };
}

// arrive shows the event of the address, and moves the focus to the diagram. Back at the link, the focus returns to it.
function arrive() {
  const event = eventAt(location.hash), isBack = departure?.hash === location.hash;
  if (event !== undefined || isBack) show(event ?? opening, true);
  if (event !== undefined) {
    find("diagram").scrollIntoView();
    find("scroller").focus({ preventScroll: true });
  } else if (isBack) {
    departure.link.focus({ preventScroll: true });
  }
}

// ---- what the reader does

function listen() {
  const on = (id, what, f) => find(id).addEventListener(what, f);
  on("in", "click", () => zoom(1.6));
  on("out", "click", () => zoom(1 / 1.6));
  on("fit", "click", fit);
  on("real", "change", e => { view.real = e.target.checked; fit(); });
  on("messages", "change", e => { view.messages = e.target.checked; draw(); });
  on("past", "change", e => { view.past = e.target.checked; fade(); });
  on("scroller", "pointermove", e => { const i = nearest(e); find("hover").textContent = seconds(data.at[i]) + "  " + word(data.text[i]); });
  on("scroller", "click", e => show(nearest(e)));
  on("moment", "input", e => show(Number(e.target.value), true));
  on("back", "click", () => step(-1));
  on("on", "click", () => step(1));
  on("previous", "click", () => step(-1, isTold));
  on("next", "click", () => step(1, isTold));
  const keys = { PageUp: () => step(-1, isTold), PageDown: () => step(1, isTold), ArrowLeft: () => step(-1), ArrowRight: () => step(1), "+": () => zoom(1.6), "-": () => zoom(1 / 1.6), 0: fit };
  for (const id of ["scroller", "moment"]) on(id, "keydown", e => {
    if (!keys[e.key] || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    keys[e.key]();
  });
  for (const what of ["click", "change", "keyup"]) on("picture", what, remember);
  for (const a of document.querySelectorAll("a.moment")) a.addEventListener("click", e => leave(a, e));
  addEventListener("hashchange", arrive);
  for (const [what, paper] of [["beforeprint", true], ["afterprint", false]]) addEventListener(what, () => { view.paper = paper; fit(); });
  matchMedia("print").addEventListener("change", e => { view.paper = e.matches; fit(); });
  let width = innerWidth;
  addEventListener("resize", () => { if (innerWidth !== width) { width = innerWidth; fit(); } });
}

// relocate makes the commands name the folder in which the page is now, so that they work for a copy.
function relocate() {
  if (location.protocol !== "file:" || location.host) return;
  const path = decodeURIComponent(location.pathname).replace(/\/[^/]*$/, "").replace(/^\/([A-Za-z]:)/, "$1");
  const quoted = /^[\w@+=:,./-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
  for (const e of document.querySelectorAll(".folder")) e.textContent = quoted;
}

function copying() {
  if (!navigator.clipboard) return;
  find("copy").hidden = false;
  find("copy").addEventListener("click", () => navigator.clipboard.writeText(find("command").textContent).then(
    () => { find("copy").textContent = "Copied"; },
    () => { getSelection().selectAllChildren(find("command")); find("copy").textContent = "Selected"; })); // it may not be allowed
}

if (location.search === "?list") Object.assign(find("list"), { href: "../", hidden: false }); // the command ui has linked here
relocate();
copying();
if (count) {
  for (const e of document.querySelectorAll(".tools, .views")) e.hidden = false;
  find("sent").hidden = !data.messages;
  find("known").hidden = !data.pasts;
  find("moment").max = count - 1;
  data.lanes.forEach((n, lane) => data.lane.includes(lane) && find("whose").append(new Option(word(n), lane)));
  names();
  fit();
  listen();
  show(opening);
  arrive();
}
