package events

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

func TestOnlyNewProjectsRequireCommandIDs(t *testing.T) {
	t.Parallel()

	older, _ := bootstraptest.Recorded(t, "format3-project")

	for want, base := range map[bool]*bootstraptest.World{false: older, true: bootstraptest.New(t, 1)} {
		t.Run(fmt.Sprint("new project: ", want), func(t *testing.T) {
			w := &world{World: base, queues: new(inbox)}
			w.begin(nil)
			w.takes()

			check := func(when string) {
				source, err := w.events.CreateSource(t.Context(), w.Call, &wire.SourcePut{Address: "nats://queue.internal", Subject: when, KeyID: "key"})
				w.OK(err)
				if source.RequireIDs != want {
					t.Errorf("%s: require_ids = %t, want %t", when, source.RequireIDs, want)
				}
			}
			check("upgraded")

			v := w.Core.Catalog.View()
			unrecorded := *v.Project(w.Call.Caller.Project)
			unrecorded.ID = "proj_unrecorded"
			if got := requiresCommandIDs(v, &unrecorded); got != want {
				t.Errorf("without an audit record: require_ids = %t, want %t", got, want)
			}

			edit := &catalog.UpdateProject{Project: w.Call.Caller.Project, QuestionsStop: catalog.Set(!want), Evaluation: catalog.Set[uint8](wire.Evaluation3)}
			_, err := w.Core.ChangeCatalog(t.Context(), &w.Call, core.OpUpdate, "edit", edit)
			w.OK(err)
			check("edited")
		})
	}
}
