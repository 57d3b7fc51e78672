package access

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Saved filters are stored with the team. Each applies to one project and is private or shared.

var savedFilterKind = core.DocumentKind{Kind: catalog.DocumentSavedFilter, Name: "saved filter", Op: core.OpSavedFilter, Invalid: wire.KeyInvalidPayload}

// savedFiltersMax applies per member and to the shared set, across projects.
const savedFiltersMax = 200

type savedFilter struct {
	Project uint32 `json:"project"`
	Member  uint32 `json:"member"` // creator
	Shared  bool   `json:"shared,omitempty"`
	Name    string `json:"name"`
	List    string `json:"list"`
	Query   string `json:"query,omitempty"`
}

func (f *savedFilter) visibleTo(member *catalog.Document) bool {
	return f.Shared || f.Member == member.Ordinal
}

// SavedFilters lists the project's filters visible to the caller, their own first.
func (e *Service) SavedFilters(_ context.Context, c core.Call, project string) (*wire.List[wire.SavedFilter], error) {
	_, member, err := e.currentStaff(&c)
	if err != nil {
		return nil, err
	}
	p, err := e.projectOfFilter(&c, project)
	if err != nil {
		return nil, err
	}
	out, others := lists.EmptyList[wire.SavedFilter](wire.ListData), []wire.SavedFilter(nil)
	e.core.Catalog.View().EachDocument(member.Project, savedFilterKind.Kind, func(d *catalog.Document) {
		var f savedFilter
		switch {
		case domain.ReadContent(d.Body, &f) != nil || f.Project != p.Ordinal || !f.visibleTo(member):
		case f.Member == member.Ordinal:
			out.Data = append(out.Data, *renderSavedFilter(d, &f, member))
		default:
			others = append(others, *renderSavedFilter(d, &f, member))
		}
	})
	out.Data = append(out.Data, others...)
	out.Total = int64(len(out.Data))
	return out, nil
}

// projectOfFilter finds a project by ID; "" selects the console's default.
func (e *Service) projectOfFilter(c *core.Call, id string) (*catalog.Project, error) {
	v := e.core.Catalog.View()
	if id == "" {
		return domain.ProjectOf(c, v), nil
	}
	p, ok := v.ProjectByRef(id)
	if !ok || !e.opensProject(v, &c.Caller, p) {
		return nil, core.MissingRef(c, "project", id, "project")
	}
	return p, nil
}

// PutSavedFilter saves a filter, replacing any with the same list and name.
func (e *Service) PutSavedFilter(ctx context.Context, c core.Call, req *wire.SavedFilterPut) (*wire.SavedFilter, error) {
	_, member, err := e.currentStaff(&c)
	if err != nil {
		return nil, err
	}
	if err := e.core.CheckWritable(&c); err != nil {
		return nil, err
	}
	p, err := e.projectOfFilter(&c, req.Project)
	if err != nil {
		return nil, err
	}
	f := savedFilter{Project: p.Ordinal, Member: member.Ordinal, Shared: req.Shared, Name: strings.TrimSpace(req.Name), List: req.List, Query: req.Query}
	switch {
	case f.Name == "":
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	case f.List == "":
		return nil, core.Field(&c, wire.KeyInvalidPayload, "list", "is required")
	}
	of := "all"
	if !f.Shared {
		of = strconv.Itoa(int(f.Member))
	}
	key := fmt.Sprintf("%d/%s/%s/%s", f.Project, of, f.List, f.Name)
	v, count := e.core.Catalog.View(), 0
	v.EachDocument(member.Project, savedFilterKind.Kind, func(d *catalog.Document) {
		var other savedFilter
		if domain.ReadContent(d.Body, &other) == nil && d.Key != key && other.Shared == f.Shared && other.visibleTo(member) {
			count++
		}
	})
	if count >= savedFiltersMax {
		return nil, core.Fail(&c, wire.KeyCapacity, fmt.Sprintf("There are %d saved filters; delete some", count))
	}
	c.Caller.Project = member.Project // which stores the filters of all projects
	d, err := e.domain.UpsertDocument(ctx, &c, savedFilterKind, domain.Upsert{Key: key, Request: req, Edit: func(old []byte) ([]byte, error) {
		var previous savedFilter
		if len(old) > 0 && domain.ReadContent(old, &previous) == nil && previous.Member != f.Member {
			return nil, &wire.FieldError{Key: wire.KeyDuplicateFound, Field: "name", Message: "is already used by another user's shared filter"}
		}
		return json.Marshal(&f)
	}})
	if err != nil {
		return nil, err
	}
	return renderSavedFilter(d, &f, member), nil
}

// DeleteSavedFilter deletes a filter. Owners and admins may delete other members' shared filters.
func (p *Service) DeleteSavedFilter(ctx context.Context, c core.Call, id string) error {
	_, member, err := p.currentStaff(&c)
	if err != nil {
		return err
	}
	v := p.core.Catalog.View()
	d, ok := v.DocumentByRef(member.Project, savedFilterKind.Kind, id)
	var f savedFilter
	if !ok || domain.ReadContent(d.Body, &f) != nil || !f.visibleTo(member) || !p.opensProject(v, &c.Caller, v.Project(f.Project)) {
		return core.Missing(&c, savedFilterKind.Name, id)
	}
	if f.Member != member.Ordinal && !c.Caller.May(staff.Access, staff.Change) {
		return core.Fail(&c, wire.KeyForbidden, "The filter is shared by another user")
	}
	c.Caller.Project = member.Project
	return p.core.DeleteDocument(ctx, &c, savedFilterKind, d.ID)
}

// dropSavedFilters deletes a removed member's private filters.
func (p *Service) dropSavedFilters(ctx context.Context, c *core.Call, member *catalog.Document) error {
	var alone []string
	p.core.Catalog.View().EachDocument(member.Project, savedFilterKind.Kind, func(d *catalog.Document) {
		var f savedFilter
		if domain.ReadContent(d.Body, &f) == nil && f.Member == member.Ordinal && !f.Shared {
			alone = append(alone, d.ID)
		}
	})
	own := core.Call{Caller: c.Caller, RequestID: c.RequestID}
	for _, id := range alone {
		if err := p.core.DeleteDocument(ctx, &own, savedFilterKind, id); err != nil && !core.IsKey(err, wire.KeyNotFound) {
			return err
		}
	}
	return nil
}

func renderSavedFilter(d *catalog.Document, f *savedFilter, member *catalog.Document) *wire.SavedFilter {
	return &wire.SavedFilter{ID: d.ID, Name: f.Name, List: f.List, Query: f.Query, Shared: f.Shared, Mine: f.Member == member.Ordinal, Object: "saved_filter"}
}
