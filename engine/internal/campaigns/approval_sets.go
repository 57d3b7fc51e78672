package campaigns

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// setNames returns the names and the ID that a set has before or after the edit.
func (e documentEdit) setNames() (names []string) {
	if e.before != nil {
		names = append(names, e.before.ID, e.before.Key)
	}

	if e.after != nil {
		names = append(names, e.after.Key)
	}

	return slices.Compact(names)
}

// setChanges describes the edit to the approver. It is empty if the set stays the same.
func (e documentEdit) setChanges() []wire.RequestChange {
	if e.after == nil {
		return []wire.RequestChange{vouchers.ChangeTo("deleted", true)}
	}

	changes := fieldChanges(shownSetFields(e.before), shownSetFields(e.after))
	if e.writesList {
		changes = append(changes, vouchers.ChangeTo("members", len(e.members)))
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
func (svc *Service) checkSetApproval(c *core.Call, v catalog.View, rules catalog.Releases, edit documentEdit, command catalog.Body) error {
	if !rules.Campaigns || c.Caller.Staff == 0 {
		return nil
	}

	set, changes := edit.document(), edit.setChanges()
	users := svc.activeCampaigns(v, c.Caller.Project, refersTo(edit.setNames()))
	if len(users) == 0 || len(changes) == 0 {
		return nil
	}

	if c.Ask != nil && c.Ask.Again.Upload { // the file cannot be stored for a replay
		return core.FailWith(c, wire.KeyForbidden, messages.ImportCreatesSetInUse, set.Key, users[0].Name)
	}

	n := svc.NewCampaignChange(v, users[0])
	n.Kind = wire.RequestCampaign
	n.Basis = fmt.Sprintf("%x", sha256.Sum256([]byte(domain.MustJSON(command))))

	members := svc.memberEditOf(v, edit)
	n.Changes = slices.Concat([]wire.RequestChange{vouchers.ChangeTo(setFields[set.Kind], set.Key)}, changes, memberChanges(v, members), affectedCampaigns(users))

	if c.Ask != nil && writesCollection(&c.Ask.Again) {
		n.Members = members
	}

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
