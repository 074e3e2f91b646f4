# After the status: wishes and plans that are built against the advice.
discouraged: {en: "Built as requested, against our advice: {items}.", ja: "ご要望により{items}を採用するが、本書では推奨しない。"}
existing: {en: "The existing platform has this against our advice: {items}.", ja: "既設の基盤の{items}は、本書では推奨しない。"}
ours: {en: "We propose this despite a drawback: {items}.", ja: "{items}には欠点があるが、本設計では採用を提案する。"}
