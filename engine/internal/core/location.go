package core

import (
	"sync"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A caller's location is the register that lists its key or cashier. Other callers may set the
// branch header.

// LocationContent is the body of a store or register document, whose key is the source ID. These
// documents are never deleted, since records reference them.
type LocationContent struct {
	Name   string `json:"name"`
	Closed bool   `json:"closed,omitempty"`
	// Registers only.
	Branch  string   `json:"branch_id,omitempty"`
	Keys    []string `json:"key_ids,omitempty"`
	Members []string `json:"member_ids,omitempty"`
}

type locationCache struct {
	contents DocumentCache[LocationContent]
	rosters  sync.Map // *roster by project
}

// registerIndex maps a project's keys and cashiers to registers, at one catalog index.
type registerIndex struct {
	index     uint64
	registers map[string]*catalog.Document
}

// LocationContent decodes a store or register. A nil document yields empty content.
func (co *Core) LocationContent(d *catalog.Document) *LocationContent {
	if content, ok := co.locations.contents.Of(d); ok {
		return content
	}
	return new(LocationContent)
}

// RegisterOf returns the register that lists a key or member ID, or nil. The most recently updated one
// wins.
func (co *Core) RegisterOf(v catalog.View, project uint32, id string) *catalog.Document {
	cached, _ := co.locations.rosters.Load(project)
	r, ok := cached.(*registerIndex)
	if ok && r.index == v.Index() {
		return r.registers[id]
	}
	r = &registerIndex{index: v.Index(), registers: map[string]*catalog.Document{}}
	v.EachDocument(project, catalog.DocumentTill, func(d *catalog.Document) {
		content := co.LocationContent(d)
		for _, ids := range [...][]string{content.Keys, content.Members} {
			for _, id := range ids {
				if other := r.registers[id]; other == nil || other.Version < d.Version {
					r.registers[id] = d
				}
			}
		}
	})
	co.locations.rosters.Store(project, r)
	return r.registers[id]
}

// LocationOf returns the caller's location. An error forbids redeeming and selling, but the register's
// location is still returned.
func (co *Core) LocationOf(c *Call, v catalog.View) (at journal.Spot, err error) {
	if state := CallerState(&c.Caller); state.Actor != 0 {
		return state.Location, nil
	}

	project := c.Caller.Project
	if c.Branch == "" && v.CountDocuments(project, catalog.DocumentTill) == 0 {
		return at, nil
	}
	branch, isKnown := v.DocumentByRef(project, catalog.DocumentBranch, c.Branch)
	switch register := co.RegisterOf(v, project, callerID(c, v)); {
	case register != nil:
		content := co.LocationContent(register)
		own, ok := v.DocumentByRef(project, catalog.DocumentBranch, content.Branch)
		if !ok {
			return at, Missing(c, "branch", content.Branch)
		}
		if at = (journal.Spot{Branch: own.Ordinal, Till: register.Ordinal}); content.Closed {
			return at, locationForbidden(c, "This register is closed: "+content.Name)
		}
		if c.Branch != "" && branch != own {
			return at, locationForbidden(c, "A register can only specify its own store")
		}
		branch = own
	case c.Branch == "":
		return at, nil
	case AsShopper(c) != nil || c.Caller.Staff == staff.Till:
		return at, locationForbidden(c, "Specifying a store requires a server-side API key")
	case !isKnown:
		return at, MissingRef(c, "branch", c.Branch, wire.HeaderBranch)
	}
	if at.Branch = branch.Ordinal; co.LocationContent(branch).Closed {
		return at, locationForbidden(c, "This store is closed: "+co.LocationContent(branch).Name)
	}
	return at, nil
}

func locationForbidden(c *Call, details string) error {
	e := Fail(c, wire.KeyForbidden, details)
	e.Field = "branch"
	return e
}

// callerID returns the ID of the API key or signed-in member, or "".
func callerID(c *Call, v catalog.View) string {
	if k := v.Key(c.Caller.Key); k != nil {
		return k.ID
	}
	if session := v.Document(CallerState(&c.Caller).Session); session != nil {
		if member := v.Document(session.Parent); member != nil {
			return member.ID
		}
	}
	return ""
}

// checkBranch validates the store that the call specifies, if any.
func (co *Core) checkBranch(c *Call) error {
	if c.Branch == "" {
		return nil
	}
	_, err := co.LocationOf(c, co.Catalog.View())
	return err
}
