# After the status: wishes and plans that are built against the advice.
discouraged: {en: "Built as requested, against our advice: {items}.", ja: "ご要望により{items}を採用するが、本書では推奨しない。"}
existing: {en: "The existing platform has this against our advice: {items}.", ja: "既設の基盤の{items}は、本書では推奨しない。"}
shared-ports: {en: "We have assessed the networks on shared ports, although the existing platform is described as having {items}. The hosts may have fewer free ports than we count on.", ja: "既設の基盤には{items}があるが、本書ではほかの通信とポートを共用する構成として判定している。ホストの空きポートは、本書の想定より少ない可能性がある。"}
ours: {en: "We propose this despite a drawback: {items}.", ja: "{items}には欠点があるが、本設計では採用を提案する。"}
