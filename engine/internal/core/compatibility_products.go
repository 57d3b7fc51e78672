package core

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
)

// Values of a project's pricing and import compatibility; see docs/adr/0031-compatibility.md.
const (
	ReleaseV150 = "v1.5.0"
	ReleaseV160 = "v1.6.0"
)

// ProductRecord is the upgrade record for v1.6.0, which prices and imports products differently.
// Projects with an ordinal up to the given one keep the behaviour of v1.5.0. It is written at most
// once, before format 7, and never changes.
type ProductRecord struct {
	LastPricingProject uint32 `json:"last_pricing_project"`
	LastImportProject  uint32 `json:"last_import_project"`
}

const productRecordKey = "compatibility-v1.6.0"

// LoadProductRecord caches the record and reports whether the catalog has one.
func (co *Core) LoadProductRecord() (bool, error) {
	d, found := co.Catalog.View().DocumentByRef(upgradeRecordProject, upgradeRecordKind, productRecordKey)
	if !found {
		return false, nil
	}

	record := new(ProductRecord)
	if err := json.Unmarshal(d.Body, record); err != nil {
		return false, fmt.Errorf("read the upgrade record of v1.6.0: %w", err)
	}

	co.products.Store(record)

	return true, nil
}

// WriteProductRecord replicates the record. If several nodes write one, the first wins.
func (co *Core) WriteProductRecord(ctx context.Context, record ProductRecord) error {
	if err := co.putUpgradeRecord(ctx, productRecordKey, record); err != nil {
		return err
	}

	_, err := co.LoadProductRecord()

	return err
}

func (co *Core) productRecord() ProductRecord {
	if record := co.products.Load(); record != nil {
		return *record
	}

	return ProductRecord{}
}

// PricingCompatibilityOf returns the release whose variants and ties between products a project has.
func (co *Core) PricingCompatibilityOf(p *catalog.Project) string {
	return releaseOf(p, p.PricingCompatibility, co.productRecord().LastPricingProject)
}

// ImportCompatibilityOf returns the release whose reading of product files a project has.
func (co *Core) ImportCompatibilityOf(p *catalog.Project) string {
	return releaseOf(p, p.ImportCompatibility, co.productRecord().LastImportProject)
}

func releaseOf(p *catalog.Project, setting string, lastOfV150 uint32) string {
	switch {
	case setting != "":
		return setting
	case p.Ordinal <= lastOfV150:
		return ReleaseV150
	}

	return ReleaseV160
}
