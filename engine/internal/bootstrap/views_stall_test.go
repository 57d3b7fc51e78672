package bootstrap_test

import (
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

type unreadableJournal struct{ views.Source }

func (unreadableJournal) LastSeq() uint64                     { return 1 }
func (unreadableJournal) Record(uint64, *journal.Record) bool { return false }

func TestNodeWithStalledViewsIsNotReady(t *testing.T) {
	t.Parallel()

	w := bootstraptest.NewCluster(t, 2).Lead(0)

	stalled, err := views.Open(views.Config{FS: vfs.NewMem(), Dir: "views", Sources: []views.Source{unreadableJournal{}}})
	w.OK(err)

	defer func() { w.OK(stalled.Close()) }()
	defer w.Domain.Follow.Store(w.Domain.Follow.Swap(domain.WrapViews(stalled)))

	await.Until(t, "readiness reports the archive", func() bool {
		_, reasons := w.Node.Ready()

		return strings.Contains(strings.Join(reasons, "\n"), "the archive cannot be read")
	})
}
