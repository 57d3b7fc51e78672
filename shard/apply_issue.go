package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// issuer creates and imports codes.
type issuer struct {
	gate     *gate
	recorder *recorder
	reviver  *reviver
	reuse    *reuseRules

	tx        *tables.Tx
	clock     *tables.Clock
	budget    *tables.Budget
	campaigns *tables.Campaigns
	codes     *tables.Codes
	jobs      *tables.Jobs
	journal   *tables.Journal
	receipts  *tables.Receipts
	uses      *tables.Uses

	view       tables.CodeView
	text       tables.Text // of the last findCode
	scratch    []byte
	importBody Import
	chunk      chunkResult
}

// applyCreate issues one code. Its idempotency key is scoped to the code's text.
func (is *issuer) applyCreate(h *Header, body []byte, r *Reply) error {
	var q Create
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if q.Code.Hash.Slot() != h.Slot {
		r.Outcome = coupon.Moved
		return nil
	}

	if !is.reviver.withTexts(q.Project, q.Rules, []tables.NewCode{q.Code}, r) {
		return nil
	}

	old, err := is.findCode(q.Project, q.Rules, &q.Code)
	if err != nil {
		return err
	}

	if f := is.creationReceipt(old, h.Key); f != nil {
		return replayReceipt(f, h, r)
	}

	r.Slot, r.Ordinal = h.Slot, old.Place().Ordinal
	if !is.gate.admit(h, is.campaigns.Fence(q.Project, q.Campaign), r) {
		return nil
	}

	r.Outcome = is.reuse.checkText(old, h.Flags&FlagFree != 0, &is.view)
	size := len(body) + tables.UseBytes*tables.PriorUsers(&q.Code.Spec) + tables.OverheadMax

	switch {
	case r.Outcome != coupon.OK:
	case !is.campaigns.IsOpen(q.Project, q.Campaign):
		r.Outcome = coupon.ResourceNotFound
	case !is.codes.HasRoom(h.Slot, 1) || is.budget.Full(size):
		r.Outcome = coupon.CapacityExceeded
	default:
		is.codes.AddToFilter(q.Code)
		r.fill(is.create(h, &q, old))
		r.Version = 1
	}

	return nil
}

// findCode returns the newest code with n's text, which may be deleted or not exist. It fails if the
// text is invalid under rules.
func (is *issuer) findCode(project uint32, rules coupon.CodeRules, n *tables.NewCode) (tables.Code, error) {
	folded, err := rules.AppendFolded(is.text.Folded[:0], n.Issued)
	if err != nil {
		return tables.Code{}, fmt.Errorf("text of a code: %w", codec.ErrFormat)
	}

	is.text = tables.Text{Project: project, Rules: rules, Hash: n.Hash, Folded: folded}

	return is.codes.Find(&is.text, &is.scratch), nil
}

// creationReceipt returns the receipt of the code that findCode returned, or of an earlier one with its text.
func (is *issuer) creationReceipt(newest tables.Code, key coupon.Hash) journal.Encoded {
	if !newest.Exists() {
		return nil
	}

	if f := is.receipts.OfCreation(is.clock.Now(), newest, key); f != nil {
		return f
	}

	return is.receipts.OfText(is.clock.Now(), &is.text, key, &is.scratch)
}

// create issues a code that is already in the Bloom filter, and returns its record. replaced is the
// result of findCode.
func (is *issuer) create(h *Header, q *Create, replaced tables.Code) *journal.Record {
	v := &is.view
	is.add(is.codes.AddIssue(q.Project, q.Campaign, q.Rules), &q.Code, replaced).Read(v)

	rec := is.recorder.begin(h)
	rec.Project, rec.Campaign, rec.Ordinal, rec.Details = q.Project, q.Campaign, v.Ordinal, q.Details
	rec.Customer = q.Code.Spec.Holder
	rec.Balance, rec.Gift, rec.Currency, rec.Uses = v.Balance, v.Balance, v.Currency, v.Used

	if v.Disabled {
		rec.Flags |= journal.RecordOff
	}

	if v.IsGift {
		rec.Flags |= journal.RecordIsGift
	}

	is.recorder.append(v.Slot, rec)

	return rec
}

// add adds a code with its prior uses.
func (is *issuer) add(issue uint32, n *tables.NewCode, replaced tables.Code) tables.Code {
	code := is.codes.Add(issue, n, replaced)

	if n.Spec.Opening != nil {
		for _, prior := range n.Spec.Opening.By {
			is.uses.Add(code.Place(), prior.Customer, prior.Uses)
		}
	}

	return code
}
