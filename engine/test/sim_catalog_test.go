package test

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// compareQuotas checks what digests cannot, since no snapshot stores it: a node that applied the log
// counts the same live objects as one that joins from its snapshot.
func compareQuotas(applied *catalog.Catalog) error {
	v := applied.View()

	snapshot, err := applied.Snapshot()
	if err != nil {
		return err
	}
	defer snapshot.Release()

	var image bytes.Buffer
	if _, err := snapshot.WriteTo(&image); err != nil {
		return err
	}

	joined := catalog.New()
	if err := joined.Restore(&image); err != nil {
		return err
	}

	if joined.View().Index() != v.Index() {
		return errors.New("an entry was applied during the comparison")
	}

	for _, p := range v.Projects() {
		got, want := v.Quotas(p.Ordinal), joined.View().Quotas(p.Ordinal)
		if !slices.Equal(got, want) {
			return fmt.Errorf("quotas at entry %d = %v, but %v after a restore", v.Index(), got, want)
		}
	}

	return nil
}
