"use strict";
// Everything that is shown comes from files that others have written. It becomes text, never markup.
const find = id => document.getElementById(id);

function element(kind, text, name) {
  const e = document.createElement(kind);
  if (text !== undefined) e.textContent = text;
  if (name) e.className = name;
  return e;
}

const many = (n, noun) => n === 1 ? "1 " + noun : n.toLocaleString("en") + " " + noun + "s";

function span(seconds) {
  const s = Math.max(0, Math.round(seconds));
  if (s < 60) return s + " s";
  return s < 3600 ? Math.floor(s / 60) + " min " + s % 60 + " s" : Math.floor(s / 3600) + " h " + Math.floor(s % 3600 / 60) + " min";
}

// ---- findings

const cards = new Map(); // by directory: what a card was made of, and the card

function address(dir, file) { return encodeURIComponent(dir) + "/" + encodeURIComponent(file); }

function link(dir, file, text) {
  const a = element("a", text);
  a.href = address(dir, file) + (file === "report.html" ? "?list" : ""); // the report then links back
  return a;
}

function card(f, runs) {
  const li = element("li"), title = element("h3"), [page] = f.files.filter(name => name === "report.html");
  title.append(page ? link(f.dir, page, f.headline) : element("span", f.headline), " ", element("span", f.kind, "class"));
  li.append(title, element("p", f.message));
  const broken = element("p", "Violates ", "hint");
  broken.append(element("b", f.rule), f.quote ? ": “" + f.quote + "”" : "");
  const sure = (runs ? "Seen in " + many(runs, "run") + "; " : "") + f.confirmed + ". " + f.shrunk;
  const more = element("details"), files = element("p", undefined, "files");
  files.append(...f.files.filter(name => name !== page).map(name => link(f.dir, name, name)));
  more.append(element("summary", page ? "Other formats and data files" : "Data files; the report is being written"), files);
  li.append(broken, element("p", sure, "hint"), more);
  return li;
}

// place puts cards into a list. One that says the same as before is not touched: a reader may be in it.
function place(list, findings, runs) {
  findings.forEach((f, i) => {
    const source = JSON.stringify([f, runs[f.signature]]), old = cards.get(f.dir);
    if (!old || old.source !== source) {
      const fresh = card(f, runs[f.signature]);
      if (old) fresh.querySelector("details").open = old.card.querySelector("details").open;
      cards.set(f.dir, { source, card: fresh });
    }
    const { card: now } = cards.get(f.dir);
    if (list.children[i] !== now) list.insertBefore(now, list.children[i] ?? null);
  });
  while (list.children.length > findings.length) list.lastChild.remove();
}

// announce says what was not there the last time; when the page opens, nothing is new.
let known;
function announce(findings) {
  const news = known ? findings.filter(f => !known.has(f.dir)) : [];
  for (const f of news) cards.get(f.dir).card.classList.add("new");
  if (news.length) find("news").textContent = "New: " + news.map(f => f.headline).join("; ");
  known = new Set(findings.map(f => f.dir));
}

// ---- the hunt

const verdicts = { pass: "pass", fail: "fail", vacuous: "test nothing", unknown: "are undecided" };

function bar(h) {
  const parts = Object.keys(verdicts).filter(v => h.verdicts[v]).map(v => {
    const e = element("span", undefined, v);
    e.style.flexGrow = h.verdicts[v] / h.runs * h.share;
    e.title = many(h.verdicts[v], "run") + ": " + verdicts[v];
    return e;
  });
  const rest = element("span");
  rest.style.flexGrow = 1 - h.share;
  find("bar").replaceChildren(...parts, rest);
  find("bar").setAttribute("aria-valuenow", Math.round(100 * h.share));
}

function numbers(h) {
  const all = [["runs", h.runs], ...Object.keys(verdicts).filter(v => h.verdicts[v]).map(v => [verdicts[v], h.verdicts[v], v]), ["distinct findings", Object.keys(h.failing).length]];
  find("numbers").replaceChildren(...all.map(([name, n, kind]) => {
    const box = element("div");
    box.append(element("dt", name, kind), element("dd", n.toLocaleString("en")));
    return box;
  }));
}

// silent is how long a hunt may say nothing before one must doubt that it goes on, in seconds.
const silent = 30;

function doing(h) {
  const began = new Date(h.began), told = new Date(h.told), quiet = (Date.now() - told) / 1000;
  if (h.state !== "running") return (h.state === "over" ? "Finished" : "Interrupted") + " after " + span((told - began) / 1000) + ", " + told.toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });
  const text = h.doing + ", for " + span((Date.now() - began) / 1000);
  return quiet < silent ? text : text + ". No update for " + span(quiet) + ": it may be busy with a slow run, or have exited.";
}

function failing(h, findings) {
  const rows = Object.entries(h.failing).sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1)).map(([signature, runs]) => {
    const row = element("tr"), known = findings.find(f => f.signature === signature), where = element("td");
    where.append(known ? link(known.dir, "report.html", known.dir) : h.state === "running" ? "not shrunk yet" : "none");
    row.append(element("td", runs.toLocaleString("en")), element("td", signature), where);
    return row;
  });
  find("shown").replaceChildren(...rows);
  find("failing").hidden = !rows.length;
}

// ---- all of it

let now;

function show(state) {
  now = state;
  const h = state.hunt, began = h ? new Date(h.began) : 0;
  const fresh = state.findings.filter(f => new Date(f.found) >= began), older = state.findings.filter(f => new Date(f.found) < began);
  find("dir").textContent = state.dir;
  find("title").textContent = h ? h.hunted.map(s => s.split(":")[0]).join(", ") : "Findings";
  document.title = (fresh.length ? "(" + fresh.length + ") " : "") + "zoobreak " + find("title").textContent;
  find("heading").textContent = fresh.length ? many(fresh.length, "finding") : "Findings";
  find("none").hidden = fresh.length > 0;
  find("none").textContent = h && h.state !== "running" ? "None." : "None yet.";
  place(find("findings"), fresh, h ? h.failing : {});
  place(find("older"), older, {});
  find("overview").hidden = !state.overview;
  find("before").hidden = !older.length;
  announce(state.findings);
  find("hunt").hidden = find("reach").hidden = !h;
  if (!h) return;
  bar(h);
  numbers(h);
  failing(h, fresh);
  find("doing").textContent = doing(h);
  find("speed").textContent = h.speed;
  find("account").textContent = h.account;
}

function say(text, how) {
  find("line").textContent = text;
  find("line").className = how;
}

const events = new EventSource("events");
events.onopen = () => say("Live", "live");
// The list is empty when the page loads, so the browser cannot return to the reader's place by itself.
addEventListener("pagehide", () => sessionStorage.setItem("place", scrollY));
events.onmessage = e => {
  const isFirst = !now;
  show(JSON.parse(e.data));
  if (isFirst) scrollTo(0, Number(sessionStorage.getItem("place")));
};
events.onerror = () => say("zoobreak ui does not answer. This is its last update.", "lost");
setInterval(() => { if (now && now.hunt) find("doing").textContent = doing(now.hunt); }, 1000);
