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

const look = async () => {
  // Lists of stored data stay as they were read.
  if (!document.querySelector("main[data-live]")) return;
  let silent = false;
  try {
    const answer = document.hidden ? null : await fetch(location.href, { redirect: "manual" });
    // The visitor has to log in again, or may no longer see this.
    if (answer?.type === "opaqueredirect" || answer?.status === 401 || answer?.status === 403) return location.reload();
    silent = answer?.ok === false;
    if (answer?.ok) follow(document.querySelector("main"), new DOMParser().parseFromString(await answer.text(), "text/html").querySelector("main"));
  } catch { silent = true; }
  document.getElementById("silent").hidden = !silent;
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
