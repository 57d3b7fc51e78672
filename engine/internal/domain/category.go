package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// CategoryContent is a stored category. Its name is the document key.
type CategoryContent struct {
	Hierarchy int64 `json:"hierarchy,omitempty"`
}

// CategoryID returns the ID of a category, or "". Codes and campaigns store only the name, which
// need not exist.

func CategoryID(v catalog.View, project uint32, name string) string {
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
	if id := CategoryID(v, project, name); id != "" {
		if d, ok := v.DocumentByRef(project, catalog.DocumentCategory, id); ok {
			return []wire.Category{*RenderCategory(d)}
		}
	}
	return []wire.Category{}
}

// ResolveCategory returns the category name for a new object.
func (svc *Service) ResolveCategory(c *core.Call, name, id string) (string, error) {
	if id == "" {
		return name, nil
	}
	d, ok := svc.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentCategory, id)
	if !ok {
		return "", core.MissingRef(c, "category", id, "category_id")
	}
	return d.Key, nil
}

// PatchCategory returns the patch for a category whose current name is now. If a request has both
// name and ID, the changed one wins.
func (svc *Service) PatchCategory(c *core.Call, now string, name, id wire.Opt[string]) (wire.Opt[string], error) {
	asShown := id.Null && name.Set && CategoryID(svc.core.Catalog.View(), c.Caller.Project, now) == ""
	if !id.Set || name.Set && name.Value != now || asShown {
		return name, nil
	}
	if id.Null || id.Value == "" {
		return wire.Cleared[string](), nil
	}
	category, err := svc.ResolveCategory(c, now, id.Value)
	return wire.Some(category), err
}

func RenderCategory(d *catalog.Document) *wire.Category {
	out := &wire.Category{ID: d.ID, Name: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: ChangedAt(d), Object: "category"}
	var content CategoryContent
	if ReadContent(d.Body, &content) == nil {
		out.Hierarchy = content.Hierarchy
	}
	return out
}
