package campaigns

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// documentEdit creates, changes or deletes a document.
type documentEdit struct {
	before, after *catalog.Document // nil if the document does not exist
	members       domain.Members    // of a static set whose list is written
	writesList    bool              // members may be empty
}

// documentEditOf returns false for a command that affects no document.
func documentEditOf(v catalog.View, body catalog.Body) (edit documentEdit, ok bool) {
	switch b := body.(type) {
	case *catalog.PutDocument:
		edit.before = v.Document(b.Document)
		edit.after = &catalog.Document{Project: b.Project, Kind: b.Kind, Key: b.Key, Campaign: b.Campaign, Body: b.Body}
	case *catalog.DeleteDocument:
		edit.before = v.Document(b.Document)
	case *catalog.PutDocuments: // see domain.CreateSet and domain.ReplaceMembers
		if len(b.Documents) > 0 {
			first := b.Documents[0]
			edit.before = v.Document(first.Document)
			edit.after = &catalog.Document{Project: b.Project, Kind: first.Kind, Key: first.Key, Body: first.Body}
			edit.members, edit.writesList = domain.MembersOf(b.Documents), len(b.Documents) > 1
		}
	}

	return edit, edit.document() != nil
}

func (e documentEdit) document() *catalog.Document { return cmp.Or(e.before, e.after) }

// checkDocumentApproval guards a document according to its role in offers.
func (svc *Service) checkDocumentApproval(c *core.Call, v catalog.View, rules catalog.Releases, edit documentEdit, req any, command catalog.Body) error {
	switch documentRoles[edit.document().Kind] {
	case roleTier:
		return svc.checkTierApproval(c, v, rules, edit, req)
	case roleAssignment:
		return svc.vouchers.CheckApproval(c, svc.pendingAssignmentChange(v, rules, edit))
	case roleSet:
		return svc.checkSetApproval(c, v, rules, edit, command)
	}

	return nil
}
