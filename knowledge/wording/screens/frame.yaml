# Texts around all screens. What is filled in ({...}) is escaped before.
title: {en: Hyper-V HA design advisor, ja: Hyper-V 高可用性設計アドバイザー}
undo: {en: Undo, ja: 元に戻す}
undo-explained: {en: "Undoes the last change, including the opening of a design.", ja: "直前の変更を取り消します。設計を開いた操作も取り消せます。"}
redo: {en: Redo, ja: やり直す}
redo-explained: {en: "Repeats the change that was undone last.", ja: "取り消した変更を、もう一度適用します。"}
