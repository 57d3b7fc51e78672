package backtest

import (
	"fmt"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// recordsKept is how many records accumulate before they are discarded.
const recordsKept = 256

// ledger is a private shard without a log or an archive. Its clock is the current order's time.
type ledger struct {
	*shard.Shard
	now       int64
	discarded uint64 // the last record that was archived
	command   [1][]byte
	reply     [1]shard.Reply
}

func newLedger() *ledger {
	l := &ledger{Shard: shard.New(shard.Config{Last: coupon.Slots - 1, Shards: 1})}
	l.Follow(catalog.NewestVersion)
	return l
}

func header(kind journal.Kind, slot uint16) shard.Header {
	return shard.Header{Kind: kind, Slot: slot, NotAfter: tables.AlwaysUntil, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil}
}

func (l *ledger) begin(kind journal.Kind, slot uint16) []byte {
	h := header(kind, slot)
	return shard.AppendHeader(l.command[0][:0], &h)
}

// apply executes a command. Nothing runs between evaluation and commit, so a decline is a bug.
func (l *ledger) apply(command []byte) error {
	l.command[0] = command
	if err := l.Apply(l.now, l.command[:], l.reply[:]); err != nil {
		return err
	}
	if outcome := l.reply[0].Outcome; outcome != coupon.OK {
		return fmt.Errorf("the private shard rejected a command: %v", outcome)
	}
	return nil
}

func (l *ledger) addCampaign(c *catalog.Campaign) error {
	q := tables.Campaign{Ordinal: c.Ordinal, Project: c.Project, Limit: c.Voucher.Quantity, PerCustomer: c.Voucher.PerCustomer}
	return l.apply(shard.AppendCampaign(l.begin(journal.KindCampaign, 0), &q))
}

// addCode issues a code and returns its location. Consecutive codes share a slot, because every
// slot in use allocates its own tables.
func (l *ledger) addCode(c *catalog.Campaign, text string, spec *tables.Spec) (slot uint16, ordinal uint32, err error) {
	const codesPerSlot = 1 << 14
	slot = uint16(l.Issued() / codesPerSlot)
	hash := coupon.Hash{Lo: xxhash.Sum64String(text)}.In(slot)
	q := shard.Create{Project: c.Project, Campaign: c.Ordinal, Rules: coupon.CodeRules{Version: coupon.CodeRulesVersion},
		Code: tables.NewCode{Hash: hash, Issued: []byte(text), Spec: *spec}}
	err = l.apply(shard.AppendCreate(l.begin(journal.KindCreate, slot), &q))
	return slot, l.reply[0].Ordinal, err
}

// redeem counts a redemption, and discards old records so that only counters accumulate.
func (l *ledger) redeem(q *shard.Order) error {
	h := header(journal.KindOrder, q.Parts[0].Slot)
	if err := l.apply(shard.AppendUse(l.command[0][:0], &h, q)); err != nil {
		return err
	}
	if l.reply[0].Seq < l.discarded+recordsKept {
		return nil
	}
	l.discarded = l.ArchiveStep(l.reply[0].Seq)
	return l.apply(shard.AppendArchive(l.begin(journal.KindArchive, 0), &shard.Archive{Seq: l.discarded, Early: true}))
}
