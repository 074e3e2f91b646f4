# Beside a wish or plan that is not taken. What is filled in ({...}) is escaped before.
wish.instead: {en: "**Not adopted.** “{option}” is chosen instead.", ja: "**採用しません。** 代わりに「{option}」を採用します。"}
wish.instead-for-now: {en: "**Not adopted.** “{option}” is the current first choice.", ja: "**採用しません。** 現時点の第一候補は「{option}」です。"}
wish.recommended: {en: "We recommend “{option}” instead.", ja: "推奨する構成は「{option}」です。"}
wish.none: {en: "**Not adopted.** No option is acceptable.", ja: "**採用しません。** 採用できる選択肢がありません。"}
wish.open: {en: "Not decided yet; “{option}” is the current first choice.", ja: "未定です。現時点の第一候補は「{option}」です。"}
wish.first-for-now: {en: "Not decided yet; it is the current first choice.", ja: "未定ですが、現時点の第一候補です。"}
wish.because: {en: " Reason: {said}", ja: "理由: {said}"}
wish.perhaps: {en: " Possible reason: {said}", ja: "考えられる理由: {said}"}
wish.misses: {en: "it does not meet a requirement ({missed}). {said}", ja: "要件 ({missed}) を満たしません。{said}"}
wish.idle: {en: "This preference does not apply, because of another decision: {decision}, “{option}”.", ja: "{decision}が「{option}」のため、この希望は適用されません。"}
