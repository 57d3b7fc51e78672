package campaigns

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Category changes are fenced, because they affect the stacking order.
var categoryKind = core.DocumentKind{Kind: catalog.DocumentCategory, Name: "category", Op: core.OpCategory, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}

// PutCategory updates the category named by ref. Without ref it upserts by name.
func (svc *Service) PutCategory(ctx context.Context, c core.Call, ref string, req *wire.CategoryPut) (*wire.Category, error) {
	if ref == "" && req.Name.Value == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	}
	if err := svc.checkRename(&c, ref, req); err != nil {
		return nil, err
	}
	d, err := svc.domain.UpsertDocument(ctx, &c, categoryKind, domain.Upsert{Ref: ref, Key: req.Name.Value, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var content domain.CategoryContent
			if err := domain.ReadContent(body, &content); err != nil {
				return nil, err
			}
			content.Hierarchy = req.Hierarchy.Or(content.Hierarchy)
			return json.Marshal(&content)
		}})
	if err != nil {
		return nil, err
	}
	return domain.RenderCategory(d), nil
}

// checkRename rejects renaming a category that campaigns or stacking rules use, because they refer to
// it by name.
func (svc *Service) checkRename(c *core.Call, ref string, req *wire.CategoryPut) error {
	v := svc.core.Catalog.View()
	d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentCategory, ref)
	if !ok || req.Name.Value == "" || req.Name.Value == d.Key {
		return nil
	}
	page := v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: d.Project, Limit: 1, Match: func(m *catalog.Campaign) bool { return m.Category == d.Key }})
	if page.Total > 0 {
		return core.Field(c, wire.KeyInvalidPayload, "name", fmt.Sprintf("cannot be changed: %d campaigns have this category, such as %s", page.Total, page.Items[0].Name))
	}
	rules := &domain.ProjectOf(c, v).Stacking
	if slices.Contains(slices.Concat(rules.ExclusiveCategories, rules.JointCategories, rules.Hierarchy), d.Key) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "cannot be changed: the project's stacking rules use this category")
	}
	return nil
}

// categoryNames replaces category IDs with names.
func categoryNames(c *core.Call, v catalog.View, list wire.Opt[[]string]) wire.Opt[[]string] {
	if !v.HasDocuments() {
		return list
	}
	list.Value = slices.Clone(list.Value)
	for i, ref := range list.Value {
		if d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentCategory, ref); ok {
			list.Value[i] = d.Key
		}
	}
	return list
}

// Category reads a category by its id or name.
func (svc *Service) Category(ctx context.Context, c core.Call, ref string) (*wire.Category, error) {
	d, err := svc.core.FindDocument(ctx, &c, categoryKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return domain.RenderCategory(d), nil
}

// Categories lists categories.
func (svc *Service) Categories(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Category], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, categoryKind, p, wire.ListData, nil,
		func(_ catalog.View, d *catalog.Document) wire.Category { return *domain.RenderCategory(d) })
}

// DeleteCategory deletes a category. Codes and campaigns keep its name.
func (svc *Service) DeleteCategory(ctx context.Context, c core.Call, ref string) error {
	return svc.core.DeleteDocument(ctx, &c, categoryKind, ref)
}
