package handout

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The engine picks candidate codes from a shared pool. The shard then atomically assigns them or
// returns the customer's existing publication.

// Publishing holds the state of an in-flight publication request.
type Publishing struct {
	E        *Handout
	C        *core.Call
	Req      *wire.PublicationCreate
	P        *catalog.Project
	campaign *catalog.Campaign // nil for a standalone code
	who      offers.CustomerRef
	Group    *core.ShardGroup // of the customer, and of all codes
	id       core.Identity
	pool     *offers.CodePool // nil if the request specifies the code
	want     int
	kept     shard.Spans       // codes reserved for exports
	issued   int64             // creation time of the specified code, if unassigned
	taken    []shard.CodePlace // candidates taken from the pool
	body     shard.Publish
	spec     shard.Spec        // of new codes
	looked   bool              // the empty pool was rechecked after a read index
	known    bool              // the campaign was registered with the shard
	bad      []shard.CodePlace // declined by the shard
	Paid     bool              // bought with points, so the campaign's join_once does not apply
	Joins    bool              // enrollment in a program whose cards start empty
	clashes  int               // collisions of generated codes
}

// Publish assigns one or more codes to a customer.
func (e *Handout) Publish(ctx context.Context, c core.Call, req *wire.PublicationCreate) (*wire.Publication, error) {
	return e.PublishTo(ctx, &Publishing{C: &c, Req: req})
}

func (e *Handout) PublishTo(ctx context.Context, n *Publishing) (*wire.Publication, error) {
	if err := e.offers.MayEdit(ctx, n.C); err != nil {
		return nil, err
	}
	n.E, n.P = e, offers.ProjectOf(n.C, e.core.Catalog.View())
	if err := n.identify(); err != nil {
		return nil, err
	}
	if out, err := n.before(); out != nil || err != nil {
		return out, err
	}
	refusal := n.prepare(ctx)
	if refusal == nil {
		var out *wire.Publication
		out, refusal = n.run(ctx)
		n.letGo()
		if refusal == nil {
			return out, nil
		}
	}
	if n.C.Key != "" { // a concurrent retry may have succeeded
		if out, err := n.before(); out != nil || err != nil {
			return out, err
		}
	}
	return nil, refusal
}

// identify resolves the customer, shard and idempotency key.
func (n *Publishing) identify() (err error) {
	if n.who, err = n.E.offers.IdentifyCustomer(n.C, n.P, n.Req.Customer); err != nil {
		return err
	}
	if n.who.Source.IsZero() && n.who.Missing == nil {
		return core.Field(n.C, wire.KeyInvalidPublishParams, "customer", "is required, with an id, a source_id, an email or a phone")
	}
	if n.Group = n.who.Home(n.E.offers); n.Group == nil {
		n.Group = n.E.core.Shards[0]
	}
	said, err := json.Marshal(n.Req)
	if err != nil {
		return core.AsWire(n.C, err)
	}
	n.id = n.E.core.Identify(n.C, core.OpPublish, n.E.core.FingerprintOf(core.OpPublish, said))
	return nil
}

// keyRef locates the receipt of the key. Its slot follows from the key and the shard.
func (n *Publishing) keyRef() (k shard.KeyRef, err error) {
	k = shard.KeyRef{Kind: shard.KindPublish, Slot: n.E.core.SlotIn(n.Group, n.id.Key.Lo), Key: n.id.Key}
	k.Slot, err = n.E.core.ReceiptSlot(n.Group, n.id.Key.Lo, k)
	return k, offers.OrNil(n.C, err)
}

// before returns the publication stored under the caller's key, or nil.
func (n *Publishing) before() (*wire.Publication, error) {
	if n.C.Key == "" {
		return nil, nil
	}
	k, err := n.keyRef()
	if err != nil {
		return nil, err
	}
	var rec shard.Record
	if found, err := n.Group.Receipt(k, &rec); !found {
		return nil, offers.OrNil(n.C, err)
	}
	if err := offers.SameRequest(n.C, &rec, n.id.Fingerprint); err != nil {
		return nil, err
	}
	out := n.E.publicationOf(n.Group, &rec)
	out.Replayed = true
	return out, nil
}

// prepare validates the request and builds the command, apart from its candidates.
func (n *Publishing) prepare(ctx context.Context) error {
	if n.who.Missing != nil {
		return n.who.Missing
	}
	n.body = shard.Publish{Project: n.P.Ordinal, Once: n.Req.JoinOnce, Rules: offers.RulesOf(n.P)}
	err := n.E.offers.CheckMetadata(n.C, "publication", "metadata", n.Req.Metadata)
	if err != nil {
		return err
	}
	switch {
	case n.Req.Voucher != nil && n.Req.Voucher.Code != "":
		err = n.named(ctx)
	case n.Req.Campaign != nil && cmp.Or(n.Req.Campaign.ID, n.Req.Campaign.Name) != "":
		err = n.ofCampaign(ctx)
	default:
		return core.Field(n.C, wire.KeyInvalidPublishParams, "campaign", "or voucher is required")
	}
	if err != nil {
		return err
	}
	scope := ""
	if n.campaign != nil {
		scope = n.campaign.ID
		n.body.Campaign = n.campaign.Ordinal
	}
	if n.Req.SourceID != "" {
		n.body.Source = n.Source(scope, n.Req.SourceID)
	}
	d := shard.AppendDetail(nil, shard.TagTracking, []byte(n.Req.SourceID))
	d = shard.AppendDetail(d, shard.TagMetadata, n.Req.Metadata)
	n.body.Details = shard.AppendDetail(d, shard.TagChannel, []byte(n.Req.Channel))
	return core.CheckBytes(n.C, wire.KeyInvalidPublishParams, "metadata", len(n.body.Details), coupon.MetadataBytesMax)
}

// Source returns the hash of a publication's source ID within a campaign.
func (n *Publishing) Source(campaign, name string) coupon.Hash {
	return n.E.offers.PublicationSource(n.Group, n.P, campaign, name)
}

func (n *Publishing) named(ctx context.Context) error {
	r, l, err := n.E.offers.FindCode(ctx, n.C, n.Req.Voucher.Code)
	if err != nil {
		return err
	}
	v := &l.View
	if err := offers.MayPublishCards(n.C, v.IsGift && (v.Balance > 0 || !n.Joins)); err != nil {
		return err
	}
	if r.Group != n.Group {
		return core.Field(n.C, wire.KeyNotSupported, "voucher", "is on a different shard than the customer; assigning codes across shards is not supported")
	}
	if v.Campaign != 0 {
		n.campaign = n.E.core.Catalog.View().Campaign(v.Campaign)
	}
	if said := n.Req.Campaign; said != nil {
		of, ok := n.E.core.Catalog.View().CampaignByRef(n.P.Ordinal, cmp.Or(said.ID, said.Name))
		if !ok || of.Ordinal != v.Campaign || said.Count.Or(1) != 1 {
			return core.Field(n.C, wire.KeyInvalidPublishParams, "voucher", "cannot be combined with campaign unless it is a single code of that campaign")
		}
	}
	if v.Holder == (coupon.ID{}) {
		n.issued = v.Created
	}
	n.want, n.body.Once, n.body.Named = 1, false, true
	n.body.Codes = []shard.CodePlace{{Slot: v.Slot, Ordinal: v.Ordinal}}
	n.body.Shared = v.Holder == (coupon.ID{}) && !v.IsGift && v.Limit != 1 && v.Mask&shard.SpecHolderOnly == 0 &&
		(n.campaign == nil || offers.IsShared(n.campaign))
	return n.lasts()
}

func (n *Publishing) ofCampaign(ctx context.Context) (err error) {
	said := n.Req.Campaign
	if n.campaign, err = n.E.offers.FindCampaign(ctx, n.C, cmp.Or(said.ID, said.Name), core.RoleUser); err != nil {
		return err
	}
	if offers.IsPromotion(n.campaign) {
		return offers.NoVouchers(n.C)
	}
	if err = offers.MayPublishCards(n.C, offers.IsOfCards(n.campaign) && !n.Joins); err != nil {
		return err
	}
	n.want = int(said.Count.Or(1))
	n.body.Once = n.body.Once || n.campaign.JoinOnce && !n.Paid
	n.body.Shared = offers.IsShared(n.campaign)
	switch {
	case said.Count.Or(1) < 1 || said.Count.Or(1) > coupon.PublishedCodesMax:
		return core.Field(n.C, wire.KeyInvalidPublishParams, "campaign.count", fmt.Sprintf("must be from 1 to %d", coupon.PublishedCodesMax))
	case n.body.Once && n.want > 1:
		return core.Field(n.C, wire.KeyInvalidPublishParams, "campaign.count", "must be 1 when each customer gets only one code (join_once)")
	}
	n.openPool(n.E.offers.KeptSpans(n.E.core.Catalog.View(), n.campaign))
	if n.campaign.Type == wire.CampaignAutoUpdate {
		if n.spec, err = n.E.offers.CompileSpec(n.C, n.P, n.campaign, &wire.VoucherCreate{}); err != nil {
			return err
		}
	}
	return n.lasts()
}

// run proposes candidates until the shard's reply is final.
func (n *Publishing) run(ctx context.Context) (*wire.Publication, error) {
	for range offers.AttemptsMax {
		if err := n.offer(ctx); err != nil {
			return nil, err
		}
		if err := n.E.offers.SettleCustomer(ctx, n.C, &n.who, nil); err != nil {
			return nil, err
		}
		n.body.Customer = n.who.ID
		reply, err := n.propose(ctx)
		if err != nil {
			return nil, err
		}
		done, err := n.settle(ctx, &reply)
		if err != nil {
			return nil, err
		}
		if done {
			return n.answer(ctx, &reply)
		}
	}
	if n.clashes == offers.AttemptsMax {
		return nil, n.noTexts()
	}
	return nil, core.Fail(n.C, wire.KeyUnavailable, "The codes were modified concurrently; try again")
}

func (n *Publishing) propose(ctx context.Context) (shard.Reply, error) {
	v := n.E.core.Catalog.View()
	if err := n.E.core.MayChange(n.C); err != nil {
		return shard.Reply{}, err
	}
	if err := core.StillAllowed(n.C, v); err != nil {
		return shard.Reply{}, err
	}
	if n.campaign != nil {
		if now := v.Campaign(n.campaign.Ordinal); now == nil || now.Deleted != 0 {
			return shard.Reply{}, core.Missing(n.C, "campaign", n.campaign.ID)
		} else if n.campaign = now; !now.Active {
			return shard.Reply{}, core.Refused(n.C, coupon.VoucherDisabled, "The campaign is disabled")
		}
		if again, err := n.leaveKept(v); again || err != nil {
			return shard.Reply{Outcome: coupon.Stale}, err
		}
	}
	k, err := n.keyRef()
	if err != nil {
		return shard.Reply{}, err
	}
	body := n.body
	if offers.HasText(n.Req.Metadata) {
		body.Details = n.E.offers.EncryptTexts(shard.KindPublish, n.P.Ordinal, body.Customer, body.Details, coupon.TailBytesMax)
	}
	return n.E.offers.ProposeOnce(ctx, n.C, n.Group, shard.AppendPublish(n.E.core.Command(n.C, shard.KindPublish, k.Slot, n.id, v.Index()), &body))
}

// settle handles a reply. If done is false and err is nil, the caller retries.
func (n *Publishing) settle(ctx context.Context, r *shard.Reply) (done bool, err error) {
	isNew := int(r.Part) >= len(n.body.Codes)
	switch r.Outcome {
	case coupon.OK:
		if !r.Replayed {
			n.pool.Used(&n.taken)
		}
		return true, nil
	case coupon.Stale:
		return false, nil
	case coupon.Reevaluate:
		if n.pool == nil || isNew {
			return false, nil
		}
		code := n.body.Codes[r.Part]
		n.pool.Refused(&n.taken, code)
		if slices.Contains(n.bad, code) { // declined twice, though it appears free
			return false, n.empty()
		}
		n.bad = append(n.bad, code)
		return false, nil
	case coupon.DuplicateFound, coupon.CodeBlocked:
		if r.Scope == shard.ScopeCustomer {
			e := core.Refused(n.C, r.Outcome, "A publication with this source_id already exists for another customer or code")
			e.Field = "source_id"
			return false, e
		}
		n.clashes++ // the text of a new code is taken
		return false, nil
	case coupon.ResourceNotFound:
		if len(n.body.New) > 0 && !n.known {
			n.known = true
			return false, n.E.core.Introduce(ctx, n.C, n.Group, n.campaign)
		}
		return false, core.MissingRef(n.C, "customer", n.E.offers.CustomerID(n.who.ID), "customer.id")
	case coupon.NotFound:
		if n.pool != nil {
			return false, n.empty()
		}
		return false, core.Missing(n.C, "voucher", n.Req.Voucher.Code)
	case coupon.NotTheHolder:
		return false, core.Fail(n.C, wire.KeyNoVoucherSuitableForPublishing, "The voucher belongs to another customer")
	}
	return false, n.E.core.Rejected(n.C, r.Outcome)
}

func (n *Publishing) empty() error {
	e := core.Fail(n.C, wire.KeyNoVoucherSuitableForPublishing, "All codes of the campaign "+n.campaign.Name+" are assigned")
	if len(n.kept) > 0 {
		e.Details += " or reserved for an export"
	}
	e.ResourceID, e.ResourceType = n.campaign.ID, "campaign"
	return e
}

func (n *Publishing) answer(ctx context.Context, r *shard.Reply) (*wire.Publication, error) {
	var rec shard.Record
	if ok, err := offers.Event(n.Group, r.ID, &rec); !ok {
		return nil, offers.HistoryError(n.C, err)
	}
	if !r.Replayed {
		n.E.offers.NoteGiven(ctx, n.C, &rec)
	}
	out := n.E.publicationOf(n.Group, &rec)
	out.Replayed = r.Replayed
	return out, nil
}

// offer fills the command with free codes, generating the rest if the campaign allows it.
func (n *Publishing) offer(ctx context.Context) error {
	if n.pool == nil {
		return nil
	}
	makes := n.campaign.Type == wire.CampaignAutoUpdate && !n.body.Shared
	if err := n.pool.Take(ctx, n.Group.State, &n.taken, n.want, !makes); err != nil {
		return core.Fail(n.C, wire.KeyUnavailable, err.Error())
	}
	n.body.Codes, n.body.New = n.taken, n.body.New[:0]
	switch missing := n.want - len(n.taken); {
	case missing == 0:
		return nil
	case makes:
		return n.draw(missing)
	case !n.looked: // a code may have been added since this node last led
		if _, err := n.Group.Log.ReadIndex(ctx); err != nil {
			return core.Replication(n.C, err)
		}
		n.looked = true
		return n.offer(ctx)
	case n.who.ID == (coupon.ID{}):
		// A decline must not create a new customer. Resolve them again, though: a concurrent
		// request may have given them the last code.
		var err error
		if n.who, err = n.E.offers.IdentifyCustomer(n.C, n.P, n.Req.Customer); err != nil {
			return err
		}
		if n.who.ID == (coupon.ID{}) {
			return n.empty()
		}
	}
	n.body.Codes = nil // the shard may still find an existing publication
	return nil
}

// letGo returns unused candidates to the pool.
func (n *Publishing) letGo() {
	if n.pool != nil {
		n.pool.GiveBack(&n.taken)
	}
}
