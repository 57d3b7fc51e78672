package node

import (
	"context"
	"encoding/json"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog keeps when the newest backup was made and what is known of the place of the one that is kept
// all the time, so that every node can say it, also after a restart and while the place does not answer.

var backupKind = core.DocumentKind{Kind: catalog.DocumentBackup, Name: "backup", Op: core.OpBackup, Invalid: wire.KeyInvalidPayload}

// backupNoteKey is that of the one note, which belongs to the first project.
const backupNoteKey = "newest"

type backupNote struct {
	At    wire.Time `json:"at"`
	Bytes int64     `json:"bytes"`
	Kept  *keptNote `json:"kept,omitempty"`
}

// keptNote is what is known of the place of BackupConfig.To.
type keptNote struct {
	To    string    `json:"to"`
	Place string    `json:"place,omitempty"` // see backups.Found
	Since wire.Time `json:"since"`           // when somebody began to keep a backup there
	Until wire.Time `json:"until"`
	// Owner is the cluster that wrote there last by this note. Holder is another one that had the place when this one
	// was refused there; empty once this one writes. Stranger: it is no relative. Writes: it was seen to write.
	Owner    string `json:"owner,omitempty"`
	Holder   string `json:"holder,omitempty"`
	Stranger bool   `json:"stranger,omitempty"`
	Writes   bool   `json:"writes,omitempty"`
	// Away: nothing of this cluster was in the place of the Holder, as if its disk is not mounted.
	Away bool `json:"away,omitempty"`
	// Apart: it was on another disk than the data and the system.
	Apart bool `json:"apart,omitempty"`
	// Other is when another place was found under the address, and Lost since when pieces are missing; 0 once
	// everything can be restored again.
	Other wire.Time `json:"other,omitempty"`
	Lost  wire.Time `json:"lost,omitempty"`
	// From is the first moment from which on there is no gap, for a day at least, until a check has found the rest whole;
	// 0: there was none before either.
	From wire.Time `json:"from,omitempty"`
	// Gone is up to when the backup went that was in the place before From and is no longer there; 0: none was.
	Gone wire.Time `json:"gone,omitempty"`
	// GoneBefore is the same of those that were lost shortly before.
	GoneBefore [goneMost]wire.Time `json:"gone_before,omitzero"`
	// Checked is the newest moment of which every piece was read and found whole, CheckedAt when somebody last
	// read them, and Trouble what was wrong then.
	Checked   wire.Time `json:"checked,omitempty"`
	CheckedAt wire.Time `json:"checked_at,omitempty"`
	Trouble   string    `json:"trouble,omitempty"`
	Gap       string    `json:"gap,omitempty"` // see backups.Report
}

// noteBackup writes down that there is a backup. It is one without the note, too.
func (e *Node) noteBackup(ctx context.Context, info *BackupInfo) {
	e.putBackupNote(ctx, info, func(n *backupNote) { n.At, n.Bytes = info.At, info.Bytes })
}

// putBackupNote reports whether that was written down that should be.
func (e *Node) putBackupNote(ctx context.Context, said any, change func(*backupNote)) bool {
	v := e.Catalog.View()
	projects := v.Projects()
	if e.Recovery != nil || len(projects) == 0 {
		return true // a restored directory changes nothing
	}
	c := core.OwnCall(projects[0].Ordinal)
	note, put := backupNote{}, &catalog.PutDocument{Key: backupNoteKey}
	if old, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentBackup, backupNoteKey); ok {
		put.Document, put.Basis = old.Ordinal, old.Version
		if err := json.Unmarshal(old.Body, &note); err != nil {
			e.Log.Warn("cannot read the saved backup status; recreating it", "error", err)
		}
	}
	change(&note)
	body, err := json.Marshal(&note)
	if err == nil {
		put.Body = body
		_, err = e.PutDocument(ctx, &c, backupKind, said, put)
	}
	if err != nil && ctx.Err() == nil {
		if _, due := e.Seldom.Due("backup note", time.Now()); due {
			e.Log.Warn("cannot save the backup status; the backup age may be wrong after a restart", "error", err)
		}
	}
	return err == nil
}

// NoteKept lets every node know of the backup, also when another one keeps it.
func (e *Node) NoteKept(ctx context.Context) {
	note, due := e.Kept.toNote()
	if !due {
		return
	}
	noted := e.putBackupNote(ctx, &note, func(n *backupNote) {
		if n.Kept = &note; note.Until > n.At {
			n.At, n.Bytes = note.Until, 0
		}
	})
	if !noted {
		e.Kept.noteAgain()
	}
}

// NotedBackup returns what the catalog knows of backups.
func NotedBackup(v catalog.View) (note backupNote) {
	for _, p := range v.Projects() {
		if d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentBackup, backupNoteKey); ok && json.Unmarshal(d.Body, &note) == nil {
			return note
		}
	}
	return backupNote{}
}
