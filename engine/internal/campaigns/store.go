package campaigns

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Changes to stores and registers are fenced, so no redemption counts at a location after it is
// closed or moved (P7).
var (
	branchKind = core.DocumentKind{Kind: catalog.DocumentBranch, Name: "branch", Op: core.OpBranch, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}
	tillKind   = core.DocumentKind{Kind: catalog.DocumentTill, Name: "till", Op: core.OpRegister, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}
)

const (
	// locationsMax bounds a project's stores and its registers, because their index is rebuilt after
	// each catalog change.
	locationsMax = 5000
	// tillCallersMax bounds a register's keys and its cashiers.
	tillCallersMax = 100
)

// PutBranch updates the store named by ref. Without ref it upserts by source ID.
func (svc *Service) PutBranch(ctx context.Context, c core.Call, ref string, req *wire.BranchPut) (*wire.Branch, error) {
	d, err := svc.putLocation(ctx, &c, branchKind, domain.Upsert{Ref: ref, Key: req.SourceID, Request: req}, req.Name, req.Active, nil)
	if err != nil {
		return nil, err
	}
	out := svc.renderBranch(catalog.View{}, d)
	return &out, nil
}

// PutTill is PutBranch for a register.
func (svc *Service) PutTill(ctx context.Context, c core.Call, ref string, req *wire.TillPut) (*wire.Till, error) {
	u := domain.Upsert{Ref: ref, Key: req.SourceID, Request: req}
	d, err := svc.putLocation(ctx, &c, tillKind, u, req.Name, req.Active, func(till *core.LocationContent) (err error) {
		v := svc.core.Catalog.View()
		if req.BranchID == "" && till.Branch == "" {
			return core.Field(&c, wire.KeyInvalidPayload, "branch_id", "is required")
		}
		branch, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentBranch, cmp.Or(req.BranchID, till.Branch))
		if !ok {
			return core.MissingRef(&c, "branch", req.BranchID, "branch_id")
		}
		till.Branch = branch.ID
		if till.Keys, err = svc.checkRegisterCallers(&c, v, "key_ids", till.Keys, req.KeyIDs); err == nil {
			till.Members, err = svc.checkRegisterCallers(&c, v, "member_ids", till.Members, req.MemberIDs)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	out := svc.renderRegister(catalog.View{}, d)
	return &out, nil
}

// putLocation writes the fields common to stores and registers. more sets the rest.
func (svc *Service) putLocation(ctx context.Context, c *core.Call, k core.DocumentKind, u domain.Upsert, name string, active wire.Opt[bool], more func(*core.LocationContent) error) (*catalog.Document, error) {
	if err := svc.core.Admit(ctx, c, core.RoleAdmin); err != nil {
		return nil, err
	}
	u.Edit = func(body []byte) ([]byte, error) {
		var content core.LocationContent
		if err := domain.ReadContent(body, &content); err != nil {
			return nil, err
		}
		content.Name, content.Closed = cmp.Or(strings.TrimSpace(name), content.Name), !active.Or(!content.Closed)
		switch {
		case content.Name == "":
			return nil, core.Field(c, wire.KeyInvalidPayload, "name", "is required")
		case len(body) == 0 && svc.core.Catalog.View().CountDocuments(c.Caller.Project, k.Kind) >= locationsMax:
			return nil, core.Fail(c, wire.KeyInvalidPayload, fmt.Sprintf("A project can have at most %d stores and the same number of registers", locationsMax))
		case more != nil:
			if err := more(&content); err != nil {
				return nil, err
			}
		}
		return json.Marshal(&content)
	}
	return svc.domain.UpsertDocument(ctx, c, k, u)
}

// checkRegisterCallers verifies that each added caller exists and belongs to no other register.
func (svc *Service) checkRegisterCallers(c *core.Call, v catalog.View, field string, had []string, requested wire.Opt[[]string]) ([]string, error) {
	if !requested.Set {
		return had, nil
	}
	ids := slices.Compact(slices.Sorted(slices.Values(requested.Value)))
	if len(ids) > tillCallersMax {
		return nil, core.Field(c, wire.KeyInvalidPayload, field, fmt.Sprintf("has more than %d entries", tillCallersMax))
	}
	team, _ := v.ProjectByRef(domain.DefaultProject) // the team spans all projects
	for _, id := range ids {
		if slices.Contains(had, id) {
			continue
		}
		if field == "key_ids" {
			if k, ok := v.KeyByID(id); !ok || k.Project != c.Caller.Project {
				return nil, core.MissingRef(c, "key", id, field)
			}
		} else if d, ok := v.DocumentByRef(team.Ordinal, catalog.DocumentStaff, id); !ok || d.ID != id {
			return nil, core.MissingRef(c, "member", id, field)
		}
		if other := svc.core.RegisterOf(v, c.Caller.Project, id); other != nil {
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "contains a user or key that must first be removed from another register: "+svc.core.LocationContent(other).Name)
		}
	}
	return ids, nil
}

// Branch returns a store by ID or source ID.
func (svc *Service) Branch(ctx context.Context, c core.Call, ref string) (*wire.Branch, error) {
	d, err := svc.core.FindDocument(ctx, &c, branchKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := svc.renderBranch(catalog.View{}, d)
	return &out, nil
}

// Branches lists stores, including closed ones.
func (svc *Service) Branches(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Branch], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, branchKind, p, wire.ListData, nil, svc.renderBranch)
}

// Till returns a register by ID or source ID.
func (svc *Service) Till(ctx context.Context, c core.Call, ref string) (*wire.Till, error) {
	d, err := svc.core.FindDocument(ctx, &c, tillKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := svc.renderRegister(catalog.View{}, d)
	return &out, nil
}

// Tills lists registers, including closed ones.
func (svc *Service) Tills(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Till], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, tillKind, p, wire.ListData, nil, svc.renderRegister)
}

func (svc *Service) renderBranch(_ catalog.View, d *catalog.Document) wire.Branch {
	content := svc.core.LocationContent(d)
	return wire.Branch{ID: d.ID, Object: "branch", SourceID: d.Key, Name: content.Name, Active: !content.Closed, CreatedAt: wire.Time(d.Created)}
}

func (svc *Service) renderRegister(_ catalog.View, d *catalog.Document) wire.Till {
	content := svc.core.LocationContent(d)
	return wire.Till{ID: d.ID, Object: "till", SourceID: d.Key, Name: content.Name, BranchID: content.Branch, KeyIDs: append([]string{}, content.Keys...),
		MemberIDs: append([]string{}, content.Members...), Active: !content.Closed, CreatedAt: wire.Time(d.Created)}
}
