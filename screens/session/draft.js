// Stores the drafts in this browser; screens/session/draft.py says what to store or fetch.
//
// They are in IndexedDB: a commit there has reached the operating system and survives a killed
// browser, while localStorage is written seconds later. Each tab writes to its own slot, whose
// name is in sessionStorage; an empty name means that the tab shows no draft.

const NAME = "hyper-v-ha-advisor-draft";
const MOST = 10;
const PATIENCE_MS = { lock: 300, database: 5000, again: 30_000, shown: 3000 };

// On the page, not in the module: another version of this file takes over without a refresh.
const own = (window[NAME] ??= { queue: Promise.resolve(), held: "", release() {} });

const settled = (request) =>
  new Promise((done, failed) => {
    request.onsuccess = request.oncomplete = () => done(request.result);
    request.onerror = request.onabort = () => failed(request.error);
    setTimeout(failed, PATIENCE_MS.database, new Error("no answer"));
  });

const indexed = {
  async drafts(mode) {
    if (!own.database) {
      const request = indexedDB.open(NAME, 1);
      const shape = { keyPath: "slot" };
      request.onupgradeneeded = () => request.result.createObjectStore("drafts", shape);
      own.database = await settled(request);
      own.database.onclose = () => delete own.database;
    }
    return own.database.transaction("drafts", mode, { durability: "strict" }).objectStore("drafts");
  },
  all: async () => settled((await indexed.drafts("readonly")).getAll()),
  async put(draft) {
    const drafts = await indexed.drafts("readwrite");
    drafts.put(draft);
    await settled(drafts.transaction);
  },
  async drop(slots) {
    const drafts = await indexed.drafts("readwrite");
    for (const slot of slots) drafts.delete(slot);
    await settled(drafts.transaction);
  },
};

// For browsers without IndexedDB, and for the one draft of versions before there were slots.
const local = {
  async all() {
    const entries = Object.entries(localStorage).filter(([key]) => key.startsWith(NAME));
    return entries.map(([key, text]) => {
      const slot = key.slice(NAME.length + 1);
      const old = { slot: "old", text, name: "", when: Date.now() };
      return slot ? { ...JSON.parse(text), slot } : old;
    });
  },
  put: async (draft) => localStorage.setItem(`${NAME}.${draft.slot}`, JSON.stringify(draft)),
  async drop(slots) {
    for (const slot of slots) localStorage.removeItem(slot === "old" ? NAME : `${NAME}.${slot}`);
  },
};

// A slow or failed attempt is not remembered: IndexedDB is tried again the next time.
async function store() {
  if (own.works) return indexed;
  if (Date.now() < own.again) return local;
  try {
    await indexed.all();
    own.works = true;
  } catch {
    own.again = Date.now() + PATIENCE_MS.again;
    return local;
  }
  for (const draft of await local.all().catch(() => [])) {
    await indexed.put(draft).then(() => local.drop([draft.slot])).catch(() => {});
  }
  return indexed;
}

// The drafts of both stores, including any that could not be migrated.
async function newest() {
  const first = await store();
  const others = first === local ? [] : await local.all().catch(() => []);
  const drafts = new Map([...others, ...(await first.all())].map((draft) => [draft.slot, draft]));
  return [...drafts.values()].sort((one, other) => other.when - one.when);
}

// Two tabs never write to one slot. A tab that is just being closed or refreshed is waited for.
async function hold(slot) {
  if (slot === own.held) return true;
  if (!navigator.locks) return slot === sessionStorage.getItem(NAME);
  let free;
  const request = (options) =>
    new Promise((done) => {
      const holding = (lock) =>
        lock ? new Promise((end) => done(Boolean((free = end)))) : done(false);
      navigator.locks.request(`${NAME}.${slot}`, options, holding).catch(() => done(false));
    });
  // A free lock is taken without a timer: on a busy page the time runs out before it is granted.
  const held =
    (await request({ ifAvailable: true })) ||
    (await request({ signal: AbortSignal.timeout(PATIENCE_MS.lock) }));
  if (held) {
    own.release();
    Object.assign(own, { held: slot, release: free });
  }
  return held;
}

// The draft of that slot; of this tab, if none is named; the newest for a tab that is new.
async function found(wanted) {
  const slot = wanted || sessionStorage.getItem(NAME);
  const drafts = slot === "" ? [] : await newest();
  const draft = drafts.find((one) => one.slot === slot) ?? (wanted ? undefined : drafts[0]);
  if (!draft) return { text: "", slot: "", works: true };
  const held = (await hold(draft.slot)) ? draft.slot : "";
  // With these, a restarted server gives the fields the keys that they have (identities.py).
  return { text: draft.text, slot: held, works: true, identities: own.identities };
}

// Returns whether there was a change and it was stored.
async function keep({ slot, text, name }) {
  sessionStorage.setItem(NAME, slot);
  if (!text || own.kept === slot + text) return false;
  const drafts = await store();
  const draft = { slot, text, name, when: Date.now() };
  await drafts.put(draft).catch((error) => {
    own.works = false;
    if (drafts === local) throw error;
    return local.put(draft);
  });
  own.kept = slot + text;
  // else a browser that runs out of room may throw drafts away
  own.lasting ??= navigator.storage?.persist?.().catch(() => false) ?? false;
  if (own.held !== slot) {
    await hold(slot);
    await drafts.drop((await newest()).slice(MOST).map((draft) => draft.slot));
  }
  return true;
}

async function clear() {
  for (const drafts of [indexed, local]) {
    const all = await drafts.all().catch(() => []);
    await drafts.drop(all.map((draft) => draft.slot)).catch(() => {});
  }
  sessionStorage.removeItem(NAME);
  delete own.kept;
}

async function list(language) {
  const written = new Intl.DateTimeFormat(language, { dateStyle: "medium", timeStyle: "short" });
  const mine = sessionStorage.getItem(NAME);
  const other = ({ slot, text }) => slot !== mine && own.kept !== mine + text;
  const told = ({ slot, name, when }) => ({ slot, name, when: written.format(when) });
  return { others: (await newest()).filter(other).map(told) };
}

const busy = (app) => ["running", "rerunRequested"].includes(app.dataset.testScriptState);

// A server that was restarted knows neither the design nor the questions that are on the screen:
// it would show a blank design, and ignore what is clicked. So the page hands over its draft as
// soon as it is connected again, and takes no clicks until the server confirms that it is shown.
// The end of a run does not prove that: an interrupted run ends too.
function watch(component, app) {
  own.observer?.disconnect();
  const connected = () => app.dataset.testConnectionState === "CONNECTED";
  let before = connected();
  own.observer = new MutationObserver(() => {
    clearTimeout(own.patience);
    if (connected() && !before) {
      app.inert = own.woken = true;
      own.connection = String(Date.now());
      answer(component, { wake: true, connection: own.connection }, () => found(""));
    } else if (app.inert && !(connected() && busy(app))) {
      // No confirmation comes from a run that failed, or from a server that is gone again.
      own.patience = setTimeout(() => (app.inert = false), PATIENCE_MS.shown);
    }
    before = connected();
  });
  const attributeFilter = ["data-test-connection-state", "data-test-script-state"];
  own.observer.observe(app, { attributeFilter });
}

// A field hands over its text when it is left, but one that was disabled with the connection was
// never left. It would go on showing a text that the design lacks.
function resume(app) {
  app.inert = false;
  delete own.connection;
  for (const field of app.querySelectorAll(".stTextInput input, .stTextArea textarea")) {
    field.dispatchEvent(new FocusEvent("focusout", { bubbles: true }));
  }
}

// Operations run in order. A failure is reported, so that the user can save the file.
function answer({ setTriggerValue }, question, work) {
  own.queue = own.queue.then(work).then(
    (value) => setTriggerValue("found", { ...question, ...value }),
    () => setTriggerValue("found", { ...question, text: "", slot: "", works: false }),
  );
}

export default function (component) {
  const { data } = component;
  if (data.list) return answer(component, { list: data.list }, () => list(data.language));
  const app = document.querySelector("[data-testid=stApp]");
  if (data.shown) {
    if (data.shown === own.connection) resume(app);
    return;
  }
  watch(component, app);
  own.ask = data.ask;
  if (data.ask) {
    const { woken, connection } = own;
    const ask = () => {
      if (own.ask !== data.ask) return;
      // The draft sent on reconnecting is being opened; another reply would interrupt that.
      if (woken && busy(app)) setTimeout(ask, PATIENCE_MS.shown);
      else answer(component, { ask: data.ask, connection }, () => found(""));
    };
    setTimeout(ask, woken ? PATIENCE_MS.shown : 0);
    own.woken = false;
    return;
  }
  own.identities = data.identities;
  const tell = (works) => data.works === works || component.setTriggerValue("found", { works });
  own.queue = own.queue
    .then(async () => {
      if (data.clear && data.clear !== own.cleared) await clear();
      own.cleared = data.clear;
      return keep(data);
    })
    .then((kept) => kept && tell(true), () => tell(false));
  if (data.take) answer(component, { take: data.take }, () => found(data.take));
}
