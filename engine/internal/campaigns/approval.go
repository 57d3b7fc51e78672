package campaigns

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// CheckCatalogApproval is CheckApproval for a catalog command. It runs for every command
// proposed for a caller. req is the request that the command was compiled from.
func (svc *Service) CheckCatalogApproval(c *core.Call, req any, body catalog.Body) error {
	v := svc.core.Catalog.View()
	rules, applies := svc.vouchers.ApprovalSettings(c)
	if !applies {
		return nil
	}

	if edit, ok := documentEditOf(v, body); ok {
		return svc.checkDocumentApproval(c, v, rules, edit, req, body)
	}

	switch b := body.(type) {
	case *catalog.UpdateProject:
		return svc.vouchers.CheckApproval(c, svc.pendingSettingsChange(v.Project(b.Project), b))
	case *catalog.PutJob:
		return svc.vouchers.CheckApproval(c, svc.pendingJob(v, rules, b))
	case *catalog.CreateCampaign:
		if requested, ok := req.(*wire.CampaignCreate); ok {
			return svc.checkCreationApproval(c, v, rules, b, requested)
		}
	}
	return svc.vouchers.CheckApproval(c, svc.pendingCampaignCommand(v, rules, body))
}

// pendingSettingsChange requires approval to relax the approval settings, unless no other approver is
// left.
func (svc *Service) pendingSettingsChange(p *catalog.Project, b *catalog.UpdateProject) *core.PendingChange {
	if p == nil {
		return nil
	}
	previous, current := p.Releases, p.Releases
	b.Releases.Apply(&current)
	requested := vouchers.FieldsOfJSON([]byte(domain.MustJSON(b)))
	delete(requested, "project")
	delete(requested, "releases")
	before := vouchers.FieldsOfJSON([]byte(domain.MustJSON(p)))
	maps.DeleteFunc(before, func(name string, _ json.RawMessage) bool { return requested[name] == nil })
	n := &core.PendingChange{}
	n.About = wire.RequestAbout{Type: "project", ID: p.ID, Name: p.Name}
	n.Changes = append(fieldChanges(approvalFields(previous), approvalFields(current)), fieldChanges(before, requested)...)
	looser := func(previous, current int64) bool { return previous != 0 && (current == 0 || current > previous) }
	if (previous.Campaigns && !current.Campaigns || looser(previous.BudgetFrom, current.BudgetFrom) || looser(previous.CardFrom, current.CardFrom) || looser(previous.CodesFrom, current.CodesFrom)) &&
		svc.domain.Hooks.Team.Deciders(p.Ordinal) > 1 {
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
	for name, value := range vouchers.FieldsOfJSON([]byte(domain.MustJSON(RenderApprovalSettings(r)))) {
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
		if previous, current := exists(before[name]), exists(after[name]); string(previous) != string(current) {
			changes = append(changes, wire.RequestChange{Field: name, Before: previous, After: current})
		}
	}
	return changes
}

// pendingJob describes generation and bulk update jobs. See also CheckImportApproval and CheckBulkApproval.
func (svc *Service) pendingJob(v catalog.View, rules catalog.Releases, b *catalog.PutJob) *core.PendingChange {
	n := svc.newJobChange(v, b.Project, v.Campaign(b.Campaign), b.Kind, b.Total)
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
		n.Changes = append(n.Changes, fieldChanges(nil, vouchers.FieldsOfJSON([]byte(domain.MustJSON(&params.Voucher))))...)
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

func (svc *Service) newJobChange(v catalog.View, project uint32, m *catalog.Campaign, kind string, codes int64) *core.PendingChange {
	p := v.Project(project)
	n := &core.PendingChange{ByJob: true}
	n.About, n.Codes, n.Currency = wire.RequestAbout{Type: "project", ID: p.ID, Name: p.Name}, codes, p.Currency
	if m != nil {
		n = svc.NewCampaignChange(v, m)
		n.ByJob, n.Codes = true, codes
	}
	n.Changes = []wire.RequestChange{vouchers.ChangeTo("job", kind)}
	return n
}

// applyJobThresholds applies the card and code thresholds to a job. A draft's codes count when it starts.
func applyJobThresholds(n *core.PendingChange, rules catalog.Releases, m *catalog.Campaign, largest, sum int64) {
	if n.Money = sum; largest > 0 {
		n.Changes = append(n.Changes, vouchers.ChangeTo("largest_card", largest))
	}
	switch {
	case largest > 0 && vouchers.Reaches(largest, rules.CardFrom):
		n.Kind = wire.RequestCard
	case vouchers.Reaches(n.Codes, rules.CodesFrom) && (m == nil || !m.Draft):
		n.Kind = wire.RequestCodes
	}
}

func cappedProduct(amount, count int64) int64 {
	if count > 0 && amount > money.AmountMax/count {
		return money.AmountMax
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

// CheckImportApproval is CheckApproval for a file of codes.
func (svc *Service) CheckImportApproval(c *core.Call, kind string, file *ImportSummary) error {
	rules, applies := svc.vouchers.ApprovalSettings(c)
	if !applies {
		return nil
	}
	v := svc.core.Catalog.View()
	n := svc.newJobChange(v, c.Caller.Project, file.Into, kind, file.Codes)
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
		n.Changes = append(n.Changes, vouchers.ChangeTo("new_campaigns", names[:min(len(names), namesShownMax)]))
	}
	return svc.vouchers.CheckApproval(c, n)
}

// namesShownMax keeps an approval request within the document size limit.
const namesShownMax = 20
