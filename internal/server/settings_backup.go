package server

import (
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

// backupSettings configures continuous backup.
type backupSettings struct {
	BackupTo   string        `name:"backup-to" help:"Continuous backup destination: a directory on another disk, or s3://BUCKET/PREFIX. It lags by a few seconds; restore any point with scrip restore --to. Use none to stop an existing backup." placeholder:"LOCATION" env:"SCRIP_BACKUP_TO"`
	BackupKeep time.Duration `name:"backup-keep" help:"Retention period for point-in-time recovery." default:"168h" env:"SCRIP_BACKUP_KEEP"`
	BucketSettings
}

// BucketSettings configures S3. Credentials come from the standard AWS variables and files.
type BucketSettings struct {
	S3Endpoint  string `name:"s3-endpoint" help:"S3-compatible endpoint. Defaults to AWS_ENDPOINT_URL_S3, then AWS_ENDPOINT_URL, then Amazon S3." placeholder:"URL" env:"SCRIP_S3_ENDPOINT"`
	S3Region    string `name:"s3-region" help:"S3 region. Defaults to AWS_REGION, then AWS_DEFAULT_REGION, then the region reported by the endpoint." env:"SCRIP_S3_REGION"`
	S3PathStyle bool   `name:"s3-path-style" help:"Use path-style S3 URLs, which many non-Amazon services require." env:"SCRIP_S3_PATH_STYLE"`
}

// Bucket returns the settings in the engine's form.
func (s *BucketSettings) Bucket() engine.Bucket {
	return engine.Bucket{Endpoint: s.S3Endpoint, Region: s.S3Region, PathStyle: s.S3PathStyle}
}

func (s *backupSettings) config() engine.BackupConfig {
	c := engine.BackupConfig{To: s.BackupTo, Keep: s.BackupKeep, Bucket: s.Bucket()}
	if c.To == noBackup {
		c.To, c.Ended = "", true
	}
	return c
}

// noBackup is the --backup-to value that disables backup. Use ./none for a directory of that name.
const noBackup = "none"

func (s *backupSettings) check() error {
	if s.BackupKeep < time.Minute {
		return fmt.Errorf("--backup-keep %s is too short: use at least a minute", s.BackupKeep)
	}
	return nil
}
