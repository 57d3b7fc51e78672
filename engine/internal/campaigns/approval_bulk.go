package campaigns

import (
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// BulkChange summarizes a bulk update for its approver.
type BulkChange struct {
	// Request is nil for an undo.
	Request   *wire.MatchingChange
	sets      map[string]json.RawMessage // by field
	last      string
	campaigns map[uint32]bool
	cards     int64
}

// asBefore is shown for a field that an undo sets differently per code.
const asBefore = `"as_before"`

// Add records a code and its new wire.CodeFields as JSON.
func (m *BulkChange) Add(code *tables.CodeView, set string) {
	if m.sets == nil {
		m.sets, m.campaigns = map[string]json.RawMessage{}, map[uint32]bool{}
	}
	if m.campaigns[code.Campaign] = true; code.IsGift && !code.InPoints() {
		m.cards++
	}
	if set == m.last {
		return
	}
	m.last = set
	for field, value := range vouchers.FieldsOfJSON([]byte(set)) {
		if others, ok := m.sets[field]; ok && string(others) != string(value) {
			value = json.RawMessage(asBefore)
		}
		m.sets[field] = value
	}
}

// CheckBulkApproval is CheckApproval for a bulk update, identified by its digest. Disabling codes
// never needs approval.
func (svc *Service) CheckBulkApproval(c *core.Call, b *catalog.PutJob, many *BulkChange) error {
	rules, applies := svc.vouchers.ApprovalSettings(c)
	if !applies || many.Request != nil && many.Request.Change == (wire.CodeFields{Active: wire.Some(false)}) {
		return nil
	}
	v := svc.core.Catalog.View()
	n := svc.newJobChange(v, b.Project, nil, b.Kind, b.Total)
	n.Basis = hex.EncodeToString(b.Digest[:])
	for _, field := range slices.Sorted(maps.Keys(many.sets)) {
		change := wire.RequestChange{Field: field}
		if value := many.sets[field]; string(value) != "null" { // null reverts to the campaign's value
			change.After = value
		}
		n.Changes = append(n.Changes, change)
	}
	many.describe(v, n)
	applyJobThresholds(n, rules, nil, 0, 0)
	return svc.vouchers.CheckApproval(c, n)
}

// describe summarizes the affected codes. The search text is truncated, since it may be a full
// code.
func (m *BulkChange) describe(v catalog.View, n *core.PendingChange) {
	var names []string
	for _, ordinal := range slices.Sorted(maps.Keys(m.campaigns)) {
		switch campaign := v.Campaign(ordinal); {
		case campaign == nil:
			n.Changes = append(n.Changes, vouchers.ChangeTo("without_campaign", true))
		case len(m.campaigns) == 1:
			n.About = aboutCampaign(campaign)
		default:
			names = append(names, campaign.Name)
		}
	}
	if len(names) > 0 {
		n.Changes = append(n.Changes, vouchers.ChangeTo("campaigns", names[:min(len(names), namesShownMax)]))
	}
	if len(names) > namesShownMax {
		n.Changes = append(n.Changes, vouchers.ChangeTo("more_campaigns", len(names)-namesShownMax))
	}
	if m.cards > 0 {
		n.Changes = append(n.Changes, vouchers.ChangeTo("gift_cards", m.cards))
	}
	switch {
	case m.Request == nil:
		n.Changes = append(n.Changes, vouchers.ChangeTo("undoes", true))
	case m.Request.Search != "":
		search := []rune(m.Request.Search)
		if len(search) > vouchers.CodeEndChars {
			search = append(search[:vouchers.CodeEndChars], '…')
		}
		n.Changes = append(n.Changes, vouchers.ChangeTo("search", string(search)))
	}
}
