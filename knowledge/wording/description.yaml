# The topology picture in words: its text alternative, and the labels of the Mermaid diagram.
line: {en: "{name}: {details}", ja: "{name}: {details}"}
join: {en: "; ", ja: "。"}
aside: {en: "{name} ({details})", ja: "{name} ({details})"}
between: {en: "Between {first} and {second}", ja: "{first}と{second}の間"}
copy: {en: "replicated to {target} by {how}", ja: "{target}へ{how}で複製"}
kept: {en: "replicas on another host: {vms}", ja: "別のホスト上のレプリカ: {vms}"}
in-hosts: {en: on the drives in the hosts, ja: ホストの内蔵ドライブで構成}
needs: {en: "needs {sites}", ja: "{sites}に依存"}
acts: {en: To do, ja: 必要な対応}
merged.sites:
  en: Each cluster is merged into one box to stay within the limits of Mermaid. Arrows count the replicas between them.
  ja: Mermaid の上限に収めるため、各クラスターを 1 つの枠にまとめている。矢印の数字はクラスター間で複製する台数。
omitted.sites: {en: "Clusters not shown: {count}", ja: "省略したクラスター: {count}"}
omitted.routes: {en: "Smaller routes not shown: {count}", ja: "省略した小規模な複製経路: {count}"}
