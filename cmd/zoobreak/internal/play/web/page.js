"use strict";
// Everything that comes from the game is set as text: a znode may be called anything.
const at = id => document.getElementById(id);
const made = (kind, text) => Object.assign(document.createElement(kind), { textContent: text });

let before = {}; // what each row said, to mark what is new

function row({ Label, Lines }, first) {
  const said = made("dd", "");
  said.append(...Lines.map(line => made("p", line)));
  const name = first ? "time" : Label;
  if (!first && before[name] !== undefined && before[name] !== said.textContent) said.className = "new";
  before[name] = said.textContent;
  return [made("dt", Label), said];
}

function show(told) {
  const rows = (told.Rows || []).filter(r => (r.Lines || []).length);
  at("rows").replaceChildren(...rows.flatMap((r, i) => row(r, i === 0)));
  at("rows").hidden = !rows.length;
  at("said").textContent = told.Said.trim();
  at("said").hidden = !told.Said;
  at("ending").textContent = told.Ending.trim();
  at("ending").hidden = !told.Ending;
  at("report").hidden = !told.Report;
  if (told.Report) at("link").href = told.Report;
  at("task").replaceChildren(...told.Task.map(line => made("p", line)));
  if (!at("who").options.length) at("who").append(...told.Who.map(name => made("option", name)));
}

let busy = Promise.resolve(); // one command after the other, however fast somebody clicks

function act(line) {
  busy = busy.then(async () => {
    const answer = await fetch("do", { method: "POST", body: line });
    show(await answer.json());
  }).catch(() => {
    at("said").textContent = "The game does not answer: has zoobreak play ended?";
    at("said").hidden = false;
  });
}

document.addEventListener("click", event => {
  const { do: alone, to, for: lasting } = event.target.dataset || {};
  const who = at("who").value;
  if (alone) act(alone);
  if (to) act(`${to} ${who}`);
  if (lasting) act(`${lasting} ${who} ${at("time").value}`);
});
at("form").addEventListener("submit", event => {
  event.preventDefault();
  act(at("line").value);
  at("line").value = "";
});
act("look");
