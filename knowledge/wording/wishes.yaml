# After the status: wishes and plans that are built against the advice.
discouraged: {en: "Built as requested, against our advice: {items}.", ja: "ご要望により{items}を採用するが、本書では推奨しない。"}
ours: {en: "We propose this despite a drawback: {items}.", ja: "{items}には欠点があるが、本設計では採用を提案する。"}
