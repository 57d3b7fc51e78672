package listindex

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

func TestCancelledBuildResumes(t *testing.T) {
	t.Parallel()

	const objects = 3 * segmentRows

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	reads := 0
	d := Definition{Read: func(_ catalog.View, _ uint32, row Row) error {
		cancel()
		reads++
		row.Add(1, []byte("shared by every row"))

		return nil
	}}

	var store Store
	pending := store.use(1, d)
	for ordinal := range uint32(objects) {
		pending.stale = append(pending.stale, ordinal)
	}

	if _, err := store.At(ctx, catalog.View{}, 1, d); !errors.Is(err, context.Canceled) {
		t.Fatalf("error = %v, want context.Canceled", err)
	}

	column, err := store.At(t.Context(), catalog.View{}, 1, d)
	if err != nil {
		t.Fatal(err)
	}

	var found Set
	column.Search(&found, 1, "every")

	if found.Len() != objects || reads != objects {
		t.Errorf("found %d objects after %d reads, want %d of each", found.Len(), reads, objects)
	}
}

func TestOptionalColumnsAreBounded(t *testing.T) {
	t.Parallel()

	const columnsMax = optionalBytesMax / columnBytesMin

	var store Store
	essential := store.use(1, Definition{Name: "terms", Essential: true})

	for i := range 2 * columnsMax {
		store.use(1, Definition{Name: fmt.Sprint("field ", i)})
	}
	store.evict()

	if optional := len(store.trackers) - 1; optional != columnsMax {
		t.Errorf("optional columns = %d, want %d", optional, columnsMax)
	}
	if store.use(1, essential.Definition) != essential {
		t.Error("the essential column was evicted")
	}
}
