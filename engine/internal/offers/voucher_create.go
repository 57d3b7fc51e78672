package offers

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// CreateVoucher issues one code, generating it if none is given.
func (e *Offers) CreateVoucher(ctx context.Context, c core.Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	ref := req.CampaignID
	if ref == "" {
		ref = req.Campaign
	}
	return e.issue(ctx, &c, ref, code, req)
}

// AddVoucher issues one code of a campaign.
func (e *Offers) AddVoucher(ctx context.Context, c core.Call, campaign, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	if campaign == "" {
		return nil, core.Missing(&c, "campaign", campaign)
	}
	return e.issue(ctx, &c, campaign, code, req)
}

// creation holds the state of a request to create one code.
type creation struct {
	e        *Offers
	c        *core.Call
	p        *catalog.Project
	ref      string            // requested campaign; "" for none
	campaign *catalog.Campaign // set by prepare; nil for none
	req      *wire.VoucherCreate
	spec     shard.Spec // set by prepare
	id       core.Identity
}

// issue creates one code. ref names its campaign, or is "" for a standalone code.
func (e *Offers) issue(ctx context.Context, c *core.Call, ref, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	if err := e.core.Admit(ctx, c, core.RoleUser); err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if p := ProjectOf(c, v); !p.WholeDays {
		e.SettleDaysOf(p, nil, &req.StartDate, &req.ExpirationDate)
	}
	pinIgnored := req.PIN != "" && !req.HasPIN && !req.DrawPIN && e.ignoresPIN(c)
	if pinIgnored {
		without := *req
		without.PIN = ""
		req = &without
	}
	review := e.reviewVoucher(c, ref, req)
	if review.err != nil {
		return nil, review.err
	}
	said, err := json.Marshal(req)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	copied := e.leaveUses(ctx, c, &req)
	n := &creation{e: e, c: c, p: ProjectOf(c, v), ref: ref, req: req,
		id: e.core.Identify(c, core.OpCreate, e.core.FingerprintOf(core.OpCreate, said, []byte(ref)))}
	if code == "" {
		code = req.Code
	}
	var out *wire.Voucher
	if code == "" {
		out, err = n.drawn(ctx)
	} else {
		out, err = n.named(ctx, code)
	}
	if err == nil && req.DrawPIN {
		e.showDrawn(c, out, n.id.Key)
	}
	if err == nil {
		campaign, _ := e.core.Catalog.View().CampaignByRef(n.p.Ordinal, out.CampaignID)
		out.Notices = append(e.closedNotices(out, campaign, false), usesAtFirst(out, copied)...)
		if pinIgnored {
			out.Notices = append(out.Notices, pinIgnoredNotice)
		}
		out.Notices = append(out.Notices, review.notices...)
		if parts := giftInParts(out.Gift); parts != "" {
			out.Notices = append(out.Notices, parts)
		}
	}
	return out, err
}

// named issues the caller's text, which anchors the idempotency key.
func (n *creation) named(ctx context.Context, code string) (*wire.Voucher, error) {
	parsed, err := RulesOf(n.p).Parse(code)
	if err != nil {
		return nil, core.Field(n.c, wire.KeyInvalidCode, "code", strings.TrimPrefix(err.Error(), "the "))
	}
	t := n.text(parsed)
	if out, err := n.before(&t); out != nil || err != nil {
		return out, err // even if the word has since become reserved
	}
	if _, err := RulesOf(n.p).ParseNew(code); err != nil {
		return nil, core.Field(n.c, wire.KeyInvalidCode, "code", strings.TrimPrefix(err.Error(), "the "))
	}
	out, refusal := n.attempt(ctx, &t)
	if refusal == nil || n.c.Key == "" {
		return out, refusal
	}
	// A concurrent duplicate may have succeeded.
	if _, err := t.ref.Group.Log.ReadIndex(ctx); err != nil {
		return nil, refusal
	}
	if out, err := n.before(&t); out != nil || err != nil {
		return out, err
	}
	return nil, refusal
}

func (n *creation) attempt(ctx context.Context, t *codeText) (*wire.Voucher, error) {
	if n.e.IsID(t.code.Folded) {
		return nil, TakenByID(n.c)
	}
	if err := n.prepare(ctx); err != nil {
		return nil, err
	}
	return n.create(ctx, t)
}

// codeText is a candidate code with its lookup key.
type codeText struct {
	code coupon.Code
	ref  codeRef
}

func (n *creation) text(code coupon.Code) codeText {
	h := n.e.core.Secret.Hash(n.p.ID, coupon.DomainCode, []byte(code.Folded))
	r := codeRef{Known: true, Group: n.e.core.ShardOf(h.Slot()), Query: shard.Query{Project: n.p.Ordinal, Rules: RulesOf(n.p),
		Hash: h, Folded: []byte(code.Folded), Kind: shard.KindCreate}}
	if n.c.Key != "" {
		r.Query.Key = n.id.Key
	}
	return codeText{code, r}
}

// before returns the code that the key created from t, or nil. A local read suffices, since any
// receipt is committed.
func (n *creation) before(t *codeText) (*wire.Voucher, error) {
	var l shard.Look
	if err := t.ref.lookWithReceipt(&l); !l.HasReceipt {
		return nil, OrNil(n.c, err)
	}
	return n.e.stored(n.c, t.ref.Group, &l.Receipt, n.id.Fingerprint)
}

// prepare resolves the campaign and compiles the code. It depends on current state and may create
// the owner.
func (n *creation) prepare(ctx context.Context) (err error) {
	if n.campaign, err = n.findCampaign(ctx); err != nil {
		return err
	}
	if err = MayGiveCards(n.c, VoucherKind(n.campaign, n.req) != wire.VoucherDiscount); err != nil {
		return err
	}
	if n.spec, err = n.e.CompileSpec(n.c, n.p, n.campaign, n.req); err != nil {
		return err
	}
	if err = n.e.mayMakeCard(n.c, n.p, n.campaign, n.req); err != nil {
		return err
	}
	if n.campaign == nil && DefaultsOf(n.p).liftsLimit(&n.req.Redemption) {
		n.spec.Mask, n.spec.Limit = n.spec.Mask|shard.SpecLimit, shard.Unlimited
	}
	if n.req.DrawPIN {
		n.spec.PIN = n.e.core.Secret.DrawPIN(n.id.Key)
	}
	if err = n.e.MayWritePIN(ctx, n.c, !n.spec.PIN.IsZero()); err != nil {
		return err
	}
	if err = n.e.CompileOpening(ctx, n.c, n.p, n.campaign, n.req, &n.spec); err != nil {
		return err
	}
	if err = n.e.CheckOwnTerms(n.c, n.req); err != nil || !n.req.HasHolder() {
		return err
	}
	n.spec.Mask |= shard.SpecHolder
	n.spec.Holder, err = n.e.HolderOf(ctx, n.c, n.p, n.req)
	return err
}

// findCampaign needs a read index only on a miss. It falls back from ID to name, for codes exported
// from another server.
func (n *creation) findCampaign(ctx context.Context) (*catalog.Campaign, error) {
	if n.ref == "" {
		return nil, nil
	}
	if found, ok := n.e.core.Catalog.View().CampaignByRef(n.p.Ordinal, n.ref); ok {
		return found, nil
	}
	found, err := n.e.FindCampaign(ctx, n.c, n.ref, core.RoleUser)
	if name := n.req.Campaign; name != "" && n.ref == n.req.CampaignID && core.IsKey(err, wire.KeyNotFound) {
		return n.e.FindCampaign(ctx, n.c, name, core.RoleUser)
	}
	return found, err
}

func (n *creation) create(ctx context.Context, t *codeText) (*wire.Voucher, error) {
	if err := n.e.CreateTerms(ctx, n.c, &t.ref, t.code.Issued, n.campaign, n.req); err != nil {
		return nil, err
	}
	slot := t.ref.Query.Hash.Slot()
	q := shard.Create{Project: n.p.Ordinal, Rules: t.ref.Query.Rules,
		Code: shard.NewCode{Hash: t.ref.Query.Hash, Issued: []byte(t.code.Issued), Spec: n.spec}}
	if n.campaign != nil {
		q.Campaign = n.campaign.Ordinal
	}
	reply, err := n.e.ProposeChange(ctx, n.c, t.ref.Group, n.campaign, func(index uint64) []byte {
		return shard.AppendCreate(n.e.core.Command(n.c, shard.KindCreate, slot, n.id, index), &q)
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		out := n.e.core.Rejected(n.c, reply.Outcome)
		out.ResourceID, out.ResourceType = t.code.Issued, "voucher"
		return nil, out
	}
	if core.Proof(&n.c.Caller).Session != 0 && !reply.Replayed {
		var rec shard.Record
		if ok, err := Record(t.ref.Group, reply.Seq, &rec); !ok {
			return nil, HistoryError(n.c, err)
		}
		n.e.NoteGiven(ctx, n.c, &rec)
	}
	return n.e.voucherAt(n.c, t.ref.Group, slot, reply.Ordinal)
}

func (e *Offers) voucherAt(c *core.Call, g *core.ShardGroup, slot uint16, ordinal uint32) (*wire.Voucher, error) {
	var l shard.Look
	g.State.Look(&shard.Query{Project: c.Caller.Project, ByPlace: true, Slot: slot, Ordinal: ordinal}, &l)
	if !l.View.Found {
		return nil, core.Fail(c, wire.KeyInternalError, "the voucher does not exist")
	}
	out := e.showVoucher(e.core.Catalog.View(), &l.View)
	if out.HolderID != "" { // skip the views for unassigned codes
		e.CountPublications(&l.View, out)
	}
	return out, nil
}
