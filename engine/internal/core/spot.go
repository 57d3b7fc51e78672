package core

import (
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Where somebody is follows from who she is: a till lists its keys and its cashiers. Only who is at no till may name a branch.

// SpotContent is what the catalog keeps of a branch or a till; its source id is the document's key. Neither is ever
// deleted, since records name them.
type SpotContent struct {
	Name   string `json:"name"`
	Closed bool   `json:"closed,omitempty"`
	// Of a till, by their ids.
	Branch  string   `json:"branch_id,omitempty"`
	Keys    []string `json:"key_ids,omitempty"`
	Members []string `json:"member_ids,omitempty"`
}

// spots keeps what was read of branches and tills.
type spots struct {
	contents DocumentCache[SpotContent]
	rosters  sync.Map // *roster by project
}

// roster has the till of each key and cashier of a project, in one state of the catalog.
type roster struct {
	index uint64
	tills map[string]*catalog.Document
}

// SpotContent reads a branch or a till; nil has no name.
func (e *Core) SpotContent(d *catalog.Document) *SpotContent {
	if content, ok := e.spots.contents.Of(d); ok {
		return content
	}
	return new(SpotContent)
}

// TillOf is the till that lists a key or a member by her id, or nil. Of two that were told so at once it is the later one.
func (e *Core) TillOf(v catalog.View, project uint32, id string) *catalog.Document {
	kept, _ := e.spots.rosters.Load(project)
	r, ok := kept.(*roster)
	if ok && r.index == v.Index() {
		return r.tills[id]
	}
	r = &roster{index: v.Index(), tills: map[string]*catalog.Document{}}
	v.EachDocument(project, catalog.DocumentTill, func(d *catalog.Document) {
		content := e.SpotContent(d)
		for _, ids := range [...][]string{content.Keys, content.Members} {
			for _, id := range ids {
				if other := r.tills[id]; other == nil || other.Version < d.Version {
					r.tills[id] = d
				}
			}
		}
	})
	e.spots.rosters.Store(project, r)
	return r.tills[id]
}

// SpotOf is where the caller is. With an error nothing may be redeemed or sold; the spot is still that of her till.
func (e *Core) SpotOf(c *Call, v catalog.View) (at shard.Spot, err error) {
	project := c.Caller.Project
	if c.Branch == "" && v.CountDocuments(project, catalog.DocumentTill) == 0 || Proof(&c.Caller).By != 0 {
		return at, nil
	}
	branch, isKnown := v.DocumentByRef(project, catalog.DocumentBranch, c.Branch)
	switch till := e.TillOf(v, project, callerID(c, v)); {
	case till != nil:
		content := e.SpotContent(till)
		own, ok := v.DocumentByRef(project, catalog.DocumentBranch, content.Branch)
		if !ok {
			return at, Missing(c, "branch", content.Branch)
		}
		if at = (shard.Spot{Branch: own.Ordinal, Till: till.Ordinal}); content.Closed {
			return at, notHere(c, "This register is closed: "+content.Name)
		}
		if c.Branch != "" && branch != own {
			return at, notHere(c, "A register can only specify its own store")
		}
		branch = own
	case c.Branch == "":
		return at, nil
	case AsShopper(c) != nil || c.Caller.Staff == staff.Till:
		return at, notHere(c, "Specifying a store requires a server-side API key")
	case !isKnown:
		return at, MissingRef(c, "branch", c.Branch, wire.HeaderBranch)
	}
	if at.Branch = branch.Ordinal; e.SpotContent(branch).Closed {
		return at, notHere(c, "This store is closed: "+e.SpotContent(branch).Name)
	}
	return at, nil
}

// notHere refuses a caller for where she is, or says that she is.
func notHere(c *Call, details string) error {
	e := Fail(c, wire.KeyForbidden, details)
	e.Field = "branch"
	return e
}

// callerID is the id of the key, or of the member who has signed in; "" for others.
func callerID(c *Call, v catalog.View) string {
	if k := v.Key(c.Caller.Key); k != nil {
		return k.ID
	}
	if session := v.Document(Proof(&c.Caller).Session); session != nil {
		if member := v.Document(session.Parent); member != nil {
			return member.ID
		}
	}
	return ""
}

// checkBranch refuses a branch that the caller names and may not.
func (e *Core) checkBranch(c *Call) error {
	if c.Branch == "" {
		return nil
	}
	_, err := e.SpotOf(c, e.Catalog.View())
	return err
}
