package core

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
)

// Values of a project's compatibility setting. "Legacy" refers to the behaviour of v1.1.0 where
// v1.2.0 differs; see docs/adr/0031-compatibility.md.
const (
	CompatibilityLegacy  = "v1.1.0"
	CompatibilityCurrent = "v1.2.0"
)

// UpgradeRecord identifies the projects and keys that v1.2.0 never served: those with an ordinal
// up to the given one. It is written once per cluster and never changes.
type UpgradeRecord struct {
	LastProject uint32 `json:"last_project"`
	LastKey     uint32 `json:"last_key"`
}

// Records are written during a rolling upgrade, so they use a document kind that older nodes
// replicate. They read that kind under one other key only.
const (
	upgradeRecordProject = 1
	upgradeRecordKind    = catalog.DocumentBackup
	upgradeRecordKey     = "compatibility"
)

// LoadUpgradeRecord caches the record and reports whether the catalog has one.
func (co *Core) LoadUpgradeRecord() (bool, error) {
	d, ok := co.Catalog.View().DocumentByRef(upgradeRecordProject, upgradeRecordKind, upgradeRecordKey)
	if !ok {
		return false, nil
	}
	record := new(UpgradeRecord)
	if err := json.Unmarshal(d.Body, record); err != nil {
		return false, fmt.Errorf("read the upgrade record: %w", err)
	}
	co.upgrade.Store(record)
	return true, nil
}

// WriteUpgradeRecord replicates the record. If several nodes write one, the first wins.
func (co *Core) WriteUpgradeRecord(ctx context.Context, record UpgradeRecord) error {
	if err := co.putUpgradeRecord(ctx, upgradeRecordKey, record); err != nil {
		return err
	}
	_, err := co.LoadUpgradeRecord()
	return err
}

// putUpgradeRecord stores a record, unless its key is taken.
func (co *Core) putUpgradeRecord(ctx context.Context, key string, record any) error {
	body, err := json.Marshal(record)
	if err != nil {
		return err
	}
	put := &catalog.PutDocument{Project: upgradeRecordProject, Kind: upgradeRecordKind, Key: key, Body: body}
	if _, err := co.Change(ctx, catalog.Header{NotAfter: co.NotAfter()}, put); err != nil && !IsDuplicate(err) {
		return err
	}
	return nil
}

// ExpectNoUpgradeRecord spares requests the lookup of a record that no node will write.
func (co *Core) ExpectNoUpgradeRecord() { co.upgrade.Store(new(UpgradeRecord)) }

func (co *Core) upgradeRecord() UpgradeRecord {
	if co.upgrade.Load() == nil { // another node may have written it since this one started
		found, err := co.LoadUpgradeRecord()
		if err != nil {
			co.Log.Error("projects default to the behaviour of v1.2.0", "error", err)
			co.ExpectNoUpgradeRecord()
		}
		if !found {
			return UpgradeRecord{}
		}
	}
	return *co.upgrade.Load()
}

// IsLegacy reports whether a project has the behaviour of v1.1.0.
func (co *Core) IsLegacy(p *catalog.Project) bool {
	if p.Compatibility != "" {
		return p.Compatibility == CompatibilityLegacy
	}
	return p.Ordinal <= co.upgradeRecord().LastProject
}

// CompatibilityOf returns the effective value of a project's compatibility setting.
func (co *Core) CompatibilityOf(p *catalog.Project) string {
	if co.IsLegacy(p) {
		return CompatibilityLegacy
	}
	return CompatibilityCurrent
}

// HasLegacyRights reports whether a key of project p keeps what its scopes allowed in v1.1.0.
// The project's setting can withdraw these rights, but only the upgrade record grants them.
// CHECKOUT keys are excluded: their access to customer data was a fault.
func (co *Core) HasLegacyRights(p *catalog.Project, k *catalog.Key) bool {
	return len(k.Scopes) > 0 && k.Role != RoleCheckout && k.Ordinal <= co.upgradeRecord().LastKey && co.IsLegacy(p)
}
