package offers

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A project can require approval for some changes. Each is described as a core.PendingChange and passes
// checkApproval twice: when requested, and when executed, at which point it must match what the
// approver saw.

// checkApproval rejects a change that needs approval or differs from the approved one. n may be
// nil.
func (svc *Offers) checkApproval(c *core.Call, n *core.PendingChange) error {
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
	case n.Kind == "" || n.ByJob && svc.Above.SentAgain(c, n):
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
	return mustJSON(&a) == mustJSON(&b)
}

// approvalSettings returns the approval settings for a call, or false if none apply. The server's own
// actions follow from approved changes, and an embedding program is fully trusted.
func (svc *Offers) approvalSettings(c *core.Call) (catalog.Releases, bool) {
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

// reaches reports whether n meets a threshold, where 0 is disabled.
func reaches(n, from int64) bool { return from != 0 && n >= from }

// checkCatalogApproval is checkApproval for a catalog command. It runs for every command
// proposed for a caller.
func (svc *Offers) checkCatalogApproval(c *core.Call, body catalog.Body) error {
	v := svc.core.Catalog.View()
	rules, applies := svc.approvalSettings(c)
	if !applies {
		return nil
	}
	switch b := body.(type) {
	case *catalog.UpdateProject:
		return svc.checkApproval(c, svc.pendingSettingsChange(v.Project(b.Project), b))
	case *catalog.PutJob:
		return svc.checkApproval(c, svc.pendingJob(v, rules, b))
	case *catalog.PutDocument:
		return svc.checkTierApproval(c, v, rules, b)
	}
	return svc.checkApproval(c, svc.pendingCampaignCommand(v, rules, body))
}

// pendingSettingsChange requires approval to relax the approval settings, unless no other approver is
// left.
func (svc *Offers) pendingSettingsChange(p *catalog.Project, b *catalog.UpdateProject) *core.PendingChange {
	if p == nil {
		return nil
	}
	was, now := p.Releases, p.Releases
	b.Releases.Apply(&now)
	requested := FieldsOfJSON([]byte(mustJSON(b)))
	delete(requested, "project")
	delete(requested, "releases")
	before := FieldsOfJSON([]byte(mustJSON(p)))
	maps.DeleteFunc(before, func(name string, _ json.RawMessage) bool { return requested[name] == nil })
	n := &core.PendingChange{}
	n.About = wire.RequestAbout{Type: "project", ID: p.ID, Name: p.Name}
	n.Changes = append(fieldChanges(approvalFields(was), approvalFields(now)), fieldChanges(before, requested)...)
	looser := func(was, now int64) bool { return was != 0 && (now == 0 || now > was) }
	if (was.Campaigns && !now.Campaigns || looser(was.BudgetFrom, now.BudgetFrom) || looser(was.CardFrom, now.CardFrom) || looser(was.CodesFrom, now.CodesFrom)) &&
		svc.Above.Deciders() > 1 {
		n.Kind = wire.RequestSetting
	}
	return n
}

// RenderApprovalSettings converts approval settings to their API form.
func RenderApprovalSettings(r catalog.Releases) wire.Releases {
	above := func(from int64) wire.Opt[int64] {
		if from == 0 {
			return wire.Cleared[int64]()
		}
		return wire.Some(from - 1)
	}
	return wire.Releases{Campaigns: r.Campaigns, BudgetAbove: above(r.BudgetFrom), CardAbove: above(r.CardFrom), CodesAbove: above(r.CodesFrom)}
}

func approvalFields(r catalog.Releases) map[string]json.RawMessage {
	fields := map[string]json.RawMessage{}
	for name, value := range FieldsOfJSON([]byte(mustJSON(RenderApprovalSettings(r)))) {
		fields["releases."+name] = value
	}
	return fields
}

// fieldChanges lists differing fields by name, treating null as absent.
func fieldChanges(before, after map[string]json.RawMessage) []wire.RequestChange {
	all := map[string]json.RawMessage{}
	maps.Copy(all, after)
	maps.Copy(all, before)
	exists := func(value json.RawMessage) json.RawMessage {
		if string(value) == "null" {
			return nil
		}
		return value
	}
	changes := []wire.RequestChange{}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if was, is := exists(before[name]), exists(after[name]); string(was) != string(is) {
			changes = append(changes, wire.RequestChange{Field: name, Before: was, After: is})
		}
	}
	return changes
}

func changeTo(field string, value any) wire.RequestChange {
	return wire.RequestChange{Field: field, After: json.RawMessage(mustJSON(value))}
}

// pendingJob describes generation and bulk update jobs. See also CheckImportApproval and CheckBulkApproval.
func (svc *Offers) pendingJob(v catalog.View, rules catalog.Releases, b *catalog.PutJob) *core.PendingChange {
	n := newJobChange(v, b.Project, v.Campaign(b.Campaign), b.Kind, b.Total)
	switch b.Kind {
	case wire.AsyncGenerate:
		var params struct {
			Voucher wire.GenerateRequest `json:"voucher"`
		}
		m := v.Campaign(b.Campaign)
		if m == nil || json.Unmarshal(b.Params, &params) != nil {
			return nil
		}
		n.Basis = string(b.Params)
		n.Changes = append(n.Changes, fieldChanges(nil, FieldsOfJSON([]byte(mustJSON(&params.Voucher))))...)
		each := int64(0)
		if m.Voucher.Type == wire.VoucherGift {
			if each = m.Voucher.GiftAmount; params.Voucher.Gift != nil {
				each = params.Voucher.Gift.Balance.Or(params.Voucher.Gift.Amount.Or(each))
			}
		}
		applyJobThresholds(n, rules, m, each, cappedProduct(each, b.Total))
	case wire.AsyncVouchersUpdate, wire.AsyncVouchersMetadata, wire.AsyncVouchersUndo:
		n.Basis = hex.EncodeToString(b.Digest[:])
		applyJobThresholds(n, rules, nil, 0, 0)
	default:
		return nil
	}
	return n
}

func newJobChange(v catalog.View, project uint32, m *catalog.Campaign, kind string, codes int64) *core.PendingChange {
	p := v.Project(project)
	n := &core.PendingChange{ByJob: true}
	n.About, n.Codes, n.Currency = wire.RequestAbout{Type: "project", ID: p.ID, Name: p.Name}, codes, p.Currency
	if m != nil {
		n = NewCampaignChange(v, m)
		n.ByJob, n.Codes = true, codes
	}
	n.Changes = []wire.RequestChange{changeTo("job", kind)}
	return n
}

// applyJobThresholds applies the card and code thresholds to a job. A draft's codes count when it starts.
func applyJobThresholds(n *core.PendingChange, rules catalog.Releases, m *catalog.Campaign, largest, sum int64) {
	if n.Money = sum; largest > 0 {
		n.Changes = append(n.Changes, changeTo("largest_card", largest))
	}
	switch {
	case largest > 0 && reaches(largest, rules.CardFrom):
		n.Kind = wire.RequestCard
	case reaches(n.Codes, rules.CodesFrom) && (m == nil || !m.Draft):
		n.Kind = wire.RequestCodes
	}
}

func cappedProduct(amount, count int64) int64 {
	if count > 0 && amount > coupon.AmountMax/count {
		return coupon.AmountMax
	}
	return amount * count
}

// ImportSummary summarizes an import file for approval.
type ImportSummary struct {
	// Basis identifies the file and its import options.
	Basis                     string
	Codes, LargestCard, Cards int64
	// Into is the target campaign, if there is a single one. Creates lists the campaigns that the
	// file adds.
	Into    *catalog.Campaign
	Creates []catalog.CreateCampaign
}

// CheckImportApproval is checkApproval for a file of codes.
func (svc *Offers) CheckImportApproval(c *core.Call, kind string, file *ImportSummary) error {
	rules, applies := svc.approvalSettings(c)
	if !applies {
		return nil
	}
	v := svc.core.Catalog.View()
	n := newJobChange(v, c.Caller.Project, file.Into, kind, file.Codes)
	n.Basis = file.Basis
	if m := file.Into; m != nil && m.Voucher.Type == wire.VoucherGift && file.LargestCard == 0 {
		file.LargestCard, file.Cards = m.Voucher.GiftAmount, cappedProduct(m.Voucher.GiftAmount, file.Codes)
	}
	applyJobThresholds(n, rules, file.Into, file.LargestCard, file.Cards)
	var names []string
	for i := range file.Creates {
		names = append(names, file.Creates[i].Name)
		n.Kind = cmp.Or(n.Kind, svc.pendingCampaignCommand(v, rules, &file.Creates[i]).Kind)
	}
	if len(names) > 0 {
		n.Changes = append(n.Changes, changeTo("new_campaigns", names[:min(len(names), namesShownMax)]))
	}
	return svc.checkApproval(c, n)
}

// namesShownMax keeps an approval request within the document size limit.
const namesShownMax = 20

// checkNewCardApproval is checkApproval for one new code.
func (svc *Offers) checkNewCardApproval(c *core.Call, p *catalog.Project, m *catalog.Campaign, req *wire.VoucherCreate) error {
	rules, applies := svc.approvalSettings(c)
	if !applies || VoucherKind(m, req) != wire.VoucherGift {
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
	n.Money, n.Changes = amount, []wire.RequestChange{changeTo("balance", amount)}
	if amount > approved && reaches(amount, rules.CardFrom) {
		n.Kind = wire.RequestCard
	}
	return svc.checkApproval(c, n)
}

// checkTopUpApproval is checkApproval for a top-up. It checks the resulting balance, so splitting an
// amount does not evade approval.
func (svc *Offers) checkTopUpApproval(c *core.Call, l *shard.Look, req *wire.BalanceChange) error {
	rules, applies := svc.approvalSettings(c)
	v, amount := &l.View, req.Amount.Value
	if !applies || l.HasReceipt || amount < 0 || v.InPoints() {
		return nil
	}
	code := []rune(string(v.Code))
	n := &core.PendingChange{}
	n.About = wire.RequestAbout{Type: "voucher", ID: svc.VoucherID(v.Slot, v.Ordinal), Name: "…"}
	if len(code) >= 2*codeEndChars {
		n.About.Name += string(code[len(code)-codeEndChars:])
	}
	n.Money, n.Currency = amount, coupon.Currency(v.Currency).String()
	n.Changes = []wire.RequestChange{{Field: "balance", Before: fmt.Append(nil, v.Balance), After: fmt.Append(nil, v.Balance+amount)}}
	if req.Goodwill {
		n.Changes = append(n.Changes, changeTo("goodwill", req.Reason))
	} else if req.Reason != "" {
		n.Changes = append(n.Changes, changeTo("reason", req.Reason))
	}
	if reaches(v.Balance+amount, rules.CardFrom) {
		n.Kind = wire.RequestCard
	}
	return svc.checkApproval(c, n)
}

// codeEndChars is the number of a code's characters that all team members see.
const codeEndChars = 4
