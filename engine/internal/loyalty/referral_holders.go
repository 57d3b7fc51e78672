package loyalty

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A referral code's holders are its referrer and its referees. Referees come from redemptions and
// conversion events in the journal, or are added manually, with one campaign document per request.

var refereeKind = core.DocumentKind{Kind: catalog.DocumentReferee, Name: "referee", Op: core.OpReferee, Invalid: wire.KeyInvalidPayload}

// refereesContent holds the referees added by one request.
type refereesContent struct {
	Customers []uint64 `json:"customers"` // see CustomerNumber
	Metadata  wire.Raw `json:"metadata,omitempty"`
}

const refereesPageMax = 1000

// referee is a referred customer.
type referee struct {
	id       coupon.ID
	since    int64
	metadata wire.Raw
	document *catalog.Document // nil if derived from the journal
}

// findReferral finds a referral code by text or ID. It must belong to program, unless that is "".
func (ly *Loyalty) findReferral(ctx context.Context, c *core.Call, program, ref, role string) (*tables.CodeView, error) {
	ordinal := uint32(0)
	if program != "" {
		found, err := ly.domain.FindCampaign(ctx, c, program, role)
		if err != nil {
			return nil, err
		}
		if found.CampaignType != wire.CampaignReferralProgram {
			return nil, core.Missing(c, "referral program", program)
		}
		ordinal = found.Ordinal
	} else if err := ly.core.Admit(ctx, c, role); err != nil {
		return nil, err
	}
	_, l, err := ly.domain.FindCode(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	if !l.View.Referral || ordinal != 0 && l.View.Campaign != ordinal {
		return nil, core.Missing(c, "referral code", ref)
	}
	return &l.View, nil
}

// ReferralHolders lists a referral code's referrer and referees.
func (ly *Loyalty) ReferralHolders(ctx context.Context, c core.Call, program, ref string, p queries.Page) (*wire.List[wire.ReferralHolder], error) {
	code, err := ly.findReferral(ctx, &c, program, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	s := lists.ShapeOf[wire.ReferralHolder]("holder", wire.ListData)
	w, err := ly.lists.ReadFilters(&c, domain.ProjectOf(&c, ly.core.Catalog.View()), s, p.Filters)
	if err != nil {
		return nil, err
	}
	all, err := ly.holdersOf(ctx, &c, code)
	if err != nil {
		return nil, err
	}
	l := &lists.Listing[wire.ReferralHolder]{Shape: s, Cursor: lists.CursorCatalog, Filter: w}
	l.Encode = func(dst []byte, o *wire.ReferralHolder) ([]byte, error) { return wire.AppendObject(dst, o) }
	l.Read = func(after views.Position, limit int, descending bool) ([]lists.Entry[wire.ReferralHolder], views.PageInfo, error) {
		found := slices.Clone(all)
		if descending {
			slices.Reverse(found)
		}
		if !after.IsZero() {
			found = found[slices.IndexFunc(found, func(o lists.Entry[wire.ReferralHolder]) bool { return o.At == after })+1:]
		}
		info := views.PageInfo{Total: int64(len(all)), More: len(found) > limit}
		if found = found[:min(limit, len(found))]; len(found) > 0 {
			info.Next = found[len(found)-1].At
		}
		return found, info, nil
	}
	out, err := lists.SelectPage(ly.lists, &c, p, l)
	if err != nil {
		return nil, err
	}
	out.MoreStartingAfter = out.NextCursor
	return out, nil
}

// holdersOf returns a code's holders, oldest first.
func (ly *Loyalty) holdersOf(ctx context.Context, c *core.Call, code *tables.CodeView) (all []lists.Entry[wire.ReferralHolder], err error) {
	referees, err := ly.refereesOf(ctx, c, code)
	if err != nil {
		return nil, err
	}
	add := func(since int64, id coupon.ID, holder wire.ReferralHolder) {
		item := lists.Entry[wire.ReferralHolder]{Object: holder}
		binary.BigEndian.PutUint64(item.At[:], uint64(since))
		binary.BigEndian.PutUint64(item.At[10:], domain.CustomerNumber(id)+1)
		all = append(all, item)
	}
	if code.Holder != (coupon.ID{}) {
		held := ly.renderHolder(code, &referee{id: code.Holder, since: code.Created})
		held.ID, held.HolderRole = ly.core.Secret.FormatID(coupon.PrefixHolder, ly.core.ShardOf(code.Slot).State.CodeID(code.Slot, code.Ordinal)), wire.HolderReferrer
		add(code.Created, code.Holder, held)
	}
	for i := range referees {
		add(referees[i].since, referees[i].id, ly.renderHolder(code, &referees[i]))
	}
	slices.SortFunc(all, func(a, b lists.Entry[wire.ReferralHolder]) int { return a.At.Compare(b.At) })
	return all, nil
}

func (ly *Loyalty) renderHolder(code *tables.CodeView, r *referee) wire.ReferralHolder {
	out := wire.ReferralHolder{ID: ly.core.Secret.FormatID(coupon.PrefixHolder, r.id), CreatedAt: wire.Time(r.since), RedeemableID: ly.domain.VoucherID(code.Slot, code.Ordinal),
		RedeemableObject: "voucher", CustomerID: ly.domain.CustomerID(r.id), HolderRole: wire.HolderReferee, CampaignType: wire.CampaignReferralProgram,
		VoucherType: wire.VoucherDiscount, Metadata: domain.MetadataOr(r.metadata), Object: "redeemable_holder"}
	if campaign := ly.core.Catalog.View().Campaign(code.Campaign); campaign != nil {
		out.CampaignID = campaign.ID
	}
	return out
}

// refereesOf returns a code's distinct referees, manually added ones first.
func (ly *Loyalty) refereesOf(ctx context.Context, c *core.Call, code *tables.CodeView) (all []referee, err error) {
	seen := map[coupon.ID]bool{{}: true, ly.domain.CanonicalCustomerID(code.Holder): true}
	add := func(r referee) {
		if r.id = ly.domain.CanonicalCustomerID(r.id); !seen[r.id] {
			seen[r.id], all = true, append(all, r)
		}
	}
	for _, d := range ly.refereeDocuments(code) {
		var input refereesContent
		if err := json.Unmarshal(d.Body, &input); err != nil {
			return nil, core.AsWire(c, err)
		}
		for _, n := range input.Customers {
			add(referee{domain.CustomerOfNumber(n), d.Created, input.Metadata, d})
		}
	}
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}
	place := &views.Place{Slot: code.Slot, Ordinal: code.Ordinal}
	for _, q := range [...]views.ListQuery{{Kind: views.Redemptions, Status: views.Succeeded}, {Kind: views.Referred}} {
		q.Project, q.Code, q.Limit = code.Project, place, refereesPageMax
		for more := true; more && len(all) < lists.SelectMax; {
			page, err := ly.domain.Views.List(q)
			if err != nil {
				return nil, domain.ViewError(c, err)
			}
			for _, ref := range page.Refs {
				var rec journal.Record
				if ok, err := domain.Record(ly.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
					return nil, domain.HistoryError(c, err)
				}
				add(referee{id: rec.Customer, since: rec.Stamp})
			}
			q.After, more = page.Next, page.More
		}
	}
	return all, nil
}

// refereeDocuments returns the documents of a code's manually added referees.
func (ly *Loyalty) refereeDocuments(code *tables.CodeView) (all []*catalog.Document) {
	for _, d := range ly.core.Catalog.View().DocumentsOfCampaign(code.Campaign) {
		if d.Kind == catalog.DocumentReferee && strings.HasPrefix(d.Key, ly.domain.VoucherID(code.Slot, code.Ordinal)+"/") {
			all = append(all, d)
		}
	}
	return all
}

// AddReferees records customers as referred by a code, creating them if necessary.
func (ly *Loyalty) AddReferees(ctx context.Context, c core.Call, program, ref string, req *wire.ReferralHoldersAdd) (*wire.ReferralHoldersAdded, error) {
	code, err := ly.findReferral(ctx, &c, program, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if len(req.Holders) == 0 {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "holders", "must have a customer")
	}
	if err := core.CheckBytes(&c, wire.KeyInvalidPayload, "metadata", len(req.Metadata), coupon.MetadataBytesMax); err != nil {
		return nil, err
	}
	ids, err := ly.resolveReferees(ctx, &c, code, req.Holders)
	if err != nil {
		return nil, err
	}
	before, err := ly.refereesOf(ctx, &c, code)
	if err != nil {
		return nil, err
	}
	input := refereesContent{Metadata: req.Metadata}
	for _, id := range ids {
		if !slices.ContainsFunc(before, func(r referee) bool { return r.id == id && r.document != nil }) {
			input.Customers = append(input.Customers, domain.CustomerNumber(id))
		}
	}
	if slices.Sort(input.Customers); len(input.Customers) > 0 {
		body, err := json.Marshal(&input)
		if err != nil {
			return nil, core.AsWire(&c, err)
		}
		key := ly.domain.VoucherID(code.Slot, code.Ordinal) + "/" + strconv.FormatUint(input.Customers[0], 36)
		_, err = ly.core.CreateDocument(ctx, &c, refereeKind, req, &catalog.PutDocument{Key: key, Campaign: code.Campaign, Body: body})
		if err != nil && !core.IsKey(err, wire.KeyDuplicateFound) { // the same customer was added meanwhile
			return nil, err
		}
		if before, err = ly.refereesOf(ctx, &c, code); err != nil {
			return nil, err
		}
	}
	out := &wire.ReferralHoldersAdded{Holders: []wire.ReferralHolder{}}
	for _, id := range ids {
		if at := slices.IndexFunc(before, func(r referee) bool { return r.id == id }); at >= 0 {
			out.Holders = append(out.Holders, ly.renderHolder(code, &before[at]))
		}
	}
	return out, nil
}

// resolveReferees validates all customers, then creates the missing ones.
func (ly *Loyalty) resolveReferees(ctx context.Context, c *core.Call, code *tables.CodeView, input []wire.Customer) (ids []coupon.ID, err error) {
	p := domain.ProjectOf(c, ly.core.Catalog.View())
	refs := make([]customers.CustomerRef, len(input))
	for i := range input {
		field := "holders[" + strconv.Itoa(i) + "]"
		if refs[i], err = ly.customers.IdentifyCustomer(c, p, &input[i]); err != nil {
			return nil, err
		}
		switch r := &refs[i]; {
		case r.Missing != nil:
			return nil, core.MissingRef(c, "customer", input[i].ID, field+".id")
		case r.Source.IsZero():
			return nil, core.Field(c, wire.KeyInvalidCustomer, field, "must have an id, a source_id, an email or a phone")
		case code.Holder != (coupon.ID{}) && ly.campaigns.IsReferrer(code, r.EffectiveID(), input[i].Email):
			return nil, core.Field(c, wire.KeyReferrerNotPermittedToRedeem, field, "is the code's owner: customers cannot refer themselves")
		}
	}
	for i := range refs {
		if err := ly.customers.EnsureCustomer(ctx, c, &refs[i], nil); err != nil {
			return nil, err
		}
		if id := ly.domain.CanonicalCustomerID(refs[i].ID); !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// RemoveReferee removes a referee from a referral code.
func (ly *Loyalty) RemoveReferee(ctx context.Context, c core.Call, program, ref, holder string) error {
	code, err := ly.findReferral(ctx, &c, program, ref, core.RoleUser)
	if err != nil {
		return err
	}
	id, ok := ly.core.Secret.ParseID(coupon.PrefixHolder, holder)
	if !ok {
		return core.Missing(&c, "holder", holder)
	}
	all, err := ly.refereesOf(ctx, &c, code)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(all, func(r referee) bool { return r.id == ly.domain.CanonicalCustomerID(id) })

	// The referrer's holder ID derives from the code, and a referee's from the customer, so they can be equal.
	switch {
	case at < 0 && id == ly.core.ShardOf(code.Slot).State.CodeID(code.Slot, code.Ordinal):
		return core.Field(&c, wire.KeyInvalidPayload, "holderId", "is the referrer who owns the code")
	case at < 0:
		return core.Missing(&c, "holder", holder)
	case all[at].document == nil:
		return core.Field(&c, wire.KeyInvalidPayload, "holderId", "has already redeemed the code: roll back the redemption instead")
	}
	for range core.EditAttemptsMax {
		left, err := ly.dropReferee(ctx, &c, all[at].document, all[at].id)
		if left || err != nil {
			return err
		}
	}
	return core.Fail(&c, wire.KeyUnavailable, "The referees were modified concurrently; try again")
}

// dropReferee removes a customer from a document. It returns false on conflict.
func (ly *Loyalty) dropReferee(ctx context.Context, c *core.Call, d *catalog.Document, id coupon.ID) (done bool, err error) {
	now := ly.core.Catalog.View().Document(d.Ordinal)
	if now == nil {
		return true, nil
	}
	var input refereesContent
	if err := json.Unmarshal(now.Body, &input); err != nil {
		return false, core.AsWire(c, err)
	}
	input.Customers = slices.DeleteFunc(input.Customers, func(n uint64) bool { return ly.domain.CanonicalCustomerID(domain.CustomerOfNumber(n)) == id })
	if len(input.Customers) == 0 {
		return true, ly.core.DeleteDocument(ctx, c, refereeKind, d.ID)
	}
	body, err := json.Marshal(&input)
	if err != nil {
		return false, core.AsWire(c, err)
	}
	_, err = ly.core.PutDocument(ctx, c, refereeKind, struct{ Remove uint64 }{domain.CustomerNumber(id)},
		&catalog.PutDocument{Document: now.Ordinal, Basis: now.Version, Key: now.Key, Body: body})
	if core.IsReevaluate(err) {
		return false, nil
	}
	return err == nil, err
}
