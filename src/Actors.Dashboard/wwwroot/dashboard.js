// Shows what has changed, once a second while the page is in view. What has not changed stays, with focus, selection, folds and typed text.
const follow = (shown, latest) => {
  if (shown.nodeName !== latest.nodeName) return shown.replaceWith(latest);
  if (shown.nodeValue !== latest.nodeValue) shown.nodeValue = latest.nodeValue;
  if (shown.nodeName === "DETAILS") latest.open = shown.open;
  for (const { name } of [...shown.attributes ?? []]) if (!latest.hasAttribute(name)) shown.removeAttribute(name);
  for (const { name, value } of latest.attributes ?? []) if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
  const [parts, next] = [[...shown.childNodes], [...latest.childNodes]];
  next.forEach((part, i) => parts[i] ? follow(parts[i], part) : shown.append(part));
  parts.slice(next.length).forEach(part => part.remove());
};

// A server that hangs refuses no request. The page warns after the first time, and asks again after the second.
const [lateMs, lostMs] = [5000, 30000];
let answeredAt = new Date();

// An old verdict must not stand as the present one. The next answer undoes all of this.
const showSilence = () => {
  const [main, silent] = [document.querySelector("main"), document.getElementById("silent")];
  const headline = main.querySelector(".headline");
  const since = `${silent.dataset.silo} has not answered since ${answeredAt.toISOString().slice(11, 19)} UTC`;
  const say = (element, text) => { if (element.textContent !== text) element.textContent = text; };
  main.dataset.stale = "";
  say(silent, `This page is out of date: ${since}. Open the dashboard of another silo, or run 'actors status'.`);
  silent.hidden = false;
  if (!headline) return;
  say(headline, `The status is unknown: ${since}.`);
  headline.className = "headline tone-bad";
  delete headline.dataset.availability;
};

const look = async () => {
  // Lists of stored data stay as they were read.
  if (!document.querySelector("main[data-live]")) return;
  if (document.hidden) return setTimeout(look, 1000);
  const late = setTimeout(showSilence, lateMs);
  try {
    const answer = await fetch(location.href, { redirect: "manual", signal: AbortSignal.timeout(lostMs) });
    // The visitor has to log in again, or may no longer see this.
    if (answer.type === "opaqueredirect" || answer.status === 401 || answer.status === 403) return location.reload();
    if (!answer.ok) throw new Error(answer.statusText);
    follow(document.querySelector("main"), new DOMParser().parseFromString(await answer.text(), "text/html").querySelector("main"));
    answeredAt = new Date();
    document.getElementById("silent").hidden = true;
  } catch { showSilence(); }
  clearTimeout(late);
  setTimeout(look, 1000);
};
setTimeout(look, 1000);

// If this page is the answer to a change, a reload reads it and does not repeat the change.
history.replaceState(null, "", location.href);

// A row may move just before a click, so a button that writes or removes something names it and asks.
document.addEventListener("submit", event => {
  const question = event.submitter?.dataset.confirm;
  if (question && !confirm(question)) event.preventDefault();
});
