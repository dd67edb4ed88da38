// The page of a student: the form to join a class, and then the class.
import "../shell/double-clicks.mjs";
import { ClassScreen } from "./class-screen.mjs";
import { el } from "./dom.mjs";
import { Membership } from "./membership.mjs";

const membership = new Membership();
const clean = (code) => code.replace(/[^a-z0-9]/gi, "").toUpperCase();

function showClass() {
  history.replaceState(null, "", `/join/${membership.code}`);
  new ClassScreen(membership, (notice) => {
    membership.forget();
    history.replaceState(null, "", "/join");
    showForm("", notice);
  });
}

function showForm(knownCode, notice) {
  const minutes = Number(document.body.dataset.keptMinutes);
  const kept = minutes >= 120 ? `${Math.ceil(minutes / 60)} hours` : `${minutes} minutes`;
  const code = el("input", {
    value: knownCode, required: true, maxlength: 12, autocomplete: "off", autocapitalize: "characters",
    spellcheck: "false",
  });
  const nickname = el("input", { maxlength: 20, autocomplete: "off" });
  code.addEventListener("keydown", (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    nickname.focus();
  });
  const join = el("button.main", {}, "Join");
  const alert = el("p", { role: "alert" });
  async function submit(event) {
    event.preventDefault();
    join.disabled = true;
    alert.textContent = await membership.join(clean(code.value), nickname.value) ?? "";
    join.disabled = false;
    if (membership.isJoined) showClass();
  }
  document.body.replaceChildren(el("main.entrance", {}, el("form.stack", { submit },
    el("p.note", {}, "GossipLab"),
    el("h1", {}, "Join a class"),
    notice && el("p.callout", { role: "status" }, notice),
    el("label.stack", {}, "Code", code),
    el("label.stack", {}, "Nickname (optional)", nickname),
    alert, join,
    el("p.note", {}, "You need no account. The class sees your nickname, and the teacher your answers. The server "
      + `deletes both when the class is closed, at the latest ${kept} after it began.`))));
  (knownCode ? nickname : code).focus();
}

const codeOfAddress = clean(location.pathname.split("/")[2] ?? "");
if (membership.isJoined && [membership.code, ""].includes(codeOfAddress)) showClass();
else showForm(codeOfAddress);
