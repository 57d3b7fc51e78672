package events

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// requiresCommandIDs reports whether a project's new sources require command IDs. Only projects
// created in format 4 do: the producers of older ones may rely on deduplication by stream position.
//
// A project does not store its original format, but only format 4 creates one that stops imports at
// open questions. The audit log has the original settings, which later edits cannot affect. Once
// that record has been dropped, the current settings decide.
func requiresCommandIDs(v catalog.View, p *catalog.Project) bool {
	if created := creationRecord(v, p); created != nil {
		return slices.ContainsFunc(created.Changes, func(c catalog.Change) bool { return c.Field == "questions_stop_imports" })
	}

	return p.QuestionsStop && p.Evaluation >= wire.Evaluation3
}

// creationRecord returns the audit record of a project's creation, or nil if it has been dropped.
func creationRecord(v catalog.View, p *catalog.Project) (found *catalog.Record) {
	v.JournalBefore(v.JournalLast()+1, func(r *catalog.Record) bool {
		if r.Kind == "project.created" && r.Object == p.ID {
			found = r
		}
		return found == nil
	})

	return found
}
