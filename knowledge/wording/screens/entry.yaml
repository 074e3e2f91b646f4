# What a field says about a typed entry. Other problems have the words of problems.yaml.
entry.usual: {en: "Usual values for {label}", ja: "{label}のよく使う値"}
entry.named: {en: "{label} “{text}”", ja: "{label}「{text}」"}
entry.refused: {en: "Correct or discard what you typed before you go on or download a file.", ja: "先へ進む前やダウンロードの前に、入力を修正するか破棄してください。"}
entry.unsaved: {en: "What you typed is not saved yet. Save or discard it before you go on or download a file.", ja: "入力した値は、まだ保存されていません。先へ進む前やダウンロードの前に、保存するか破棄してください。"}
entry.hidden: {en: "What you typed could not be used, so the design keeps the previous value.", ja: "入力した値は使用できなかったため、設計は元の値のままです。"}
entry.discard: {en: Discard, ja: 入力を破棄}
entry.unusable: {en: Not accepted, ja: この値は使用できません}
entry.durations: {en: "30 s, 15 min, 1.5 hours or 2 days", ja: "30 秒、15 分、1 時間半、2 日"}
entry.retentions: {en: "14 days, 6 months or 10 years", ja: "14 日、6 か月、10 年"}
entry.problem.count: {en: "“{found}” cannot be used. Enter a whole number in the range {expected}.", ja: "「{found}」は使用できません。{expected} の範囲の整数を入力してください。"}
entry.problem.decimal: {en: "“{found}” cannot be used. Enter a number in the range {expected}, with at most two decimals.", ja: "「{found}」は使用できません。{expected} の範囲の数値を、小数第 2 位までで入力してください。"}
entry.problem.duration: {en: "“{found}” cannot be used. Enter a time with its unit, such as {expected}.", ja: "「{found}」は使用できません。時間の長さを、単位を付けて入力してください (例: {expected})。"}
entry.problem.no-target: {en: "Enter a time, or choose “{expected}” from the list.", ja: "時間の長さを入力するか、一覧から「{expected}」を選んでください。"}
entry.problem.blank-name: {en: Enter a name., ja: 名前を入力してください。}
entry.problem.blank-issue: {en: "Describe the issue, or remove the finding.", ja: 指摘内容を入力するか、この指摘を削除してください。}
entry.problem.issue-first: {en: "This text is not saved yet. Describe the issue too, and both are saved.", ja: この内容はまだ保存されていません。指摘内容を入力すると、あわせて保存されます。}
entry.problem.duplicate-name: {en: "“{found}” cannot be used, because the name “{expected}” is taken. Names must differ in more than case, width and spaces.", ja: "「{found}」は、既存の名前「{expected}」と重複しています。大文字と小文字、全角と半角、空白の数の違いは区別しません。"}
entry.problem.too-long: {en: "This text is not saved yet. Shorten it to {expected} characters.", ja: "この内容はまだ保存されていません。{expected} 文字以内にしてください。"}
entry.problem.control-character: {en: "This text is not saved yet. Remove the control character from it.", ja: "この内容はまだ保存されていません。制御文字を取り除いてください。"}
entry.problem.memory-contradiction: {en: "The installed memory leaves at most {expected} GB for VMs, but the memory for VMs would be {found} GB. Correct or remove one of the two.", ja: "搭載メモリのうち仮想マシンに使用できるのは {expected} GB までですが、仮想マシン用メモリが {found} GB になります。どちらかを修正または削除してください。"}
entry.problem.larger-hosts-smaller: {en: "The larger hosts would have {found}, which is less than the {expected} of the smallest host. If no host is the smallest in both cores and memory, enter the lowest values and only the number of larger hosts.", ja: "上位仕様のホストの値 {found} が、最小のホストの {expected} を下回ります。コア数とメモリで大小が逆になる場合は、それぞれの最小値を入力し、上位仕様のホストは台数だけを入力してください。"}
entry.problem.larger-hosts-too-many: {en: "There would be {found} larger hosts among {expected} hosts in all. Count only those that are larger than the smallest.", ja: "上位仕様のホストの {found} 台が、全体の {expected} 台以上になります。最小のホストより仕様が上のものだけを数えてください。"}
