package migrate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// v1.2.0 and v1.6.0 changed behaviour without changing the data, so only traces show whether they have
// served a project. The first start after them stores its finding in the catalog, as v1.7.0 did.

// The newest formats that v1.1.0 wrote.
const (
	logFormatOfV110   = 2
	viewsFormatOfV110 = 7
)

// The records are documents of a kind that every release replicates.
const (
	recordProject = 1
	recordKind    = catalog.DocumentBackup

	keyOfV110 = "compatibility"
	keyOfV150 = "compatibility-v1.6.0"
)

// recordOfV110 has the highest ordinals of the projects and keys that v1.2.0 never served.
type recordOfV110 struct {
	LastProject uint32 `json:"last_project"`
	LastKey     uint32 `json:"last_key"`
}

// recordOfV150 has the highest ordinals of the projects that priced and imported products as v1.5.0 did.
type recordOfV150 struct {
	LastPricingProject uint32 `json:"last_pricing_project"`
	LastImportProject  uint32 `json:"last_import_project"`
}

// RecordLastRelease must follow the replay of the catalog, and precede whatever creates a key, raises the
// format or opens the views, because those destroy the traces.
func (m *Migration) RecordLastRelease(ctx context.Context) error {
	v := m.node.Catalog.View()
	if len(v.Projects()) == 0 {
		return nil
	}

	if err := m.recordV110(ctx, v); err != nil {
		return err
	}

	return m.recordV150(ctx, v)
}

func (m *Migration) recordV110(ctx context.Context, v catalog.View) error {
	// A merge of several logs raises the format by itself.
	wasMerged := m.node.Recovery != nil && v.Cluster().FormerShards > 0
	isLaterFormat := m.node.CatLog.ActiveVersion() > logFormatOfV110 && !wasMerged

	if isLaterFormat || hasRecord(v, keyOfV110) {
		return nil
	}

	served, err := m.wasServedByV120(v)
	if err != nil {
		m.node.Log.Warn("cannot determine whether v1.1.0 was the last release to serve this node; see the upgrade notes if it was", "error", err)
		return nil
	}

	switch {
	case !served:
		return m.writeRecord(ctx, keyOfV110, everythingIn(v))
	case m.node.IsStandalone():
		return nil
	}

	// A node that skipped v1.2.0 must not decide otherwise.
	return m.writeRecord(ctx, keyOfV110, recordOfV110{})
}

// wasServedByV120 examines data in an old log format, which v1.2.0 can serve without raising it.
// v1.2.0 leaves other traces: it notes its continuous backup in the catalog, rebuilds the views
// at its first start, and names the server in each backup.
func (m *Migration) wasServedByV120(v catalog.View) (bool, error) {
	if node.LoadBackupRecord(v).Kept != nil {
		return true, nil
	}

	format, err := m.storedViewsFormat()

	backup := m.node.Recovery
	if isRestored := backup != nil && backup.Bytes > 0; isRestored && errors.Is(err, fs.ErrNotExist) {
		return backup.Of != "", nil
	}

	if err != nil {
		return false, fmt.Errorf("read the format of the views: %w", err)
	}

	return format > viewsFormatOfV110, nil
}

func (m *Migration) recordV150(ctx context.Context, v catalog.View) error {
	if m.node.CatLog.ActiveVersion() >= catalog.Format7 || hasRecord(v, keyOfV150) {
		return nil
	}

	served, err := m.wasServedByV160()
	if err != nil {
		m.node.Log.Info("cannot determine whether v1.6.0 served this data, so the audit log will list its changes", "error", err)
	}

	var record recordOfV150

	lastProject := everythingIn(v).LastProject
	if !served {
		record.LastImportProject = lastProject
	}

	// In a cluster that was not finalized, v1.6.0 priced products as v1.5.0 did.
	if !served || len(m.node.Others()) > 0 {
		record.LastPricingProject = lastProject
	}

	return m.writeRecord(ctx, keyOfV150, record)
}

func everythingIn(v catalog.View) (record recordOfV110) {
	for _, p := range v.Projects() {
		record.LastProject = max(record.LastProject, p.Ordinal)

		for _, k := range v.Keys(p.Ordinal) {
			record.LastKey = max(record.LastKey, k.Ordinal)
		}
	}

	return record
}

func hasRecord(v catalog.View, key string) bool {
	_, found := v.DocumentByRef(recordProject, recordKind, key)
	return found
}

// readRecord leaves record as it is if the catalog has none.
func readRecord(v catalog.View, key string, record any) error {
	d, found := v.DocumentByRef(recordProject, recordKind, key)
	if !found {
		return nil
	}

	if err := json.Unmarshal(d.Body, record); err != nil {
		return fmt.Errorf("read the record %s: %w", key, err)
	}

	return nil
}

// writeRecord stores a record. If several nodes write one, the first wins.
func (m *Migration) writeRecord(ctx context.Context, key string, record any) error {
	body, err := json.Marshal(record)
	if err != nil {
		return err
	}

	err = m.commit(ctx, coupon.Hash{}, &catalog.PutDocument{Project: recordProject, Kind: recordKind, Key: key, Body: body})

	var declined *core.OutcomeError
	if errors.As(err, &declined) && declined.Outcome == coupon.CapacityExceeded {
		// Only a running server can free space in the catalog.
		m.node.Log.Error("the catalog is too full to record which release last served the data; see the upgrade notes", "record", key)
		return nil
	}

	if core.IsDuplicate(err) {
		return nil
	}

	return err
}
