package campaigns

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/wire"
)

// setFields names each kind of set in an approval request.
var setFields = map[catalog.DocumentKind]string{catalog.DocumentCollection: "collection", catalog.DocumentSegment: "segment"}

// setEdit creates, changes or deletes a product collection or customer segment.
type setEdit struct {
	before, after *catalog.Document // nil if the set does not exist
	members       int               // of a new static set
}

// setEditOf returns false for a command that affects no set.
func setEditOf(v catalog.View, body catalog.Body) (edit setEdit, ok bool) {
	switch b := body.(type) {
	case *catalog.PutDocument:
		edit.before = v.Document(b.Document)
		edit.after = &catalog.Document{Kind: b.Kind, Key: b.Key, Body: b.Body}
	case *catalog.DeleteDocument:
		edit.before = v.Document(b.Document)
	case *catalog.PutDocuments: // see domain.CreateSet
		if len(b.Documents) > 0 {
			first := b.Documents[0]
			edit.after = &catalog.Document{Kind: first.Kind, Key: first.Key, Body: first.Body}
			edit.members = domain.CountMembers(b.Documents[1:])
		}
	}

	set := edit.set()
	return edit, set != nil && setFields[set.Kind] != ""
}

func (e setEdit) set() *catalog.Document { return cmp.Or(e.before, e.after) }

// activeCampaigns returns the active campaigns that use the set before or after the edit.
func (e setEdit) activeCampaigns(v catalog.View, project uint32) (users []*catalog.Campaign) {
	for m := range v.Campaigns(project) {
		if !m.Active {
			continue
		}

		if refs := setReferencesOf(v, m); refs.includes(e.before) || refs.includes(e.after) {
			users = append(users, m)
		}
	}

	return users
}

// changes describes the edit to the approver. It is empty if the set stays the same.
func (e setEdit) changes() []wire.RequestChange {
	if e.after == nil {
		return []wire.RequestChange{vouchers.ChangeTo("deleted", true)}
	}

	changes := fieldChanges(shownSetFields(e.before), shownSetFields(e.after))
	if e.members > 0 {
		changes = append(changes, vouchers.ChangeTo("members", e.members))
	}

	return changes
}

func shownSetFields(set *catalog.Document) map[string]json.RawMessage {
	if set == nil {
		return nil
	}

	return map[string]json.RawMessage{
		"set_name": json.RawMessage(domain.MustJSON(set.Key)),
		"filter":   vouchers.FieldsOfJSON(set.Body)["filter"],
	}
}

// checkSetApproval requires approval for a team member's edit to a set that an active campaign uses.
// A set can include or exclude, so any edit can be more generous. API keys are exempt, because shops
// synchronize their catalog with them.
func (svc *Service) checkSetApproval(c *core.Call, v catalog.View, rules catalog.Releases, edit setEdit, command catalog.Body) error {
	if !rules.Campaigns || c.Caller.Staff == 0 {
		return nil
	}

	set, changes := edit.set(), edit.changes()
	users := edit.activeCampaigns(v, c.Caller.Project)
	if len(users) == 0 || len(changes) == 0 {
		return nil
	}

	if c.Ask != nil && c.Ask.Again.Upload { // the file cannot be stored for a replay
		return core.FailWith(c, wire.KeyForbidden, messages.ImportCreatesSetInUse, set.Key, users[0].Name)
	}

	n := NewCampaignChange(v, users[0])
	n.Kind = wire.RequestCampaign
	n.Basis = fmt.Sprintf("%x", sha256.Sum256([]byte(domain.MustJSON(command))))
	n.Changes = slices.Concat([]wire.RequestChange{vouchers.ChangeTo(setFields[set.Kind], set.Key)}, changes, affectedCampaigns(users))

	err := svc.vouchers.CheckApproval(c, n)
	if core.IsKey(err, wire.KeyReleaseRequired) {
		return core.FailWith(c, wire.KeyReleaseRequired, messages.SetNeedsApproval, set.Key, users[0].Name)
	}

	return err
}

func affectedCampaigns(all []*catalog.Campaign) []wire.RequestChange {
	var names []string
	for _, m := range all[:min(len(all), namesShownMax)] {
		names = append(names, m.Name)
	}

	changes := []wire.RequestChange{vouchers.ChangeTo("campaigns", names)}
	if more := len(all) - len(names); more > 0 {
		changes = append(changes, vouchers.ChangeTo("more_campaigns", more))
	}

	return changes
}
