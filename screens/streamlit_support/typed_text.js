// Keeps what is being typed, in the cases in which Streamlit would lose it. A text field hands its
// text over only when it loses the focus. page_script.py puts this file in front of page_script.js.

const TEXT_FIELD = ".stTextInput input, .stTextArea textarea";
const keyClassOf = (element) =>
  [...element.closest(".stElementContainer").classList].find((name) => name.startsWith("st-key-"));

function leaveField() {
  if (document.activeElement?.matches(TEXT_FIELD)) document.activeElement.blur();
}

// The browser's Back button takes a field away without taking its focus first. The table hands
// over the cell that is being edited after a click outside it, and up to 150 ms later.
function leaveFieldBeforeGoingBack(event) {
  leaveField();
  if (!event.isTrusted || !document.activeElement?.closest(".gdg-input")) return;
  event.stopImmediatePropagation();
  const address = location.href;
  document.body.dispatchEvent(new PointerEvent("pointerdown", { bubbles: true }));
  setTimeout(() => {
    history.replaceState(history.state, "", address);
    window.dispatchEvent(new PopStateEvent("popstate"));
  }, 300);
}

// "2 min" typed behind "4 h" would be a valid duration too, so typing replaces the old one.
function selectDuration({ target }) {
  if (target.matches?.("[class*=st-key-with-menu] input")) target.select();
}

// A download button makes its file of the design as it was when the button was drawn. So after
// any input, a click is held back until the server has drawn the button again (download.py).
const held = new Map();
let hasNewInput = false;
let isReleasing = false;

const noteInput = () => (hasNewInput = true);

function holdDownload(event, component) {
  const button = event.target.closest?.(".stDownloadButton button");
  const isConnected = document.querySelector(".stApp").dataset.testConnectionState === "CONNECTED";
  // A dialog with downloads has no fields, and a run of the page would close it.
  if (!button || isReleasing || !isConnected || button.closest("[role=dialog]")) return;
  if (!hasNewInput && !held.size && !document.querySelector(".st-key-discard-entries")) return;
  event.stopPropagation();
  leaveField();
  hasNewInput = false;
  held.set(keyClassOf(button), Date.now());
  setTimeout(() => component.setStateValue("held", Object.fromEntries(held)));
}

function releaseDownloads() {
  for (const [keyClass, ticket] of held) {
    const button = [...document.querySelectorAll(`.${keyClass} button`)].find((one) => one.offsetParent);
    const answer = button && getComputedStyle(button).getPropertyValue("--ticket");
    if (Math.abs(answer) !== ticket) continue;
    held.delete(keyClass);
    isReleasing = true;
    if (answer > 0) button.click();
    isReleasing = false;
  }
}

// Returns the function that stops it again.
function keepTypedText(component) {
  const stop = new AbortController();
  const on = (type, listener) =>
    window.addEventListener(type, listener, { capture: true, signal: stop.signal });
  on("popstate", leaveFieldBeforeGoingBack);
  on("focusin", selectDuration);
  on("input", noteInput);
  on("paste", noteInput);
  on("click", (event) => holdDownload(event, component));
  const observer = new MutationObserver(releaseDownloads);
  observer.observe(document.body, { subtree: true, childList: true });
  return () => {
    stop.abort();
    observer.disconnect();
  };
}
