"""Searching the records."""

import pytest

from facts.files.own_yaml import read_bundled_yaml
from knowledge.guidance import guidance
from knowledge.reference.overviews import METHOD_COLUMNS
from knowledge.reference.search import SEARCH_WORDS, Query, product_names, search_records

SEED_WORDS = """
S01 host failure | ホスト 障害 検知
S02 restart | 再起動
S03 guest cluster NLB Replica | ゲストクラスタ NLB レプリカ
S04 active-passive | アクティブ パッシブ
S05 MSCS | 2003
S06 iSCSI 2008R2 | ゲストクラスタ iSCSI
S07 guest cluster SAN | ゲストクラスタの共有ストレージ
S08 complexity | 併用
S09 different hosts | ゲストクラスタ ノード ホスト
S10 stateless | ステートレス
S11 Replica 2012 | レプリカ 2012
S12 replica site | レプリカ サイト
S13 replica disaster | レプリカ 手動
S14 HTTP | ＷＡＮ
S15 Kerberos | 証明書
S16 5 minutes | 5分
S17 replica interval | レプリカ 間隔
S18 unplanned failover | 計画外 フェイルオーバー
S19 planned failover | 計画フェールオーバー
S20 Replica host cluster | レプリカとホストクラスタ
S21 reference design | DR サイト
S22 broker | ブローカ
S23 replica clustered | レプリカ クラスタ
S24 Exchange Replica | Exchangeのレプリカ
S25 SQL Server Replica | SQL レプリカ
S26 domain controllers Replica | ドメインコントローラ レプリカ
S27 host cluster failover | ホストクラスタ フェールオーバー
S28 live migration | ライブマイグレーション
S29 quick migration | クイック・マイグレーション
S30 persistent reservation | SCSI-3
S31 combine | 併用
S32 teaming | チーミング
S33 management network | 管理用ネットワーク
S34 CSV network | CSV メトリック
S35 live-migration network | ライブマイグレーション ネットワーク
S36 MPIO | ホスト iSCSI
S37 guest MPIO | ゲスト iSCSI
S38 metric | メトリック
S39 network roles | ネットワークの役割
S40 CSV | CSV ストレージ
S41 LUN | LUN 仮想マシン
S42 CSV LUN | LUN
S43 dynamic optimization | 動的最適化
S44 .BIN | メモリ イメージ
S45 free space | 空き
S46 VHDX | ｖｈｄｘ
S47 VM monitoring | 仮想マシンの監視
S48 heartbeat | ハートビート
S49 service monitoring | サービス監視
S50 monitoring trust | 信頼関係
S51 firewall | ファイアウォール
S52 recovery options | サービス 回復
S53 mirroring | ミラーリング
"""
"""What a reader of each row of the wiki page would type, in English and in Japanese."""
ROWS = dict(line.split(" ", 1) for line in SEED_WORDS.strip().splitlines())


def ids(words="", **filters):
    return [record.id for record in search_records(Query(words, **filters))]


@pytest.mark.release
def test_each_row_of_the_wiki_page_is_found_by_its_words():
    assert set(ROWS) == {row for record in guidance().values() for row in record.seed}
    missed = [
        (row, words)
        for row, both in ROWS.items()
        for words in both.split(" | ")
        if not any(row in record.seed for record in search_records(Query(words)))
    ]
    assert missed == []


def test_keywords_belong_to_records():
    assert set(read_bundled_yaml(SEARCH_WORDS)["keywords"]) <= set(guidance())


@pytest.mark.slow
def test_an_id_finds_its_record_first():
    for record in list(guidance())[::40]:
        assert ids(record)[0] == record


def test_an_address_names_a_record_a_product_or_a_method_but_never_two():
    items = [*guidance(), *product_names(), *METHOD_COLUMNS]
    assert len(items) == len(set(items))


def test_an_abbreviation_is_not_found_inside_other_words():
    assert "guest-storage-vhd-set" in ids("VHD")
    assert "shared-vhdx-from-2012r2" in set(ids("VHDX")) - set(ids("VHD"))


@pytest.mark.parametrize("words", [".*", "(", "\\", "{0!r}x", "Replica zzzz", "\x00"])
def test_words_are_no_patterns(words):
    assert ids(words) == []


def test_filters_narrow_the_search():
    record = "guest-cluster-iscsi-only"
    assert record in ids("iSCSI", release="2008R2", topic="guest_storage")
    assert record not in ids("iSCSI", release="2012") + ids("iSCSI", topic="networks")
    assert "exchange-replica-not-supported" in ids("Replica", product="exchange")
    assert "exchange-replica-not-supported" not in ids("Replica", product="sql-server")
