package offers

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Category changes are fenced, because they affect the stacking order.
var categoryKind = core.DocumentKind{Kind: catalog.DocumentCategory, Name: "category", Op: core.OpCategory, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}

// categoryContent is a stored category. Its name is the document key.
type categoryContent struct {
	Hierarchy int64 `json:"hierarchy,omitempty"`
}

// PutCategory updates the category named by ref. Without ref it upserts by name.
func (svc *Offers) PutCategory(ctx context.Context, c core.Call, ref string, req *wire.CategoryPut) (*wire.Category, error) {
	if ref == "" && req.Name.Value == "" {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "name", "is required")
	}
	if err := svc.mayRename(&c, ref, req); err != nil {
		return nil, err
	}
	d, err := svc.UpsertDocument(ctx, &c, categoryKind, Upsert{ref: ref, Key: req.Name.Value, Request: req,
		Edit: func(body []byte) ([]byte, error) {
			var content categoryContent
			if err := ReadContent(body, &content); err != nil {
				return nil, err
			}
			content.Hierarchy = req.Hierarchy.Or(content.Hierarchy)
			return json.Marshal(&content)
		}})
	if err != nil {
		return nil, err
	}
	return renderCategory(d), nil
}

// mayRename rejects renaming a category that campaigns or stacking rules use, because they refer to
// it by name.
func (svc *Offers) mayRename(c *core.Call, ref string, req *wire.CategoryPut) error {
	v := svc.core.Catalog.View()
	d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentCategory, ref)
	if !ok || req.Name.Value == "" || req.Name.Value == d.Key {
		return nil
	}
	page := v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: d.Project, Limit: 1, Match: func(m *catalog.Campaign) bool { return m.Category == d.Key }})
	if page.Total > 0 {
		return core.Field(c, wire.KeyInvalidPayload, "name", fmt.Sprintf("cannot be changed: %d campaigns have this category, such as %s", page.Total, page.Items[0].Name))
	}
	rules := &ProjectOf(c, v).Stacking
	if slices.Contains(slices.Concat(rules.ExclusiveCategories, rules.JointCategories, rules.Hierarchy), d.Key) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "cannot be changed: the project's stacking rules use this category")
	}
	return nil
}

// categoryID returns the ID of a category, or "". Codes and campaigns store only the name, which
// need not exist.

func categoryID(v catalog.View, project uint32, name string) string {
	if name == "" || !v.HasDocuments() {
		return ""
	}
	d, ok := v.DocumentByRef(project, catalog.DocumentCategory, name)
	if !ok {
		return ""
	}
	return d.ID
}

// CategoriesOf returns the named category as a list of at most one.
func CategoriesOf(v catalog.View, project uint32, name string) []wire.Category {
	if id := categoryID(v, project, name); id != "" {
		if d, ok := v.DocumentByRef(project, catalog.DocumentCategory, id); ok {
			return []wire.Category{*renderCategory(d)}
		}
	}
	return []wire.Category{}
}

// resolveCategory returns the category name for a new object.
func (svc *Offers) resolveCategory(c *core.Call, name, id string) (string, error) {
	if id == "" {
		return name, nil
	}
	d, ok := svc.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentCategory, id)
	if !ok {
		return "", core.MissingRef(c, "category", id, "category_id")
	}
	return d.Key, nil
}

// patchCategory returns the patch for a category whose current name is now. If a request has both
// name and ID, the changed one wins.
func (svc *Offers) patchCategory(c *core.Call, now string, name, id wire.Opt[string]) (wire.Opt[string], error) {
	asShown := id.Null && name.Set && categoryID(svc.core.Catalog.View(), c.Caller.Project, now) == ""
	if !id.Set || name.Set && name.Value != now || asShown {
		return name, nil
	}
	if id.Null || id.Value == "" {
		return wire.Cleared[string](), nil
	}
	category, err := svc.resolveCategory(c, now, id.Value)
	return wire.Some(category), err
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

// categoryRank returns a category's sort key: the project's hierarchy first, then stored categories by
// their own hierarchy, then the rest.
func (in *input) categoryRank(category string) int64 {
	order := in.rules.CategoryHierarchy
	if i := slices.Index(order, category); i >= 0 {
		return int64(i)
	}
	if category != "" && in.View.HasDocuments() {
		if d, ok := in.View.DocumentByRef(in.project.Ordinal, catalog.DocumentCategory, category); ok {
			return int64(len(order)) + renderCategory(d).Hierarchy
		}
	}
	return math.MaxInt64
}

// Category reads a category by its id or name.
func (svc *Offers) Category(ctx context.Context, c core.Call, ref string) (*wire.Category, error) {
	d, err := svc.core.FindDocument(ctx, &c, categoryKind, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return renderCategory(d), nil
}

// Categories lists categories.
func (svc *Offers) Categories(ctx context.Context, c core.Call, p Page) (*wire.List[wire.Category], error) {
	return ListDocuments(ctx, svc, &c, categoryKind, p, wire.ListData, nil,
		func(_ catalog.View, d *catalog.Document) wire.Category { return *renderCategory(d) })
}

// DeleteCategory deletes a category. Codes and campaigns keep its name.
func (svc *Offers) DeleteCategory(ctx context.Context, c core.Call, ref string) error {
	return svc.core.DeleteDocument(ctx, &c, categoryKind, ref)
}

func renderCategory(d *catalog.Document) *wire.Category {
	out := &wire.Category{ID: d.ID, Name: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "category"}
	var content categoryContent
	if ReadContent(d.Body, &content) == nil {
		out.Hierarchy = content.Hierarchy
	}
	return out
}
