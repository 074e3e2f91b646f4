# After the status: wishes and plans that are built against the advice.
discouraged: {en: "Built as requested, against our advice: {items}.", ja: "ご要望により{items}を採用するが、本書では推奨しない。"}
