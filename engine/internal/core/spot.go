package core

import (
	"sync"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// A caller's location is the register that lists its key or cashier. Other callers may set the
// branch header.

// SpotContent is the body of a store or register document, whose key is the source ID. These
// documents are never deleted, since records reference them.
type SpotContent struct {
	Name   string `json:"name"`
	Closed bool   `json:"closed,omitempty"`
	// Registers only.
	Branch  string   `json:"branch_id,omitempty"`
	Keys    []string `json:"key_ids,omitempty"`
	Members []string `json:"member_ids,omitempty"`
}

type spots struct {
	contents DocumentCache[SpotContent]
	rosters  sync.Map // *roster by project
}

// roster maps a project's keys and cashiers to registers, at one catalog index.
type roster struct {
	index uint64
	tills map[string]*catalog.Document
}

// SpotContent decodes a store or register. A nil document yields empty content.
func (e *Core) SpotContent(d *catalog.Document) *SpotContent {
	if content, ok := e.spots.contents.Of(d); ok {
		return content
	}
	return new(SpotContent)
}

// TillOf returns the register that lists a key or member ID, or nil. The most recently updated one
// wins.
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

// SpotOf returns the caller's location. An error forbids redeeming and selling, but the register's
// location is still returned.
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

func notHere(c *Call, details string) error {
	e := Fail(c, wire.KeyForbidden, details)
	e.Field = "branch"
	return e
}

// callerID returns the ID of the API key or signed-in member, or "".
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

// checkBranch validates the store that the call specifies, if any.
func (e *Core) checkBranch(c *Call) error {
	if c.Branch == "" {
		return nil
	}
	_, err := e.SpotOf(c, e.Catalog.View())
	return err
}
