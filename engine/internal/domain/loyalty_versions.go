package domain

import (
	"cmp"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// ProgramAt returns a loyalty program as it was at a catalog index, or nil if it has been deleted.
func ProgramAt(v catalog.View, ordinal uint32, index uint64) (*catalog.Campaign, error) {
	current := v.Campaign(ordinal)
	if current == nil || current.Deleted != 0 {
		return nil, nil
	}

	program, err := v.ProgramAt(current, index)
	if err != nil {
		return nil, err
	}

	project := v.Project(program.Project)
	if program.TimeZone != "" || project.Version <= index {
		return program, nil
	}

	if project, err = v.ProjectAt(project, index); err != nil {
		return nil, err
	}

	inZone := *program
	inZone.TimeZone = cmp.Or(project.TimeZone, "UTC")

	return &inZone, nil
}

// DecodeVersion is cache.Of for a document that may be superseded. Each read of such a version makes a
// copy, which would displace the current ones from the cache.
func DecodeVersion[T any](v catalog.View, cache *core.DocumentCache[T], d *catalog.Document) (*T, bool) {
	if v.Document(d.Ordinal) == d {
		return cache.Of(d)
	}

	content := new(T)

	return content, json.Unmarshal(d.Body, content) == nil
}
