// Runs in a page before anything of Streamlit, and notes when what happens there. All times are
// performance.now() of the page itself; nobody outside has to look while a click is on its way.
(() => {
  const QUIET_MS = 150; // so long nothing may change before a click counts as answered
  const APP = "[data-testid=stApp]";
  const CONTENT = "[data-testid=stMain], [data-testid=stSidebar]";
  const RESULT = ".st-key-recommendation, .st-key-picture-image, .st-key-reasoning, .st-key-offer";
  const noted = { clicked: 0, sent: 0, received: 0, messages: 0, bytes: 0 };
  const first = { content: 0 };
  let changed = 0, painted = 0, pictured = 0, rest = 0, armed = false;

  // The messages of Streamlit's own connection: when the answer left, when the last word came.
  const Plain = window.WebSocket;
  window.WebSocket = class extends Plain {
    constructor(...given) {
      super(...given);
      this.addEventListener("message", (event) => {
        noted.received = performance.now();
        noted.ended = window.endsRun(event.data) || noted.ended;
        noted.messages += 1;
        noted.bytes += event.data.byteLength ?? event.data.size ?? event.data.length;
      });
    }
    send(data) {
      noted.sent ||= performance.now();
      noted.ended = false;
      super.send(data);
    }
  };

  const state = () => document.querySelector(APP)?.dataset.testScriptState;
  const drawn = () => [...document.images].every((image) => image.complete);
  const next = () => requestAnimationFrame(() => { painted = performance.now(); });

  function noteResult(node) {
    const element = node instanceof Element ? node : node.parentElement;
    if (element?.closest(RESULT)) requestAnimationFrame(() => { pictured = performance.now(); });
  }

  function start(event) {
    if (!armed || !event.isTrusted) return;
    if (event.type === "keydown" && event.key !== "Enter") return;
    begin(event.timeStamp);
  }
  function begin(time) {
    armed = false;
    Object.assign(noted, { clicked: time, sent: 0, received: 0, messages: 0, bytes: 0, ended: false });
    rest = changed = pictured = 0;
  }
  window.addEventListener("pointerup", start, true); // some buttons act on it, before the click
  window.addEventListener("keydown", start, true);
  document.addEventListener("load", (event) => {
    if (event.target instanceof HTMLImageElement) {
      changed = performance.now();
      next();
      noteResult(event.target);
    }
  }, true);

  function isContent(node) {
    const element = node instanceof Element ? node : node.parentElement;
    return element?.closest(CONTENT) && !element.closest("[data-testid=stHeader]");
  }
  new MutationObserver((records) => {
    const now = performance.now();
    for (const record of records) {
      noteResult(record.target);
      for (const added of record.addedNodes) noteResult(added.querySelector?.(RESULT) ?? added);
      // Streamlit marks what it has not yet sent again, so an unchanged picture is noticed too.
      if (record.attributeName === "data-stale") continue;
      if (record.attributeName === "data-test-script-state") {
        rest = now;
        next();
      } else if (isContent(record.target)) {
        changed = now;
      }
    }
    if (changed === now) next();
    if (!first.content && document.querySelector(
      "[data-testid=stMain] [data-testid=stMarkdown], [data-testid=stMain] [data-testid=stHeading]"
    )?.textContent.trim()) first.content = now;
  }).observe(document, {
    subtree: true, childList: true, characterData: true, attributes: true,
    attributeFilter: ["src", "data-stale", "data-test-script-state"],
  });

  async function calm(patience_ms) {
    const end = performance.now() + patience_ms;
    for (;;) {
      const now = performance.now();
      const last = Math.max(rest, changed);
      const ran = noted.ended && state() === "notRunning";
      if (ran && drawn() && painted >= last && now - Math.max(last, noted.received) > QUIET_MS) return last;
      if (now > end) throw new Error("the page does not come to rest");
      await new Promise((done) => setTimeout(done, 20));
    }
  }
  async function answered(patience_ms) {
    await calm(patience_ms);
    return {
      whole: painted - noted.clicked,
      picture: (pictured || painted) - noted.clicked,
      server: noted.received - noted.sent,
      messages: noted.messages,
      bytes: noted.bytes,
    };
  }

  window.watched = {
    arm() { armed = true; },
    // Milliseconds from the click to the frame that shows the last change it brought about.
    answered,
    // Seconds since 1970 of the first content, and of the page complete.
    async opened(patience_ms) {
      const last = await calm(patience_ms);
      const since = (time) => (performance.timeOrigin + time) / 1000;
      return { content: since(first.content), complete: since(last) };
    },
    text: () => [...document.querySelectorAll("[data-testid=stMain], [role=dialog]")]
      .map((part) => part.innerText).join("\n"),
    nodes: () => document.querySelectorAll("*").length,
  };
})();
