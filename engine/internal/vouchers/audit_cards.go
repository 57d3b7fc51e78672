package vouchers

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sort"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Issuing or assigning a card with a balance is audited with its actor, amount and recipient.
// Single cards are audited only for team members, because integrations sell them constantly. A job
// gets one entry for all of its cards.

// AuditedKinds are the shard records that are audited individually.
var AuditedKinds = []journal.Kind{journal.KindBalance, journal.KindCreate, journal.KindPublish}

// AuditedActor returns the actor to audit, where 0 is the operator. If ok is false, rec is not
// audited.
func AuditedActor(rec *journal.Record) (by uint32, ok bool) {
	if rec.Kind != journal.KindBalance {
		return rec.Actor, rec.Actor&catalog.ActorStaff != 0
	}
	actor := journal.DetailOf(rec.Details, journal.TagActor)
	if len(actor) != 4 { // points earned by an order
		return 0, false
	}
	return binary.LittleEndian.Uint32(actor), true
}

// CardsAuditEntry returns the audit entry for created or published cards, or nil if they are empty.
func (svc *Service) CardsAuditEntry(rec *journal.Record) (*catalog.Note, error) {
	n := &catalog.Note{Project: rec.Project, Of: svc.core.Secret.FormatID(coupon.PrefixEvent, rec.ID)}
	given := map[string]int64{}
	if rec.Kind == journal.KindCreate {
		n.Event, n.Object = "voucher.created", svc.domain.VoucherID(rec.ID.Slot, rec.Ordinal)
		if rec.Flags&journal.RecordIsGift != 0 {
			given[money.Currency(rec.Currency).String()] = rec.Gift
		}
	} else {
		codes := journal.Published(nil, rec)
		for _, place := range codes {
			var l shard.Look
			if err := svc.core.ShardOf(place.Slot).State.Lookup(&shard.Query{Project: rec.Project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &l); err != nil {
				return nil, err
			}
			if l.View.Found && l.View.IsGift {
				given[money.Currency(l.View.Currency).String()] += l.View.Balance
			}
			n.Event, n.Object = "voucher.published", svc.domain.VoucherID(place.Slot, place.Ordinal)
		}
		if len(codes) > 1 {
			n.Event, n.Object = "vouchers.published", svc.core.Secret.FormatID(coupon.PrefixPublication, rec.ID)
			n.Changes = append(n.Changes, catalog.Change{Field: "codes", After: JSONNumber(int64(len(codes)))})
		}
	}
	changes := issuedBalanceChanges(given)
	if len(changes) == 0 {
		return nil, nil
	}
	n.Changes = append(n.Changes, changes...)
	if rec.Customer != (coupon.ID{}) {
		n.Changes = append(n.Changes, catalog.NewChange("holder_id", nil, json.RawMessage(`"`+svc.domain.CustomerID(rec.Customer)+`"`)))
	}
	return n, nil
}

// issuedBalanceChanges lists the balances of new cards by currency.
func issuedBalanceChanges(given map[string]int64) (changes []catalog.Change) {
	for _, currency := range slices.Sorted(maps.Keys(given)) {
		field := BalanceField + "." + currency
		if currency == "" {
			field = "points"
		}
		if given[currency] != 0 {
			changes = append(changes, catalog.Change{Field: field, After: JSONNumber(given[currency])})
		}
	}
	return changes
}

// AuditIssuedCards audits cards that the caller issued. The leader backfills the entry on failure.
func (svc *Service) AuditIssuedCards(ctx context.Context, c *core.Call, rec *journal.Record) {
	by, ok := AuditedActor(rec)
	if !ok {
		return
	}
	body, err := svc.CardsAuditEntry(rec)
	if body != nil {
		err = svc.domain.AuditOnce(ctx, c, by, body)
	}
	if err != nil {
		svc.core.Log.Debug("audit entry for an issued card deferred", "error", err)
	}
}

// AuditJobCards audits the total balance of the cards that a job created.
func (svc *Service) AuditJobCards(ctx context.Context, f *catalog.JobFinish) error {
	v := svc.core.Catalog.View()
	job := v.Job(f.Job)
	if job == nil || f.Created == 0 || job.Kind != wire.AsyncGenerate && job.Kind != wire.AsyncVoucherImport && job.Kind != wire.AsyncCampaignImport {
		return nil
	}
	if err := svc.core.Barrier(ctx, new(core.Call)); err != nil {
		return err
	}

	given := map[string]int64{}
	for _, g := range svc.core.Shards {
		if err := addIssued(given, g, job); err != nil {
			return err
		}
	}
	changes := issuedBalanceChanges(given)
	if len(changes) == 0 {
		return nil
	}
	body := &catalog.Note{Project: job.Project, Event: "vouchers.created", Object: job.ID, Of: "issued " + job.ID,
		Changes: append([]catalog.Change{{Field: "codes", After: JSONNumber(f.Created)}}, changes...)}
	if m := v.Campaign(job.Campaign); m != nil {
		name, err := json.Marshal(m.Name)
		if err != nil {
			return err
		}
		body.Object = m.ID
		body.Changes = append(body.Changes, catalog.NewChange(NameField, nil, name))
	}
	c := core.SystemCall(job.Project)
	return svc.domain.AuditOnce(ctx, &c, domain.JobCreator(v, job.Ordinal), body)
}

// addIssued sums the balances that a job issued on one shard.
func addIssued(given map[string]int64, g *core.ShardGroup, job *catalog.Job) error {
	last := g.State.LastSeq()
	after := uint64(sort.Search(int(last), func(i int) bool { // skip the records before the job
		var rec journal.Record
		found, err := domain.StoredRecord(g, uint64(i)+1, &rec)
		// An unreadable record counts as recent, so that the scan below reports the error.
		return err != nil || found && rec.Stamp >= job.EnqueuedAt-ClockSkewMax.Milliseconds()
	}))
	for after < last {
		found, upTo, err := g.RecordsOf(after, journal.KindImport)
		if err != nil {
			return err
		}
		for _, seq := range found {
			var rec journal.Record
			if ok, err := domain.Record(g, seq, &rec); !ok {
				return errors.Join(errors.New("a part of the job cannot be read"), err)
			}
			if jobTag := journal.DetailOf(rec.Details, journal.TagJob); len(jobTag) != 8 || uint32(binary.LittleEndian.Uint64(jobTag)) != job.Ordinal {
				continue
			}
			if err := journal.EachIssued(&rec, func(s journal.Issued) error {
				given[money.Currency(s.Currency).String()] += s.Amount
				return nil
			}); err != nil {
				return err
			}
		}
		after = upTo
	}
	return nil
}

// AuditBalance audits a balance change, idempotently by transaction ID.
func (svc *Service) AuditBalance(ctx context.Context, c *core.Call, actor uint32, transactionID coupon.ID, out *wire.BalanceResponse) error {
	id := svc.core.Secret.FormatID(coupon.PrefixTransaction, transactionID)
	body := &catalog.Note{Project: c.Caller.Project, Event: "voucher.balance_changed", Object: out.RelatedObject.ID, Of: id,
		Changes: []catalog.Change{{Field: BalanceField, Before: JSONNumber(out.Balance - out.Amount), After: JSONNumber(out.Balance)}}}
	return svc.domain.AuditOnce(ctx, c, actor, body)
}

// auditOwnBalanceChange audits the caller's balance change. The leader backfills it on failure.
func (svc *Service) auditOwnBalanceChange(ctx context.Context, c *core.Call, transactionID coupon.ID, out *wire.BalanceResponse) {
	if err := svc.AuditBalance(ctx, c, svc.core.Actor(c), transactionID, out); err != nil {
		svc.domain.LogAuditDeferred(err)
	}
}

func JSONNumber(n int64) json.RawMessage { return strconv.AppendInt(nil, n, 10) }

// ClockSkewMax exceeds the tolerated skew between nodes.
const ClockSkewMax = 10 * time.Minute
