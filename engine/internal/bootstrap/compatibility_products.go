package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/binread"
)

// recordProductUpgrade records the projects that keep the product pricing and imports of v1.5.0. It
// must run before anything raises the log format or opens the views.
func (b *Base) recordProductUpgrade(ctx context.Context) error {
	if needed, err := b.needsProductRecord(); !needed {
		return err
	}

	v := b.Core.Catalog.View()
	if len(v.Projects()) == 0 {
		return nil
	}

	served, err := b.wasServedByV160()
	if err != nil {
		b.Core.Log.Warn("cannot determine whether v1.6.0 served this data; check pricing_compatibility and import_compatibility in GET /v1/project",
			"default", core.ReleaseV150, "error", err)
	}

	var record core.ProductRecord

	lastProject := upgradeRecordFor(v).LastProject
	if !served {
		record.LastImportProject = lastProject
	}

	// In a cluster that was not finalized, v1.6.0 priced products as v1.5.0 did.
	if !served || len(b.Node.Others()) > 0 {
		record.LastPricingProject = lastProject
	}

	write := func() error { return b.Core.WriteProductRecord(ctx, record) }

	return b.retryRecord(ctx, write, "pricing_compatibility and import_compatibility", core.ReleaseV160)
}

// needsProductRecord loads the record. Data in format 7 that has none was served by v1.6.0.
func (b *Base) needsProductRecord() (bool, error) {
	// A record precedes the raise of the format, so in this order none is missed.
	isOlderFormat := b.Core.CatLog.ActiveVersion() < catalog.Format7
	found, err := b.Core.LoadProductRecord()

	return isOlderFormat && !found && err == nil, err
}

// wasServedByV160 examines data in an old log format, which v1.6.0 can serve without raising it. That
// release stamps the views with their position. Earlier ones advance the position without the stamp.
func (b *Base) wasServedByV160() (bool, error) {
	const positionKey, stampKey = "\x02\x00\x00", "\x03\x00\x00" // of the first shard

	values, err := b.probeViews("db", positionKey, stampKey)
	if errors.Is(err, fs.ErrNotExist) {
		values, err = b.probeViews("next", positionKey, stampKey) // has replaced the other store
	}
	if err != nil {
		return false, fmt.Errorf("read the views: %w", err)
	}

	position, stamp := binread.New(values[0]), binread.New(values[1])
	indexVersion, stamped := stamp.Uvarint(), stamp.Uvarint()

	return indexVersion != 0 && stamped == position.Uvarint(), nil
}

// logProjectsOfV150 names the projects that have behaviour of v1.5.0.
func (b *Base) logProjectsOfV150() {
	for _, p := range b.Core.Catalog.View().Projects() {
		pricing, imports := b.Core.PricingCompatibilityOf(p), b.Core.ImportCompatibilityOf(p)
		if pricing == core.ReleaseV150 || imports == core.ReleaseV150 {
			b.Core.Log.Info("project keeps behaviour of v1.5.0; change it with PUT /v1/project",
				"project", p.Name, "pricing_compatibility", pricing, "import_compatibility", imports)
		}
	}
}
