package vouchers

import (
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A project can require approval for some changes. Each is described as a core.PendingChange and passes
// CheckApproval twice: when requested, and when executed, at which point it must match what the
// approver saw.

// CheckApproval rejects a change that needs approval or differs from the approved one. n may be
// nil.
func (svc *Service) CheckApproval(c *core.Call, n *core.PendingChange) error {
	proof := core.CallerState(&c.Caller)
	switch r := proof.Approval; {
	case n == nil || r != nil && r.Matched:
		return nil
	case r != nil && !SamePendingChange(r.Change, n):
		core.SetPendingChange(c, n)
		return core.Fail(c, wire.KeyOutdatedCopy, "The resource has changed since approval was requested")
	case r != nil:
		r.Matched = true
		return nil
	case n.Kind == "" || n.ByJob && svc.domain.Hooks.Team.MatchApprovedUpload(c, n):
		return nil
	}
	core.SetPendingChange(c, n)
	return core.Fail(c, wire.KeyReleaseRequired, approvalReasons[n.Kind])
}

var approvalReasons = map[string]string{
	wire.RequestCampaign: "Approval is required to start a campaign, change its conditions or increase its value",
	wire.RequestBudget:   "Approval is required for a budget of this size",
	wire.RequestCard:     "Approval is required for a card balance of this size",
	wire.RequestCodes:    "Approval is required to change this many codes",
	wire.RequestSetting:  "Approval is required to relax the approval settings",
}

// SamePendingChange reports whether both describe the same change to the same state, regardless of approval
// settings.
func SamePendingChange(shown, now *core.PendingChange) bool {
	a, b := *shown, *now
	a.Kind, b.Kind = "", ""

	// Compare as much of the offer as the request stores.
	switch {
	case a.Offer == nil:
		b.Offer = nil
	case a.Offer.Terms == nil && b.Offer != nil:
		b.Offer = &core.ReviewedOffer{Digest: b.Offer.Digest}
	}

	return domain.MustJSON(&a) == domain.MustJSON(&b)
}

// ApprovalSettings returns the approval settings for a call, or false if none apply. The server's own
// actions follow from approved changes, and an embedding program is fully trusted.
func (svc *Service) ApprovalSettings(c *core.Call) (catalog.Releases, bool) {
	proof, p := core.CallerState(&c.Caller), svc.core.Catalog.View().Project(c.Caller.Project)
	switch {
	case p == nil:
		return catalog.Releases{}, false
	case proof.Approval != nil:
		return p.Releases, !proof.Approval.Matched
	case proof.Actor != 0 || proof.Shopper != nil || proof.DryRun || proof.Reconciled != nil || c.Caller.Key == 0 && proof.Session == 0:
		return catalog.Releases{}, false
	}
	return p.Releases, p.Releases != catalog.Releases{}
}

// Reaches reports whether n meets a threshold, where 0 is disabled.
func Reaches(n, from int64) bool { return from != 0 && n >= from }

func ChangeTo(field string, value any) wire.RequestChange {
	return wire.RequestChange{Field: field, After: json.RawMessage(domain.MustJSON(value))}
}

// checkNewCardApproval is CheckApproval for one new code.
func (svc *Service) checkNewCardApproval(c *core.Call, p *catalog.Project, m *catalog.Campaign, req *wire.VoucherCreate) error {
	rules, applies := svc.ApprovalSettings(c)
	if !applies || domain.VoucherKind(m, req) != wire.VoucherGift {
		return nil
	}
	n, amount := &core.PendingChange{}, int64(0)
	n.About, n.Currency, n.Codes = wire.RequestAbout{Type: "voucher"}, p.Currency, 1
	if m != nil {
		amount, n.About.Name, n.Currency = m.Voucher.GiftAmount, m.Name, cmp.Or(m.Voucher.Currency, p.Currency)
	}
	approved := amount // approved with the campaign
	if req.Gift != nil {
		amount, n.Currency = max(req.Gift.Amount.Or(amount), req.Gift.Balance.Or(0)), cmp.Or(req.Gift.Currency, n.Currency)
	}
	n.Money, n.Changes = amount, []wire.RequestChange{ChangeTo("balance", amount)}
	if amount > approved && Reaches(amount, rules.CardFrom) {
		n.Kind = wire.RequestCard
	}
	return svc.CheckApproval(c, n)
}

// checkTopUpApproval is CheckApproval for a top-up. It checks the resulting balance, so splitting an
// amount does not evade approval.
func (svc *Service) checkTopUpApproval(c *core.Call, l *shard.Look, req *wire.BalanceChange) error {
	rules, applies := svc.ApprovalSettings(c)
	v, amount := &l.View, req.Amount.Value
	if !applies || l.HasReceipt || amount < 0 || v.InPoints() {
		return nil
	}
	code := []rune(string(v.Code))
	n := &core.PendingChange{}
	n.About = wire.RequestAbout{Type: "voucher", ID: svc.domain.VoucherID(v.Slot, v.Ordinal), Name: "…"}
	if len(code) >= 2*CodeEndChars {
		n.About.Name += string(code[len(code)-CodeEndChars:])
	}
	n.Money, n.Currency = amount, money.Currency(v.Currency).String()
	n.Changes = []wire.RequestChange{{Field: "balance", Before: fmt.Append(nil, v.Balance), After: fmt.Append(nil, v.Balance+amount)}}
	if req.Goodwill {
		n.Changes = append(n.Changes, ChangeTo("goodwill", req.Reason))
	} else if req.Reason != "" {
		n.Changes = append(n.Changes, ChangeTo("reason", req.Reason))
	}
	if Reaches(v.Balance+amount, rules.CardFrom) {
		n.Kind = wire.RequestCard
	}
	return svc.CheckApproval(c, n)
}

// CodeEndChars is the number of a code's characters that all team members see.
const CodeEndChars = 4
