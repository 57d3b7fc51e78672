package publications

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/codepool"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The engine picks candidate codes from a shared pool. The shard then atomically assigns them or
// returns the customer's existing publication.

// Request holds the state of an in-flight publication request.
type Request struct {
	Service    *Service
	Call       *core.Call
	Req        *wire.PublicationCreate
	Project    *catalog.Project
	campaign   *catalog.Campaign // nil for a standalone code
	customer   customers.CustomerRef
	Group      *core.ShardGroup // of the customer, and of all codes
	id         core.Identity
	pool       *codepool.Pool // nil if the request specifies the code
	want       int
	reserved   shard.Spans         // codes reserved for exports
	issued     int64               // creation time of the specified code, if unassigned
	candidates []journal.CodePlace // candidates taken from the pool
	body       shard.Publish
	spec       tables.Spec         // of new codes
	registered bool                // the campaign was registered with the shard
	declined   []journal.CodePlace // declined by the shard
	Paid       bool                // bought with points, so the campaign's join_once does not apply
	Joins      bool                // enrollment in a program whose cards start empty
	OnlyIDs    bool                // the caller reads only VouchersID from the result
	collisions int                 // collisions of generated codes
}

// Publish assigns one or more codes to a customer.
func (svc *Service) Publish(ctx context.Context, c core.Call, req *wire.PublicationCreate) (*wire.Publication, error) {
	return svc.PublishTo(ctx, &Request{Call: &c, Req: req})
}

func (svc *Service) PublishTo(ctx context.Context, n *Request) (*wire.Publication, error) {
	if err := svc.domain.MayEdit(ctx, n.Call); err != nil {
		return nil, err
	}
	n.Service, n.Project = svc, domain.ProjectOf(n.Call, svc.core.Catalog.View())
	if err := n.identify(); err != nil {
		return nil, err
	}
	if out, err := n.replay(); out != nil || err != nil {
		return out, err
	}
	publishErr := n.prepare(ctx)
	if publishErr == nil {
		var out *wire.Publication
		out, publishErr = n.run(ctx)
		n.releaseCandidates()
		if publishErr == nil {
			return out, nil
		}
	}
	if n.Call.Key != "" { // a concurrent retry may have succeeded
		if out, err := n.replay(); out != nil || err != nil {
			return out, err
		}
	}
	return nil, publishErr
}

// identify resolves the customer, shard and idempotency key.
func (pub *Request) identify() (err error) {
	if pub.customer, err = pub.Service.customers.IdentifyCustomer(pub.Call, pub.Project, pub.Req.Customer); err != nil {
		return err
	}
	if pub.customer.Source.IsZero() && pub.customer.Missing == nil {
		return core.Field(pub.Call, wire.KeyInvalidPublishParams, "customer", "is required, with an id, a source_id, an email or a phone")
	}
	if pub.Group = pub.customer.Shard(pub.Service.customers); pub.Group == nil {
		pub.Group = pub.Service.core.Shards[0]
	}
	input, err := json.Marshal(pub.Req)
	if err != nil {
		return core.AsWire(pub.Call, err)
	}
	pub.id = pub.Service.core.Identify(pub.Call, core.OpPublish, pub.Service.core.FingerprintOf(core.OpPublish, input))
	return nil
}

// keyRef locates the receipt of the key. Its slot follows from the key and the shard.
func (pub *Request) keyRef() (k shard.KeyRef, err error) {
	k = shard.KeyRef{Kind: journal.KindPublish, Slot: pub.Service.core.SlotIn(pub.Group, pub.id.Key.Lo), Key: pub.id.Key}
	k.Slot, err = pub.Service.core.ReceiptSlot(pub.Group, pub.id.Key.Lo, k)
	return k, domain.WireError(pub.Call, err)
}

// replay returns the publication stored under the caller's key, or nil.
func (pub *Request) replay() (*wire.Publication, error) {
	if pub.Call.Key == "" {
		return nil, nil
	}
	k, err := pub.keyRef()
	if err != nil {
		return nil, err
	}
	var rec journal.Record
	if found, err := pub.Group.Receipt(k, &rec); !found {
		return nil, domain.WireError(pub.Call, err)
	}
	if err := domain.SameRequest(pub.Call, &rec, pub.id.Fingerprint); err != nil {
		return nil, err
	}
	out, err := pub.Service.renderPublication(pub.Group, &rec)
	if err != nil {
		return nil, core.AfterCommit(pub.Call, err)
	}
	out.Replayed = true
	return out, nil
}

// prepare validates the request and builds the command, apart from its candidates.
func (pub *Request) prepare(ctx context.Context) error {
	if pub.customer.Missing != nil {
		return pub.customer.Missing
	}
	pub.body = shard.Publish{Project: pub.Project.Ordinal, Once: pub.Req.JoinOnce, Rules: domain.RulesOf(pub.Project)}
	err := pub.Service.domain.CheckMetadata(pub.Call, "publication", "metadata", pub.Req.Metadata)
	if err != nil {
		return err
	}
	switch {
	case pub.Req.Voucher != nil && pub.Req.Voucher.Code != "":
		err = pub.resolveCode(ctx)
	case pub.Req.Campaign != nil && cmp.Or(pub.Req.Campaign.ID, pub.Req.Campaign.Name) != "":
		err = pub.resolveCampaign(ctx)
	default:
		return core.Field(pub.Call, wire.KeyInvalidPublishParams, "campaign", "or voucher is required")
	}
	if err != nil {
		return err
	}
	scope := ""
	if pub.campaign != nil {
		scope = pub.campaign.ID
		pub.body.Campaign = pub.campaign.Ordinal
	}
	if pub.Req.SourceID != "" {
		pub.body.Source, err = pub.Service.render.PublicationSource(pub.Group, pub.Project, scope, pub.Req.SourceID)
		if err != nil {
			return core.AsWire(pub.Call, err)
		}
	}
	d := journal.AppendDetail(nil, journal.TagTracking, []byte(pub.Req.SourceID))
	d = journal.AppendDetail(d, journal.TagMetadata, pub.Req.Metadata)
	pub.body.Details = journal.AppendDetail(d, journal.TagChannel, []byte(pub.Req.Channel))
	return core.CheckBytes(pub.Call, wire.KeyInvalidPublishParams, "metadata", len(pub.body.Details), coupon.MetadataBytesMax)
}

func (pub *Request) resolveCode(ctx context.Context) error {
	_, l, err := pub.Service.domain.FindCode(ctx, pub.Call, pub.Req.Voucher.Code)
	if err != nil {
		return err
	}
	v := &l.View
	if err := vouchers.AuthorizeCardIssue(pub.Call, v.IsGift && (v.Balance > 0 || !pub.Joins)); err != nil {
		return err
	}
	if v.Campaign != 0 {
		pub.campaign = pub.Service.core.Catalog.View().Campaign(v.Campaign)
	}
	if input := pub.Req.Campaign; input != nil {
		campaign, ok := pub.Service.core.Catalog.View().CampaignByRef(pub.Project.Ordinal, cmp.Or(input.ID, input.Name))
		if !ok || campaign.Ordinal != v.Campaign || input.Count.Or(1) != 1 {
			return core.Field(pub.Call, wire.KeyInvalidPublishParams, "voucher", "cannot be combined with campaign unless it is a single code of that campaign")
		}
	}
	if v.Holder == (coupon.ID{}) {
		pub.issued = v.Created
	}
	pub.want, pub.body.Once, pub.body.Named = 1, false, true
	pub.body.Codes = []journal.CodePlace{{Slot: v.Slot, Ordinal: v.Ordinal}}
	pub.body.Shared = v.Holder == (coupon.ID{}) && !v.IsGift && v.Limit != 1 && v.Mask&tables.SpecHolderOnly == 0 &&
		(pub.campaign == nil || domain.IsShared(pub.campaign))
	return pub.setLifetime()
}

func (pub *Request) resolveCampaign(ctx context.Context) (err error) {
	input := pub.Req.Campaign
	if pub.campaign, err = pub.Service.domain.FindCampaign(ctx, pub.Call, cmp.Or(input.ID, input.Name), core.RoleUser); err != nil {
		return err
	}
	if offerterms.IsPromotion(pub.campaign) {
		return domain.ErrPromotionHasNoCodes(pub.Call)
	}
	if err = vouchers.AuthorizeCardIssue(pub.Call, domain.IsCardCampaign(pub.campaign) && !pub.Joins); err != nil {
		return err
	}
	pub.want = int(input.Count.Or(1))
	pub.body.Once = pub.body.Once || pub.campaign.JoinOnce && !pub.Paid
	pub.body.Shared = domain.IsShared(pub.campaign)
	switch {
	case input.Count.Or(1) < 1 || input.Count.Or(1) > coupon.PublishedCodesMax:
		return core.Field(pub.Call, wire.KeyInvalidPublishParams, "campaign.count", fmt.Sprintf("must be from 1 to %d", coupon.PublishedCodesMax))
	case pub.body.Once && pub.want > 1:
		return core.Field(pub.Call, wire.KeyInvalidPublishParams, "campaign.count", "must be 1 when each customer gets only one code (join_once)")
	}
	pub.openPool(pub.Service.domain.ReservedSpans(pub.Service.core.Catalog.View(), pub.campaign))
	if pub.campaign.Type == wire.CampaignAutoUpdate {
		if pub.spec, err = pub.Service.vouchers.CompileSpec(pub.Call, pub.Project, pub.campaign, &wire.VoucherCreate{}); err != nil {
			return err
		}
	}
	return pub.setLifetime()
}

// run proposes candidates until the shard's reply is final.
func (pub *Request) run(ctx context.Context) (*wire.Publication, error) {
	for range domain.AttemptsMax {
		if err := pub.selectCodes(ctx); err != nil {
			return nil, err
		}
		if err := pub.Service.customers.EnsureCustomer(ctx, pub.Call, &pub.customer, nil); err != nil {
			return nil, err
		}
		pub.body.Customer = pub.customer.ID
		reply, err := pub.propose(ctx)
		if err != nil {
			return nil, err
		}
		done, err := pub.handleReply(ctx, &reply)
		if err != nil {
			return nil, err
		}
		if done {
			return pub.render(ctx, &reply)
		}
	}
	if pub.collisions == domain.AttemptsMax {
		return nil, pub.patternExhaustedError()
	}
	return nil, core.Fail(pub.Call, wire.KeyUnavailable, "The codes were modified concurrently; try again")
}

func (pub *Request) propose(ctx context.Context) (shard.Reply, error) {
	v := pub.Service.core.Catalog.View()
	if err := pub.Service.core.CheckWritable(pub.Call); err != nil {
		return shard.Reply{}, err
	}
	if err := core.StillAllowed(pub.Call, v); err != nil {
		return shard.Reply{}, err
	}
	if pub.campaign != nil {
		if now := v.Campaign(pub.campaign.Ordinal); now == nil || now.Deleted != 0 {
			return shard.Reply{}, core.Missing(pub.Call, "campaign", pub.campaign.ID)
		} else if pub.campaign = now; !now.Active {
			return shard.Reply{}, core.Declined(pub.Call, coupon.VoucherDisabled, "The campaign is disabled")
		}
		if retry, err := pub.checkReserved(v); retry || err != nil {
			return shard.Reply{Outcome: coupon.Stale}, err
		}
	}
	k, err := pub.keyRef()
	if err != nil {
		return shard.Reply{}, err
	}
	body := pub.body
	if domain.HasStrings(pub.Req.Metadata) {
		body.Details = pub.Service.domain.EncryptMetadata(journal.KindPublish, pub.Project.Ordinal, body.Customer, body.Details, coupon.TailBytesMax)
	}
	return pub.Service.domain.ProposeOnce(ctx, pub.Call, pub.Group, shard.AppendPublish(pub.Service.core.Command(pub.Call, journal.KindPublish, k.Slot, pub.id, v.Index()), &body))
}

// handleReply handles a reply. If done is false and err is nil, the caller retries.
func (pub *Request) handleReply(ctx context.Context, r *shard.Reply) (done bool, err error) {
	isNew := int(r.Part) >= len(pub.body.Codes)
	switch r.Outcome {
	case coupon.OK:
		if !r.Replayed {
			pub.pool.MarkUsed(&pub.candidates)
		}
		return true, nil
	case coupon.Stale:
		return false, nil
	case coupon.Reevaluate:
		if pub.pool == nil || isNew {
			return false, nil
		}
		code := pub.body.Codes[r.Part]
		pub.pool.MarkTaken(&pub.candidates, code)
		if slices.Contains(pub.declined, code) { // declined twice, though it appears free
			return false, pub.exhaustedError()
		}
		pub.declined = append(pub.declined, code)
		return false, nil
	case coupon.DuplicateFound, coupon.CodeBlocked:
		if r.Scope == shard.ScopeCustomer {
			e := core.Declined(pub.Call, r.Outcome, "A publication with this source_id already exists for another customer or code")
			e.Field = "source_id"
			return false, e
		}
		pub.collisions++ // the text of a new code is taken
		return false, nil
	case coupon.ResourceNotFound:
		if len(pub.body.New) > 0 && !pub.registered {
			pub.registered = true
			return false, pub.Service.core.RegisterCampaign(ctx, pub.Call, pub.Group, pub.campaign)
		}
		return false, core.MissingRef(pub.Call, "customer", pub.Service.domain.CustomerID(pub.customer.ID), "customer.id")
	case coupon.NotFound:
		if pub.pool != nil {
			return false, pub.exhaustedError()
		}
		return false, core.Missing(pub.Call, "voucher", pub.Req.Voucher.Code)
	case coupon.NotTheHolder:
		return false, core.Fail(pub.Call, wire.KeyNoVoucherSuitableForPublishing, "The voucher belongs to another customer")
	}
	return false, pub.Service.core.Rejected(pub.Call, r.Outcome)
}

func (pub *Request) exhaustedError() error {
	e := core.Fail(pub.Call, wire.KeyNoVoucherSuitableForPublishing, "All codes of the campaign "+pub.campaign.Name+" are assigned")
	if len(pub.reserved) > 0 {
		e.Details += " or reserved for an export"
	}
	e.ResourceID, e.ResourceType = pub.campaign.ID, "campaign"
	return e
}

func (pub *Request) render(ctx context.Context, r *shard.Reply) (*wire.Publication, error) {
	var rec journal.Record
	if ok, err := domain.Event(pub.Group, r.ID, &rec); !ok {
		return nil, domain.HistoryError(pub.Call, err)
	}
	if !r.Replayed {
		pub.Service.vouchers.AuditIssuedCards(ctx, pub.Call, &rec)
	}
	if pub.OnlyIDs {
		return &wire.Publication{VouchersID: pub.Service.voucherIDs(journal.Published(nil, &rec))}, nil
	}
	out, err := pub.Service.renderPublication(pub.Group, &rec)
	if err != nil {
		return nil, core.AfterCommit(pub.Call, err)
	}
	out.Replayed = r.Replayed
	return out, nil
}

// selectCodes fills the command with free codes, generating the rest if the campaign allows it.
func (pub *Request) selectCodes(ctx context.Context) error {
	if pub.pool == nil {
		return nil
	}
	generates := pub.campaign.Type == wire.CampaignAutoUpdate && !pub.body.Shared
	if err := pub.pool.Take(ctx, pub.Group.State, &pub.candidates, pub.want, !generates); err != nil {
		return core.Fail(pub.Call, wire.KeyUnavailable, err.Error())
	}
	pub.body.Codes, pub.body.New = pub.candidates, pub.body.New[:0]
	switch missing := pub.want - len(pub.candidates); {
	case missing == 0:
		return nil
	case generates:
		return pub.generate(missing)
	case pub.customer.ID == (coupon.ID{}):
		// A decline must not create a new customer. Resolve them again, though: a concurrent
		// request may have given them the last code.
		var err error
		if pub.customer, err = pub.Service.customers.IdentifyCustomer(pub.Call, pub.Project, pub.Req.Customer); err != nil {
			return err
		}
		if pub.customer.ID == (coupon.ID{}) {
			return pub.exhaustedError()
		}
	}
	pub.body.Codes = nil // the shard may still find an existing publication
	return nil
}

// releaseCandidates returns unused candidates to the pool.
func (pub *Request) releaseCandidates() {
	if pub.pool != nil {
		pub.pool.Return(&pub.candidates)
	}
}
