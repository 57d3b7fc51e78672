package vouchers

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// CreateVoucher issues a voucher, generating the code if it is empty.
func (svc *Service) CreateVoucher(ctx context.Context, c core.Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	ref := req.CampaignID
	if ref == "" {
		ref = req.Campaign
	}
	return svc.Issue(ctx, &c, ref, code, req)
}

// AddVoucher issues one code of a campaign.
func (svc *Service) AddVoucher(ctx context.Context, c core.Call, campaign, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	if campaign == "" {
		return nil, core.Missing(&c, "campaign", campaign)
	}
	return svc.Issue(ctx, &c, campaign, code, req)
}

// voucherCreation holds the state of a request to create one code.
type voucherCreation struct {
	e        *Service
	c        *core.Call
	p        *catalog.Project
	ref      string            // requested campaign; "" for none
	campaign *catalog.Campaign // set by Prepare; nil for none
	req      *wire.VoucherCreate
	spec     tables.Spec // set by Prepare
	id       core.Identity
}

// NewCreation begins a request to create a code. requested is the encoded request, which a retry must repeat.
func (svc *Service) NewCreation(c *core.Call, p *catalog.Project, ref string, req *wire.VoucherCreate, requested []byte) *voucherCreation {
	fingerprint := svc.core.FingerprintOf(core.OpCreate, requested, []byte(ref))

	return &voucherCreation{e: svc, c: c, p: p, ref: ref, req: req, id: svc.core.Identify(c, core.OpCreate, fingerprint)}
}

// Issue creates one code. ref names its campaign, or is "" for a standalone code.
func (svc *Service) Issue(ctx context.Context, c *core.Call, ref, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	if err := svc.core.Admit(ctx, c, core.RoleUser); err != nil {
		return nil, err
	}
	v := svc.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if p := domain.ProjectOf(c, v); !p.WholeDays {
		svc.domain.ResolveDates(p, nil, &req.StartDate, &req.ExpirationDate)
	}
	review := svc.reviewVoucher(c, ref, req)
	if review.Err != nil {
		return nil, review.Err
	}
	requested, err := json.Marshal(req)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	copied := svc.clearCopiedUsage(ctx, c, &req)
	n := svc.NewCreation(c, domain.ProjectOf(c, v), ref, req, requested)
	if code == "" {
		code = req.Code
	}
	var out *wire.Voucher
	if code == "" {
		out, err = n.issueGenerated(ctx)
	} else {
		out, err = n.IssueNamed(ctx, code)
	}
	if err == nil && req.DrawPIN {
		err = svc.renderGeneratedPIN(c, out, n.id.Key)
	}
	if err == nil {
		campaign, _ := svc.core.Catalog.View().CampaignByRef(n.p.Ordinal, out.CampaignID)
		out.Notices = append(svc.unredeemableNotices(out, campaign, false), initialUsageNotices(out, copied)...)
		out.Notices = append(out.Notices, svc.CodeConflicts(n.p.Ordinal, out)...)
		if parts := giftMinorUnitNotice(out.Gift); parts != "" {
			out.Notices = append(out.Notices, parts)
		}
	}
	return out, err
}

// IssueNamed issues the caller's text, which anchors the idempotency key.
func (vc *voucherCreation) IssueNamed(ctx context.Context, code string) (*wire.Voucher, error) {
	parsed, err := domain.RulesOf(vc.p).Parse(code)
	if err != nil {
		return nil, core.Field(vc.c, wire.KeyInvalidCode, "code", strings.TrimPrefix(err.Error(), "the "))
	}
	t := vc.Text(parsed)
	if out, err := vc.replay(&t); out != nil || err != nil {
		return out, err // even if the word has since become reserved
	}
	if _, err := domain.RulesOf(vc.p).ParseNew(code); err != nil {
		return nil, core.Field(vc.c, wire.KeyInvalidCode, "code", strings.TrimPrefix(err.Error(), "the "))
	}
	out, rejection := vc.attempt(ctx, &t)
	if rejection == nil || vc.c.Key == "" {
		return out, rejection
	}
	// A concurrent duplicate may have succeeded.
	if _, err := t.ref.Group.Log.ReadIndex(ctx); err != nil {
		return nil, rejection
	}
	if out, err := vc.replay(&t); out != nil || err != nil {
		return out, err
	}
	return nil, rejection
}

func (vc *voucherCreation) attempt(ctx context.Context, t *codeText) (*wire.Voucher, error) {
	if vc.e.domain.IsID(t.code.Folded) {
		return nil, domain.ErrCodeIsID(vc.c)
	}
	if err := vc.Prepare(ctx); err != nil {
		return nil, err
	}
	return vc.Create(ctx, t)
}

// codeText is a candidate code with its lookup key.
type codeText struct {
	code coupon.Code
	ref  domain.CodeRef
}

func (vc *voucherCreation) Text(code coupon.Code) codeText {
	h := vc.e.core.Secret.Hash(vc.p.ID, coupon.DomainCode, []byte(code.Folded))
	r := domain.CodeRef{Known: true, Group: vc.e.core.ShardOf(h.Slot()), Query: shard.Query{Project: vc.p.Ordinal, Rules: domain.RulesOf(vc.p),
		Hash: h, Folded: []byte(code.Folded), Kind: journal.KindCreate}}
	if vc.c.Key != "" {
		r.Query.Key = vc.id.Key
	}
	return codeText{code, r}
}

// replay returns the code that the key created from t, or nil. A local read suffices, since any
// receipt is committed.
func (vc *voucherCreation) replay(t *codeText) (*wire.Voucher, error) {
	var l shard.Look
	if err := t.ref.LookWithReceipt(&l); !l.HasReceipt {
		return nil, domain.WireError(vc.c, err)
	}
	return vc.e.replayVoucher(vc.c, t.ref.Group, &l.Receipt, vc.id.Fingerprint)
}

// Prepare resolves the campaign and compiles the code. It depends on current state and may create
// the owner.
func (vc *voucherCreation) Prepare(ctx context.Context) (err error) {
	if vc.campaign, err = vc.findCampaign(ctx); err != nil {
		return err
	}
	if err = AuthorizeCardIssue(vc.c, domain.VoucherKind(vc.campaign, vc.req) != wire.VoucherDiscount); err != nil {
		return err
	}
	if vc.spec, err = vc.e.CompileSpec(vc.c, vc.p, vc.campaign, vc.req); err != nil {
		return err
	}
	if err = vc.e.checkNewCardApproval(vc.c, vc.p, vc.campaign, vc.req); err != nil {
		return err
	}
	if vc.campaign == nil && domain.DefaultsOf(vc.p).LiftsLimit(&vc.req.Redemption) {
		vc.spec.Mask, vc.spec.Limit = vc.spec.Mask|tables.SpecLimit, tables.Unlimited
	}
	if vc.req.DrawPIN {
		vc.spec.PIN = vc.e.core.Secret.DrawPIN(vc.id.Key)
	}
	return vc.resolveCustomers(ctx)
}

// resolveCustomers adds the code's earlier users and its holder.
func (vc *voucherCreation) resolveCustomers(ctx context.Context) (err error) {
	if err = vc.e.CompileOpening(ctx, vc.c, vc.p, vc.campaign, vc.req, &vc.spec); err != nil {
		return err
	}
	if err = vc.e.CheckOwnTerms(vc.c, vc.req); err != nil || !vc.req.HasHolder() {
		return err
	}
	vc.spec.Mask |= tables.SpecHolder
	vc.spec.Holder, err = vc.e.HolderOf(ctx, vc.c, vc.p, vc.req)
	return err
}

// findCampaign needs a read index only on a miss. It falls back from ID to name, for codes exported
// from another server.
func (vc *voucherCreation) findCampaign(ctx context.Context) (*catalog.Campaign, error) {
	if vc.ref == "" {
		return nil, nil
	}
	if found, ok := vc.e.core.Catalog.View().CampaignByRef(vc.p.Ordinal, vc.ref); ok {
		return found, nil
	}
	found, err := vc.e.domain.FindCampaign(ctx, vc.c, vc.ref, core.RoleUser)
	if name := vc.req.Campaign; name != "" && vc.ref == vc.req.CampaignID && core.IsKey(err, wire.KeyNotFound) {
		return vc.e.domain.FindCampaign(ctx, vc.c, name, core.RoleUser)
	}
	return found, err
}

func (vc *voucherCreation) Create(ctx context.Context, t *codeText) (*wire.Voucher, error) {
	if err := vc.e.CreateTerms(ctx, vc.c, &t.ref, t.code.Issued, vc.campaign, vc.req); err != nil {
		return nil, err
	}
	slot := t.ref.Query.Hash.Slot()
	q := shard.Create{Project: vc.p.Ordinal, Rules: t.ref.Query.Rules,
		Code: tables.NewCode{Hash: t.ref.Query.Hash, Issued: []byte(t.code.Issued), Spec: vc.spec}}
	if vc.campaign != nil {
		q.Campaign = vc.campaign.Ordinal
	}
	reply, err := vc.e.domain.ProposeChange(ctx, vc.c, t.ref.Group, vc.campaign, func(index uint64) []byte {
		return shard.AppendCreate(vc.e.core.Command(vc.c, journal.KindCreate, slot, vc.id, index), &q)
	})
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		out := vc.e.core.Rejected(vc.c, reply.Outcome)
		out.ResourceID, out.ResourceType = t.code.Issued, "voucher"
		return nil, out
	}
	if core.CallerState(&vc.c.Caller).Session != 0 && !reply.Replayed {
		var rec journal.Record
		if ok, err := domain.Record(t.ref.Group, reply.Seq, &rec); !ok {
			return nil, domain.HistoryError(vc.c, err)
		}
		vc.e.AuditIssuedCards(ctx, vc.c, &rec)
	}
	return vc.e.voucherAt(vc.c, t.ref.Group, slot, reply.Ordinal)
}

func (svc *Service) voucherAt(c *core.Call, g *core.ShardGroup, slot uint16, ordinal uint32) (*wire.Voucher, error) {
	var l shard.Look
	if err := g.State.Lookup(&shard.Query{Project: c.Caller.Project, ByPlace: true, Slot: slot, Ordinal: ordinal}, &l); err != nil {
		return nil, core.AfterCommit(c, err)
	}
	if !l.View.Found {
		return nil, core.Fail(c, wire.KeyInternalError, "the voucher does not exist")
	}
	out := svc.render.FullVoucher(svc.core.Catalog.View(), &l.View)
	if out.HolderID != "" { // skip the views for unassigned codes
		svc.render.CountPublications(&l.View, out)
	}
	return out, nil
}
