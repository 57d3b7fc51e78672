package bootstrap

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
)

// mergeLogs leaves the directory with one log.
func (b *Base) mergeLogs() error {
	dir := migrate.Directory{FS: b.cfg.FS, Path: b.cfg.Dir, Renumberers: b.cfg.Renumberers}

	return dir.MergeLogs(b.withMergeSource)
}

// withMergeSource opens the directory as a single server without metrics, for the duration of merge.
func (b *Base) withMergeSource(merge func(migrate.Source) error) (err error) {
	cfg := b.cfg
	cfg.AcceptDataLoss = cfg.AcceptDataLoss && b.Core.IsStandalone() // or it would abandon its peers
	cfg.Cluster, cfg.Membership, cfg.Registerer, cfg.Answer = nil, node.Membership{}, nil, nil

	source := New(cfg)
	defer context.AfterFunc(b.Core.Running, source.Stop)()
	defer func() {
		source.Stop()
		err = errors.Join(err, source.Close())
	}()

	b.Node.ReportWaiting("the logs of the data directory to be merged")

	if err := errors.Join(source.Node.OpenArchiveLocation(), source.openHost()); err != nil {
		return err
	}

	if err := source.replayCatalog(); err != nil {
		return err
	}

	return merge(migrate.Source{Node: source.Node, Domain: source.Domain})
}
