# Texts around all screens. What is filled in ({...}) is escaped before.
title: {en: Hyper-V HA design advisor, ja: Hyper-V 高可用性設計アドバイザー}
tab.overview: {en: Overview, ja: 概要}
tab.failures: {en: Failures, ja: 障害時の動作}
tab.advice: {en: Verdicts and reasons, ja: 判定と理由}
tab.workloads: {en: Workloads, ja: ワークロード一覧}
tab.notes: {en: Findings and tasks, ja: 指摘事項と作業項目}
tab.hand-over: {en: Report and files, ja: 基本設計書とファイル}
undo: {en: Undo, ja: 元に戻す}
undo-explained: {en: "Undoes the last change, including the opening of a design.", ja: "直前の変更を取り消します。設計を開いた操作も取り消せます。"}
redo: {en: Redo, ja: やり直す}
redo-explained: {en: "Repeats the change that was undone last.", ja: "取り消した変更を、もう一度適用します。"}
