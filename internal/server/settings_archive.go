package server

import "github.com/scrip-engine/scrip/engine"

// archiveSettings bounds the disk space of the archive.
type archiveSettings struct {
	ArchiveTo    string   `name:"archive-to" help:"Archive location to which old orders move from this node's disk: a directory that all nodes share, or s3://BUCKET/PREFIX. Requires --backup-to." placeholder:"LOCATION" env:"SCRIP_ARCHIVE_TO"`
	ArchiveCache ByteSize `name:"archive-cache" help:"Size of the archive on this node's disk. Requires --archive-to, and then defaults to 32GiB, or --no-vote. Without either, a node keeps the whole archive." placeholder:"SIZE" env:"SCRIP_ARCHIVE_CACHE"`
}

func (s *Settings) archive() engine.ArchiveConfig {
	return engine.ArchiveConfig{To: s.ArchiveTo, Bucket: s.Bucket(), CacheBytes: int64(s.ArchiveCache)}
}

func (s *Settings) checkArchive() error {
	return s.archive().Validate(s.Data, s.backupSettings.config(), s.cluster())
}
