package node

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// ArchiveConfig bounds the disk space of a node's archive. The zero value keeps all of it on that disk.
type ArchiveConfig struct {
	// To is the archive location: an existing directory that all nodes share, or s3://BUCKET/PREFIX. Old
	// segments move there once the continuous backup has them too.
	To string
	// Bucket configures S3 access.
	Bucket Bucket
	// CacheBytes limits the local archive. It requires To, and then defaults to 32 GiB, or
	// Cluster.NoVote. The newest segment and the indexes of the others stay local even above it.
	CacheBytes int64
}

// archiveCacheDefault is the size of the local archive of a node with an archive location.
const archiveCacheDefault = 32 << 30

// limitBytes returns the size of the local archive, or 0 for no limit.
func (c ArchiveConfig) limitBytes() int64 {
	if c.To == "" {
		return c.CacheBytes
	}

	return cmp.Or(c.CacheBytes, archiveCacheDefault)
}

// Validate checks that the settings fit the node's data directory, backup and cluster, which may be nil.
func (c ArchiveConfig) Validate(dir string, backup BackupConfig, cluster *Cluster) error {
	isNonVoter := cluster != nil && cluster.NoVote

	switch {
	case c.CacheBytes < 0:
		return errors.New("the size of the archive cache is negative")
	case c.To == "" && c.CacheBytes > 0 && !isNonVoter:
		return errors.New("--archive-cache needs --archive-to, or --no-vote in a cluster: a voting node must be able to read the whole archive")
	case c.To == "":
		return nil
	case backup.To == "" && !isNonVoter:
		return errors.New("--archive-to needs --backup-to: a segment leaves the disk only once the backup has it too")
	case overlaps(c.To, dir):
		return fmt.Errorf("the archive location %s overlaps the data directory: use shared storage that outlives this node", c.To)
	case backup.To != "" && overlaps(c.To, backup.To):
		return fmt.Errorf("the archive location %s overlaps the backup, so one loss would take both: use another bucket or disk", c.To)
	}

	return nil
}

// overlaps reports whether one of two directories or bucket prefixes contains the other.
func overlaps(a, b string) bool {
	a, b = comparablePlace(a), comparablePlace(b)

	return strings.HasPrefix(a, b) || strings.HasPrefix(b, a)
}

func comparablePlace(address string) string {
	if !blobstore.IsBucket(address) {
		if absolute, err := filepath.Abs(address); err == nil {
			address = filepath.ToSlash(absolute)
		}
	}

	return strings.TrimRight(address, "/") + "/"
}

// OpenArchiveLocation prepares the location without contacting it, so that a node starts during its outage.
func (n *Node) OpenArchiveLocation() (err error) {
	if cfg := n.Settings.Archive; cfg.To != "" {
		writer := func() string { return n.Host.NodeID() }
		n.remote.location, err = blobstore.OpenVault(n.Settings.FS, cfg.To, blobstore.Options(cfg.Bucket), writer)
	}

	return err
}
