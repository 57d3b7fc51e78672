package bootstrap

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Bootstrap creates the cluster secret, the cluster entry, the default project and its first API
// key, in that order. After a crash, the next start or the catalog leader completes it.

func (b *Base) bootstrap(ctx context.Context) error {
	return b.runAsLeader(ctx, domain.DefaultProject, func() error {
		if err := b.bootstrapCluster(ctx); err != nil {
			return err
		}
		return b.bootstrapProject(ctx, domain.DefaultProject)
	})
}

// FinishProject completes an interrupted bootstrap of a project.
func (b *Base) FinishProject(ctx context.Context, name string) error {
	return b.runAsLeader(ctx, name, func() error { return b.bootstrapProject(ctx, name) })
}

// runAsLeader calls finish once this node leads the catalog or bootstrap is complete, retrying across
// leader changes.
func (b *Base) runAsLeader(ctx context.Context, project string, finish func() error) error {
	for retried := false; ; {
		for !b.Core.IsStandalone() && !b.isBootstrapped(project) && b.Core.CatLog.Leader() != b.Core.Host.NodeID() {
			select {
			case <-time.After(node.PollInterval):
			case <-ctx.Done():
				return fmt.Errorf("cluster bootstrap is incomplete, and there is no leader to finish it: %w", ctx.Err())
			}
		}
		if !b.Core.IsStandalone() { // a new leader may not have applied all entries yet
			if _, err := b.Core.CatLog.ReadIndex(ctx); err != nil {
				return fmt.Errorf("cluster bootstrap is incomplete: %w", err)
			}
		}
		err := finish()
		if core.IsDuplicate(err) && !b.Core.IsStandalone() && !retried {
			retried = true // another node may have created it
			continue
		}
		if err == nil || b.Core.IsStandalone() || ctx.Err() != nil || b.Core.CatLog.Leader() == b.Core.Host.NodeID() || b.isBootstrapped(project) {
			return err
		}
	}
}

func (b *Base) isBootstrapped(project string) bool {
	v := b.Core.Catalog.View()
	if c := v.Cluster(); c == nil || c.SigningKey == (catalog.Secret{}) {
		return false
	}
	p, ok := v.ProjectByRef(project)
	return ok && len(v.Keys(p.Ordinal)) > 0
}

func (b *Base) bootstrapCluster(ctx context.Context) error {
	secret, err := b.loadSecret()
	if err != nil {
		return err
	}
	cluster := b.Core.Catalog.View().Cluster()
	if cluster == nil {
		_, err := b.Core.Change(ctx, catalog.Header{NotAfter: b.Core.NotAfter()}, &catalog.Init{
			ID: b.Core.Host.ClusterID(), Secret: secret, Slots: coupon.Slots, Shards: 1, Currency: b.cfg.Currency})
		if err != nil {
			return fmt.Errorf("create the cluster: %w", err)
		}
		cluster = b.Core.Catalog.View().Cluster()
	}
	if cluster.Secret != secret {
		return fmt.Errorf("%s/%s is not the secret of this data directory; restore the correct file", b.cfg.Dir, node.SecretFile)
	}
	b.Core.Secret = cluster.Derived()
	return b.bootstrapSigning(ctx)
}

func (b *Base) bootstrapProject(ctx context.Context, name string) error {
	project, ok := b.Core.Catalog.View().ProjectByRef(name)
	if !ok {
		created := &catalog.CreateProject{Name: name, Currency: b.cfg.Currency, CaseSensitive: b.cfg.CaseSensitive, Defaults: b.cfg.Defaults}
		campaigns.ApplyProjectDefaults(created)
		if _, err := b.Core.Change(ctx, catalog.Header{NotAfter: b.Core.NotAfter()}, created); err != nil {
			return fmt.Errorf("create the project: %w", err)
		}
		if project, ok = b.Core.Catalog.View().ProjectByRef(name); !ok {
			return fmt.Errorf("project %s is missing after creation", name)
		}
	}
	if len(b.Core.Catalog.View().Keys(project.Ordinal)) > 0 {
		if zone := domain.ZoneName(project.TimeZone); b.cfg.TimeZone != "" && b.cfg.TimeZone != zone {
			b.Core.Log.Info("the setting time-zone applies only to a new data directory; change the project's time zone with PUT /v1/project", "project", name, "time_zone", zone)
		}
		if defaults := domain.DefaultsName(project); b.cfg.Defaults != "" && b.cfg.Defaults != defaults {
			b.Core.Log.Warn("the setting defaults applies only to a new data directory; change the project's defaults with PUT /v1/project", "project", name, "defaults", defaults)
		}
		return nil
	}
	if project.TimeZone != b.cfg.TimeZone { // the fence of this change is raised once there are shards
		_, err := b.Core.Change(ctx, catalog.Header{NotAfter: b.Core.NotAfter()}, &catalog.UpdateProject{
			Project: project.Ordinal, TimeZone: catalog.Set(b.cfg.TimeZone)})
		if err != nil {
			return fmt.Errorf("set the time zone of the project: %w", err)
		}
	}
	first := auth.Credentials{AppID: b.cfg.AppID, AppToken: b.cfg.AppToken}
	if first.AppID == "" {
		first = auth.Credentials{AppID: "app_" + core.RandomText(10), AppToken: core.RandomText(core.TokenBytes)}
	}
	_, err := b.Core.Change(ctx, catalog.Header{NotAfter: b.Core.NotAfter()}, &catalog.CreateKey{
		Project: project.Ordinal, AppID: first.AppID, Name: "first key", Class: catalog.ServerKey, Role: core.RoleAdmin,
		Token: sha256.Sum256([]byte(first.AppToken))})
	if err != nil {
		return fmt.Errorf("create the first key: %w", err)
	}
	if len(first.AppToken) < auth.TokenCharsMin {
		b.Core.Log.Warn("the token of the first key is short, and can be guessed", "least_chars", auth.TokenCharsMin)
	}
	b.FirstKey = &first
	return nil
}

// loadSecret reads the secret file. If it is missing, it is recreated from the catalog or
// generated.
func (b *Base) loadSecret() (catalog.Secret, error) {
	path := b.Core.FS.PathJoin(b.cfg.Dir, node.SecretFile)
	var s catalog.Secret
	text, err := durable.ReadFile(b.Core.FS, path)
	if err == nil {
		if err := s.UnmarshalText([]byte(strings.TrimSpace(string(text)))); err != nil {
			return s, fmt.Errorf("%s: %w", path, err)
		}
		return s, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return s, err
	}
	switch c := b.Core.Catalog.View().Cluster(); {
	case c != nil:
		s = c.Secret
	case b.cfg.NewSecret != nil:
		s = b.cfg.NewSecret()
	default:
		rand.Read(s[:]) // never fails
	}
	return s, durable.WritePrivateFile(b.Core.FS, b.Core.FS.PathJoin(b.cfg.Dir, node.SecretFile), hex.AppendEncode(nil, s[:]))
}

// bootstrapSigning ensures a bearer token signing key. A restored directory gets a new one, since
// the old one was in a backup and may have been rotated.
func (b *Base) bootstrapSigning(ctx context.Context) error {
	known := b.Core.Catalog.View().Cluster().SigningKey != catalog.Secret{}
	if known && b.Node.Recovery == nil {
		return nil
	}
	if err := b.Core.RotateSigningKey(ctx); err != nil {
		return fmt.Errorf("create the bearer token signing key: %w", err)
	}
	return nil
}
